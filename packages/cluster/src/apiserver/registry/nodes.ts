/** Models pkg/registry/core/node/strategy.go and ValidateNode in pkg/apis/core/validation/validation.go */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { createDuplicateError, createInvalidValueError, createUnsupportedError } from '../field-error.ts'
import { throwNotModelled } from '../status-errors.ts'
import { dnsSubdomain, isIPv4Network, isQualifiedName, labelValueRule } from '../validation/names.ts'
import { setDefaults } from './defaults.ts'

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

function validateTaints(taints: Unstructured[] = []): FieldError[] {
  const seen = new Set<string>()
  return taints.flatMap(({ key, value = '', effect, timeAdded = null }, index) => {
    if (!isQualifiedName(key) || labelValueRule.validate(value) || !effect) throwNotModelled('an ill-formed taint')
    const path = `metadata.taints[${index}]`
    const errors = effects.includes(effect) ? [] : [createUnsupportedError(`${path}.effect`, effect, effects)]
    if (seen.has(`${key} ${effect}`)) {
      errors.push(
        createDuplicateError(
          path,
          { Key: key, Value: value, Effect: effect, TimeAdded: timeAdded },
          'taints must be unique by key and effect pair',
        ),
      )
    }
    seen.add(`${key} ${effect}`)
    return errors
  })
}

function validateNode({ spec, status }: Unstructured): FieldError[] {
  const { podCIDRs = [], taints } = spec
  const lists = [status.capacity ?? {}, status.allocatable ?? {}]
  const standardResources = new Set(['cpu', 'memory', 'pods', 'ephemeral-storage'])
  if (
    podCIDRs.length > 1 ||
    lists.some(
      list =>
        Object.keys(list).some(name => !standardResources.has(name) && !/^[\w.-]+\/[\w.-]+$/.test(name)) ||
        Object.values(list).some(amount => String(amount).startsWith('-')),
    )
  ) {
    throwNotModelled('these resources or networks of a node')
  }
  if (podCIDRs.some((each: string) => !isIPv4Network(each) && /^[\da-f.:/]*$/i.test(each)))
    throwNotModelled('this network of a node')
  if (
    new Set((status.addresses ?? []).map((each: Unstructured) => `${each.type} ${each.address}`)).size <
    (status.addresses?.length ?? 0)
  ) {
    throwNotModelled('a repeated address')
  }
  return [
    ...validateTaints(taints),
    ...(podCIDRs.length && !isIPv4Network(podCIDRs[0])
      ? [
          createInvalidValueError(
            'spec.podCIDRs[0]',
            podCIDRs[0],
            'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)',
          ),
        ]
      : []),
  ]
}

export const nodes: ResourceType = {
  resource: 'nodes',
  group: '',
  version: 'v1',
  kind: 'Node',
  shortNames: ['no'],
  namespaced: false,
  prefix: '/registry/minions/',
  nameRule: dnsSubdomain,
  subresources: ['status'],
  unconditionalUpdate: true,
  deleteCollection: true,
  fields: { 'spec.unschedulable': ({ spec }) => String(spec.unschedulable ?? false) },
  defaults({ spec, status }) {
    if (status.capacity) setDefaults(status, { allocatable: status.capacity })
    if (spec.podCIDR && spec.podCIDR !== spec.podCIDRs?.[0]) spec.podCIDRs = [spec.podCIDR]
    else if (spec.podCIDRs?.length) spec.podCIDR = spec.podCIDRs[0]
  },
  prepareForUpdate(node, old) {
    node.status = old.status
  },
  prepareForStatus(node, old) {
    node.spec = old.spec
  },
  validate: validateNode,
}
