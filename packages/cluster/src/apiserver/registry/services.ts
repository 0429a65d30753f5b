/**
 * Services. Their cluster IPs and node ports are allocated by the storage (see service-allocation.ts).
 *
 * Models pkg/registry/core/service/strategy.go and ValidateService in pkg/apis/core/validation/validation.go
 */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { isDeepEqual } from '../../json.ts'
import {
  createDuplicateError,
  createForbiddenFieldError,
  createInvalidValueError,
  createRequiredError,
  createUnsupportedError,
} from '../field-error.ts'
import { throwNotModelled } from '../status-errors.ts'
import { validateName } from '../validation/metadata.ts'
import { dnsLabel, dnsSubdomain, isIPv4 } from '../validation/names.ts'
import { protocols, validatePortName, validatePortNumber } from '../validation/ports.ts'
import { isValidSelector } from '../validation/selectors-and-tolerations.ts'
import { setDefaults } from './defaults.ts'

const types = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort']
/** Types that have a cluster IP, and those that have node ports. */
export const hasClusterIP = (spec: Unstructured) => spec.type !== 'ExternalName' && spec.clusterIP !== 'None'
export const hasNodePorts = (spec: Unstructured) => spec.type === 'NodePort' || spec.type === 'LoadBalancer'

function validateServicePorts(ports: Unstructured[] | undefined, spec: Unstructured): FieldError[] {
  if (!ports?.length)
    return hasClusterIP(spec) && spec.type !== 'ExternalName' ? [createRequiredError('spec.ports')] : []
  const names = new Set<string>()
  const seen = new Set<string>()
  const errors = ports.flatMap((port, index) => {
    const { name = '', protocol, targetPort } = port
    const path = `spec.ports[${index}]`
    const nameProblems = name
      ? [
          ...validateName(name, dnsLabel, `${path}.name`),
          ...(names.has(name) ? [createDuplicateError(`${path}.name`, name)] : []),
        ]
      : ports.length > 1
        ? [createRequiredError(`${path}.name`)]
        : []
    names.add(name)
    return [
      ...nameProblems,
      ...validatePortNumber(port.port, `${path}.port`),
      ...(protocols.includes(protocol) ? [] : [createUnsupportedError(`${path}.protocol`, protocol, protocols)]),
      ...(typeof targetPort === 'number'
        ? validatePortNumber(targetPort, `${path}.targetPort`)
        : validatePortName(targetPort, `${path}.targetPort`)),
    ]
  })
  const repeated = ports.flatMap(({ protocol, port }, index) => {
    const key = `${protocol} ${port}`
    const isDuplicate = seen.has(key)
    seen.add(key)
    return isDuplicate
      ? [
          createDuplicateError(`spec.ports[${index}]`, {
            Name: '',
            Protocol: protocol,
            AppProtocol: null,
            Port: port,
            TargetPort: 0,
            NodePort: 0,
          }),
        ]
      : []
  })
  return [...errors, ...repeated]
}

