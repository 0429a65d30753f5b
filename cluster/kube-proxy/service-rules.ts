import type { KnownService } from '../http.ts'
/**
 * The rules of one Service on one node.
 *
 * Models syncProxyRules in pkg/proxy/iptables/proxier.go and CategorizeEndpoints in pkg/proxy/topology.go
 */
import type { EndpointSlice, Service, ServicePort } from '../objects.ts'
import type { Records } from './dns.ts'
import type { Rule } from './rules.ts'
import { recordsOf } from './dns.ts'
import { endpointChain, serviceChain, servicePortName } from './names.ts'

/** What one Service adds to the common chains, and the chains of its own. */
export interface ServiceRules {
  /** To KUBE-SERVICES and KUBE-NODEPORTS in the nat table. */
  services: Rule[]
  nodePorts: Rule[]
  /** To KUBE-SERVICES and KUBE-EXTERNAL-SERVICES in the filter table: what nobody can answer. */
  refused: Rule[]
  refusedOutside: Rule[]
  chains: Record<string, Rule[]>
  /** What DNS and variables say of it: the node keeps one copy of all that it knows of a Service. */
  records?: Records
  known?: KnownService
}

interface Endpoint {
  address: string
  port: number
  node?: string
  ready: boolean
  serving: boolean
  terminating: boolean
}

/** The endpoints of a service's port, in the order in which rules name them. */
function endpointsOf(slices: readonly EndpointSlice[], { name = '', protocol = 'TCP' }: ServicePort): Endpoint[] {
  const found = new Map<string, Endpoint>()
  for (const { endpoints, ports } of slices) {
    const port = ports?.find(each => (each.name ?? '') === name && (each.protocol ?? 'TCP') === protocol)?.port
    for (const {
      addresses: [address],
      nodeName,
      conditions: { ready = true, serving = ready, terminating = false } = {},
    } of port ? (endpoints ?? []) : []) {
      found.set(`${address}:${port}`, {
        address: address!,
        port: port!,
        ...(nodeName && { node: nodeName }),
        ready,
        serving,
        terminating,
      })
    }
  }
  return [...found].sort(([a], [b]) => a < b ? -1 : 1).map(([, endpoint]) => endpoint)
}

/** The ready ones; if there is none, those that still answer while they end. */
function usable(endpoints: readonly Endpoint[]): Endpoint[] {
  const ready = endpoints.filter(each => each.ready)
  return ready.length ? ready : endpoints.filter(({ serving, terminating }) => serving && terminating)
}

interface Affinity { seconds?: number }

function balance(portName: string, protocol: string, endpoints: readonly Endpoint[], { seconds }: Affinity): Rule[] {
  const targets = endpoints.map(({ address, port }) => ({
    comment: `${portName} -> ${address}:${port}`,
    jump: endpointChain(portName, protocol, `${address}:${port}`),
  }))
  return [
    ...(seconds === undefined ? [] : targets.map(target => ({ ...target, recent: seconds }))),
    ...targets.map((target, i) =>
      i === targets.length - 1 ? target : { ...target, probability: 1 / (targets.length - i) }),
  ]
}

interface Outside { comment: string, destination?: string, port: number, local?: 'destination', guarded?: boolean }

/** The networks that a load balancer's address answers. */
const rangesOf = (spec: Service['spec']) => (spec?.loadBalancerSourceRanges ?? []) as string[]

/** What a port can be reached by from outside the cluster. */
function outsideOf({ spec = {}, status }: Service, { port, nodePort }: ServicePort, portName: string): Outside[] {
  const balancers = spec.type === 'LoadBalancer' ? status?.loadBalancer?.ingress ?? [] : []
  const guarded = rangesOf(spec).length > 0
  return [
    ...((spec.externalIPs as string[] | undefined) ?? []).map(destination => ({
      comment: `${portName} external IP`,
      destination,
      port,
    })),
    ...balancers.flatMap(({ ip, ipMode = 'VIP' }: { ip?: string, ipMode?: string }) =>
      ip && ipMode === 'VIP' ? [{ comment: `${portName} loadbalancer IP`, destination: ip, port, guarded }] : []),
    ...(nodePort ? [{ comment: portName, port: nodePort, local: 'destination' as const }] : []),
  ]
}

