/**
 * Sharing out endpoints to slices with as few writes as possible. Models staging/src/k8s.io/endpointslice/reconciler.go
 */
import type { Endpoint, EndpointPort, EndpointSlice, Labels, Service } from '../../objects.ts'
import { isEqual } from '../equal.ts'
import { controllerReference } from '../owners.ts'

const mostEndpoints = 100
export const managedBy = 'endpointslice-controller.k8s.io'
export const serviceLabel = 'kubernetes.io/service-name'
export const managerLabel = 'endpointslice.kubernetes.io/managed-by'
const headlessLabel = 'service.kubernetes.io/headless'

/** Pods that offer the same ports. */
export interface Group { ports: EndpointPort[], endpoints: Endpoint[] }

/** What is to be written. */
export interface Plan { create: EndpointSlice[], update: EndpointSlice[], remove: EndpointSlice[] }

/** The labels of a Service's slices: its own, and those by which the slices are found. */
function labelsOf({ metadata, spec }: Service): Labels {
  return {
    ...metadata.labels,
    ...(spec?.clusterIP === 'None' && { [headlessLabel]: '' }),
    [managerLabel]: managedBy,
    [serviceLabel]: metadata.name!,
  }
}

function newSlice(service: Service, ports: EndpointPort[] | null): EndpointSlice {
  const { name, namespace } = service.metadata
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: labelsOf(service),
      ownerReferences: [controllerReference({ ...service, apiVersion: 'v1', kind: 'Service' })],
    },
    addressType: (service.spec?.ipFamilies as string[] | undefined)?.[0] === 'IPv6' ? 'IPv6' : 'IPv4',
    endpoints: null,
    ports,
  }
}

const podOf = ({ targetRef, addresses }: Endpoint) => `${targetRef?.uid ?? targetRef?.name} ${addresses[0]}`
function portsKey(ports: EndpointPort[] | null | undefined) {
  return JSON.stringify((ports ?? []).map(({ name = '', port, protocol }) => [name, port, protocol]).sort())
}
const lengthOf = ({ endpoints }: EndpointSlice) => endpoints?.length ?? 0

/** Puts endpoints into a slice as far as there is room, taking them from the list. */
function filled(slice: EndpointSlice, left: Endpoint[]): EndpointSlice {
  return { ...slice, endpoints: [...slice.endpoints ?? [], ...left.splice(0, mostEndpoints - lengthOf(slice))] }
}

/** The slice that is fullest afterwards, of those that can take all of these endpoints. */
function roomiest(slices: readonly EndpointSlice[], count: number): EndpointSlice | undefined {
  return slices.filter(slice => lengthOf(slice) + count <= mostEndpoints).sort((a, b) => lengthOf(b) - lengthOf(a))[0]
}

function planGroup(service: Service, { ports, endpoints }: Group, slices: readonly EndpointSlice[]): Plan {
  const plan: Plan = { create: [], update: [], remove: [] }
  const wanted = new Map(endpoints.map(endpoint => [podOf(endpoint), endpoint]))
  const labels = labelsOf(service)
  const unchanged: EndpointSlice[] = []
  for (const slice of slices) {
    const kept = (slice.endpoints ?? []).flatMap((endpoint) => {
      const now = wanted.get(podOf(endpoint))
      wanted.delete(podOf(endpoint))
      return now ? [now] : []
    })
    const isSame
      = kept.length === lengthOf(slice) && kept.every((endpoint, index) => isEqual(endpoint, slice.endpoints![index]))
    if (kept.length === 0)
      plan.remove.push(slice)
    else if (isSame && isEqual(labels, slice.metadata.labels))
      unchanged.push(slice)
    else
      plan.update.push({ ...slice, metadata: { ...slice.metadata, labels }, endpoints: kept })
  }
  const left = [...wanted.values()]
  // New ones go to slices that are written anyway, the fullest first.
  plan.update = plan.update
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .map(slice => (left.length ? filled(slice, left) : slice))
  const withRoom = left.length ? roomiest(unchanged, left.length) : undefined
  if (withRoom)
    plan.update.push(filled(withRoom, left))
  while (left.length)
    plan.create.push(filled(newSlice(service, ports), left))
  return plan
}

/** How the slices of a Service become what they should be. `slices` are those that it owns. */
export function planSlices(service: Service, groups: readonly Group[], slices: readonly EndpointSlice[]): Plan {
  const byPorts = Map.groupBy(slices, ({ ports }) => portsKey(ports))
  const plans = groups.map((group) => {
    const key = portsKey(group.ports)
    const own = byPorts.get(key) ?? []
    byPorts.delete(key)
    return planGroup(service, group, own)
  })
  const create = plans.flatMap(plan => plan.create)
  const update = plans.flatMap(plan => plan.update)
  const remove = [...plans.flatMap(plan => plan.remove), ...[...byPorts.values()].flat()]
  // Where nothing would be left, an empty slice says so.
  if (remove.length === slices.length && !create.length) {
    const empty = newSlice(service, null)
    const [only] = remove
    if (
      remove.length === 1
      && !lengthOf(only!)
      && !only!.ports?.length
      && isEqual(only!.metadata.labels, empty.metadata.labels)
    ) {
      return { create, update, remove: [] }
    }
    create.push(empty)
  }
  // Rather than to delete one slice and create another, one is written over.
  while (create.length && remove.length) {
    const { name, ownerReferences } = remove.shift()!.metadata
    const slice = create.pop()!
    update.push({ ...slice, metadata: { ...slice.metadata, name, ownerReferences } })
  }
  return { create, update, remove }
}