function validateService({ spec }: Unstructured): FieldError[] {
  const {
    type,
    sessionAffinity,
    clusterIP,
    externalName,
    selector,
    externalTrafficPolicy = 'Cluster',
    internalTrafficPolicy = 'Cluster',
  } = spec
  if (
    ![externalTrafficPolicy, internalTrafficPolicy].every(policy => ['Cluster', 'Local'].includes(policy)) ||
    !isValidSelector({ matchLabels: selector }) ||
    (externalTrafficPolicy === 'Local' && type === 'LoadBalancer')
  ) {
    throwNotModelled('this traffic policy or selector')
  }
  if (type === 'ExternalName' && (clusterIP || (externalName && dnsSubdomain.validate(externalName))))
    throwNotModelled('this external name')
  if (type !== 'ExternalName' && externalName) throwNotModelled('an external name of a service that has none')
  if (clusterIP && clusterIP !== 'None' && !isIPv4(clusterIP) && /^[\da-f.:]*$/i.test(clusterIP))
    throwNotModelled('this cluster IP')
  if (clusterIP === 'None' && type !== 'ClusterIP') throwNotModelled('a headless service of another type')
  return [
    ...validateServicePorts(spec.ports, spec),
    ...(type === 'ExternalName' && !externalName ? [createRequiredError('spec.externalName')] : []),
    ...(clusterIP && clusterIP !== 'None' && !isIPv4(clusterIP)
      ? [
          createInvalidValueError(
            'spec.clusterIPs[0]',
            clusterIP,
            'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
          ),
        ]
      : []),
    ...(['ClientIP', 'None'].includes(sessionAffinity)
      ? []
      : [createUnsupportedError('spec.sessionAffinity', sessionAffinity, ['ClientIP', 'None'])]),
    ...(types.includes(type) ? [] : [createUnsupportedError('spec.type', type, types)]),
    ...(type === 'ClusterIP'
      ? (spec.ports ?? []).flatMap((port: Unstructured, index: number) =>
          port.nodePort
            ? [createForbiddenFieldError(`spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'")]
            : [],
        )
      : []),
  ]
}

function setServiceDefaults({ spec, status }: Unstructured): void {
  setDefaults(spec, { sessionAffinity: 'None', type: 'ClusterIP' })
  if (spec.sessionAffinity === 'ClientIP')
    setDefaults(spec, { sessionAffinityConfig: { clientIP: { timeoutSeconds: 10_800 } } })
  else delete spec.sessionAffinityConfig
  for (const port of spec.ports ?? []) {
    setDefaults(port, { protocol: 'TCP' })
    if (!port.targetPort) port.targetPort = port.port
  }
  if (hasNodePorts(spec)) setDefaults(spec, { externalTrafficPolicy: 'Cluster' })
  if (spec.type !== 'ExternalName') setDefaults(spec, { internalTrafficPolicy: 'Cluster' })
  if (spec.type === 'LoadBalancer') setDefaults(spec, { allocateLoadBalancerNodePorts: true })
  for (const ingress of status.loadBalancer.ingress ?? []) {
    if (ingress.ip && spec.type === 'LoadBalancer') setDefaults(ingress, { ipMode: 'VIP' })
  }
}

/** Preserves node ports that an update omits, matched by protocol and port. */
function keepNodePorts(spec: Unstructured, old: Unstructured): void {
  const used = new Set((spec.ports ?? []).map((port: Unstructured) => port.nodePort).filter(Boolean))
  for (const port of spec.ports ?? []) {
    const before = (old.ports ?? []).find(
      (each: Unstructured) => each.protocol === port.protocol && each.port === port.port,
    )?.nodePort
    if (!port.nodePort && before && !used.has(before)) port.nodePort = before
  }
}

/**
 * Copies allocated values that an update omits from the stored Service, and drops those that its new type doesn't use.
 */
function patchAllocatedValues({ spec }: Unstructured, { spec: old }: Unstructured): void {
  const needsIP = spec.type !== 'ExternalName'
  if (needsIP && old.type !== 'ExternalName') {
    setDefaults(spec, {
      clusterIP: old.clusterIP,
      clusterIPs: old.clusterIPs,
      ipFamilies: old.ipFamilies,
      ipFamilyPolicy: old.ipFamilyPolicy,
    })
  }
  if (hasNodePorts(spec) && hasNodePorts(old)) keepNodePorts(spec, old)
  if (!needsIP && spec.clusterIP === old.clusterIP) {
    for (const field of ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'internalTrafficPolicy'])
      delete spec[field]
  }
  if (!hasNodePorts(spec) && hasNodePorts(old)) {
    const before = new Set((old.ports ?? []).map((port: Unstructured) => port.nodePort))
    if ((spec.ports ?? []).every((port: Unstructured) => !port.nodePort || before.has(port.nodePort)))
      spec.ports?.forEach((port: Unstructured) => delete port.nodePort)
    if (spec.externalTrafficPolicy === old.externalTrafficPolicy) delete spec.externalTrafficPolicy
  }
  if (spec.type !== 'LoadBalancer' && spec.allocateLoadBalancerNodePorts === old.allocateLoadBalancerNodePorts)
    delete spec.allocateLoadBalancerNodePorts
  if (spec.type !== 'LoadBalancer' && spec.loadBalancerClass === old.loadBalancerClass) delete spec.loadBalancerClass
}

export const services: ResourceType = {
  resource: 'services',
  group: '',
  version: 'v1',
  kind: 'Service',
  shortNames: ['svc'],
  categories: ['all'],
  namespaced: true,
  prefix: '/registry/services/specs/',
  nameRule: dnsLabel,
  subresources: ['status', 'proxy'],
  unconditionalUpdate: true,
  deleteCollection: true,
  returnsDeletedObject: true,
  defaults: setServiceDefaults,
  fields: { 'spec.type': ({ spec }) => spec.type, 'spec.clusterIP': ({ spec }) => spec.clusterIP ?? '' },
  prepareForCreate(service) {
    service.status = { loadBalancer: {} }
    if (service.spec.clusterIP === 'None' && !service.spec.selector)
      throwNotModelled('a headless service without selector')
    const { clusterIP, clusterIPs = [clusterIP], ipFamilies = ['IPv4'], ipFamilyPolicy = 'SingleStack' } = service.spec
    if (
      !isDeepEqual(clusterIPs, [clusterIP]) ||
      !isDeepEqual(ipFamilies, ['IPv4']) ||
      !['SingleStack', 'PreferDualStack'].includes(ipFamilyPolicy)
    ) {
      throwNotModelled('these IP families')
    }
  },
  prepareForUpdate(service, old) {
    service.status = old.status
    patchAllocatedValues(service, old)
  },
  prepareForStatus(service, old) {
    service.spec = old.spec
  },
  validate: validateService,
  validateUpdate({ spec }, { spec: old }) {
    if (spec.type === 'ExternalName' || old.type === 'ExternalName') return []
    if (spec.clusterIP !== old.clusterIP) return []

    const isSame = isDeepEqual([spec.clusterIPs, spec.ipFamilies], [old.clusterIPs, old.ipFamilies])
    return isSame ? [] : throwNotModelled('other cluster IPs or IP families')
  },
  validateStatus({ spec, status }) {
    const { ingress = [] } = status.loadBalancer
    if (
      ingress.some(
        ({ ip, hostname, ipMode = 'VIP' }: Unstructured) =>
          (ip && !isIPv4(ip)) || (hostname && dnsSubdomain.validate(hostname)) || !['VIP', 'Proxy'].includes(ipMode),
      )
    ) {
      throwNotModelled('this address of a load balancer')
    }
    return ingress.length && spec.type !== 'LoadBalancer'
      ? [
          createForbiddenFieldError(
            'status.loadBalancer.ingress',
            "may only be used when `spec.type` is 'LoadBalancer'",
          ),
        ]
      : []
  },
}