/** The rules of a service's port, added to those of its other ports. */
function addPort(
  rules: ServiceRules,
  service: Service,
  port: ServicePort,
  slices: readonly EndpointSlice[],
  node: string,
  clusterCIDR: string,
): void {
  const { metadata: { namespace = '', name = '' }, spec = {} } = service
  const protocol = (port.protocol ?? 'TCP').toLowerCase()
  const portName = servicePortName(namespace, name, port.name)
  const affinity: Affinity = spec.sessionAffinity === 'ClientIP'
    ? {
        seconds:
          (spec.sessionAffinityConfig as { clientIP?: { timeoutSeconds?: number } } | undefined)?.clientIP?.timeoutSeconds ?? 10_800,
      }
    : {}
  const all = endpointsOf(slices, port)
  const [everywhere, here] = [usable(all), usable(all.filter(each => each.node === node))]
  const [cluster, local, external, firewall] = (['SVC', 'SVL', 'EXT', 'FW'] as const).map(kind =>
    serviceChain(kind, portName, protocol),
  ) as [string, string, string, string]
  const outside = outsideOf(service, port, portName)
  const isLocal = {
    inside: spec.internalTrafficPolicy === 'Local',
    outside: outside.length > 0 && spec.externalTrafficPolicy === 'Local',
  }
  const clusterIP = { protocol, destination: spec.clusterIP!, port: port.port }
  const { chains } = rules

  const nobody = (comment: string, policyLocal: boolean) =>
    policyLocal && everywhere.length
      ? { comment: `${comment} has no local endpoints`, jump: 'DROP' }
      : { comment: `${comment} has no endpoints`, jump: 'REJECT' }
  if ((isLocal.inside ? here : everywhere).length)
    rules.services.push({ comment: `${portName} cluster IP`, ...clusterIP, jump: isLocal.inside ? local : cluster })
  else
    rules.refused.push({ ...clusterIP, ...nobody(portName, isLocal.inside) })

  const answers = (isLocal.outside ? here : everywhere).length > 0
  for (const { comment, guarded, ...way } of outside) {
    if (everywhere.length) {
      const { local: isNodePort, ...match } = way;
      (isNodePort ? rules.nodePorts : rules.services).push({
        comment,
        protocol,
        ...match,
        jump: guarded ? firewall : external,
      })
    }
    if (everywhere.length && guarded) {
      chains[firewall] = rangesOf(service.spec).map(source => ({ comment, source, jump: external }))
      rules.refusedOutside.push({
        comment: `${portName} traffic not accepted by ${firewall}`,
        protocol,
        ...way,
        jump: 'DROP',
      })
    }
    if (!answers)
      rules.refusedOutside.push({ protocol, ...way, ...nobody(portName, isLocal.outside) })
  }
  if (outside.length && everywhere.length) {
    const place = `${portName} external destinations`
    chains[external] = isLocal.outside
      ? [
          { comment: `pod traffic for ${place}`, source: clusterCIDR, jump: cluster },
          { comment: `masquerade LOCAL traffic for ${place}`, local: 'source', jump: 'KUBE-MARK-MASQ' },
          { comment: `route LOCAL traffic for ${place}`, local: 'source', jump: cluster },
          ...(answers ? [{ jump: local }] : []),
        ]
      : [{ comment: `masquerade traffic for ${place}`, jump: 'KUBE-MARK-MASQ' }, { jump: cluster }]
  }
  if (everywhere.length && (!isLocal.inside || outside.length)) {
    chains[cluster] = [
      { comment: `${portName} cluster IP`, ...clusterIP, source: clusterCIDR, not: true, jump: 'KUBE-MARK-MASQ' },
      ...balance(portName, protocol, everywhere, affinity),
    ]
  }
  if (here.length && (isLocal.inside || isLocal.outside))
    chains[local] = balance(portName, protocol, here, affinity)
  for (const { address, port: targetPort, node: at } of new Set([...everywhere, ...here])) {
    const to = `${address}:${targetPort}`
    chains[endpointChain(portName, protocol, to)] = [
      { comment: portName, source: address, jump: 'KUBE-MARK-MASQ' },
      {
        comment: portName,
        protocol,
        ...(affinity.seconds !== undefined && { remember: true as const }),
        jump: 'DNAT',
        to,
        ...(at && { node: at }),
      },
    ]
  }
}

/** All rules of a Service on a node. `clusterCIDR`: the pods' network. */
export function serviceRules(
  service: Service,
  slices: readonly EndpointSlice[],
  node: string,
  clusterCIDR: string,
): ServiceRules {
  const rules: ServiceRules = {
    services: [],
    nodePorts: [],
    refused: [],
    refusedOutside: [],
    chains: {},
    records: recordsOf(service, slices),
  }
  const { type, clusterIP, ports = [] } = service.spec ?? {}
  if (type !== 'ExternalName' && clusterIP && clusterIP !== 'None')
    ports.forEach(port => addPort(rules, service, port, slices, node, clusterCIDR))
  const { name = '', namespace = '', creationTimestamp = '' } = service.metadata
  if (clusterIP && clusterIP !== 'None') {
    rules.known = {
      name,
      namespace,
      address: clusterIP,
      created: Date.parse(creationTimestamp) || 0,
      ports: ports.map(({ name, port, protocol }) => ({ port, ...(name && { name }), ...(protocol && { protocol }) })),
    }
  }
  return rules
}
