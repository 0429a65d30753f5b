/**
 * What an object uses of a quota.
 * Models pkg/quota/v1/evaluator/core/{pods,services,persistent_volume_claims,registry}.go
 */
import type { Quantity } from '../../quantity.ts'
import type { Doc } from '../status.ts'
import { addQuantities, parseQuantity } from '../../quantity.ts'

/** Which list of a container a quota's name counts, and which resource in it. */
export function computeName(name: string): { list: 'requests' | 'limits', resource: string } | undefined {
  const parts = /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(name)
  return parts ? { list: (parts[1] ?? 'requests') as 'requests' | 'limits', resource: parts[2]! } : undefined
}

/** Kinds that a quota counts by their own names. */
const plain = ['configmaps', 'persistentvolumeclaims', 'pods', 'secrets', 'services']
/** Those that it counts by `count/NAME`, and how they are written there. */
const counts = new Map(
  [
    ...plain,
    'serviceaccounts',
    'cronjobs.batch',
    'daemonsets.apps',
    'deployments.apps',
    'jobs.batch',
    'replicasets.apps',
    'statefulsets.apps',
  ].map(name => [name.split('.')[0]!, `count/${name}`]),
)
/** Every kind that a quota may count. */
export const countedResources: readonly string[] = [...counts.keys()]

/** Some names that say how many, and others that say how much. */
const special: Record<string, { resource: string, amount: (spec: Doc) => number | string }> = {
  'services.loadbalancers': { resource: 'services', amount: ({ type }) => Number(type === 'LoadBalancer') },
  'services.nodeports': {
    resource: 'services',
    amount: ({ type, ports }) => (type === 'NodePort' || type === 'LoadBalancer' ? ports.length : 0),
  },
  'requests.storage': { resource: 'persistentvolumeclaims', amount: ({ resources }) => resources.requests.storage },
}

/** Whether a quota may have this name with this amount here. */
export function isQuota(name: string, amount: string): boolean {
  const isCount = plain.includes(name) || [...counts.values()].includes(name) || name.startsWith('services.')
  const isKnown = isCount
    ? !name.startsWith('services.') || Object.hasOwn(special, name)
    : name === 'requests.storage' || Boolean(computeName(name))
  return isKnown && !amount.startsWith('-') && !(isCount && /[mun]$/.test(amount))
}

/** What a new object uses of one quota's name; undefined: the quota doesn't count it. */
export function usageOf(name: string, resource: string, object: Doc): Quantity | undefined {
  if (name === counts.get(resource) || (name === resource && plain.includes(name)))
    return parseQuantity('1')
  const own = Object.hasOwn(special, name) ? special[name] : undefined
  if (own?.resource === resource)
    return parseQuantity(String(own.amount(object.spec)))
  const compute = resource === 'pods' && computeName(name)
  if (!compute)
    return undefined
  return (object.spec.containers as Doc[])
    .map(container => parseQuantity(container.resources?.[compute.list]?.[compute.resource] ?? '0'))
    .reduce(addQuantities)
}
