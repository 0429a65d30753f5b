/**
 * Distributes endpoints over slices with as few writes as possible. Models
 * staging/src/k8s.io/endpointslice/reconciler.go
 */
import type { Endpoint, EndpointPort, EndpointSlice, Labels, Service } from '../../objects.ts'
import { isDeepEqual } from '../../json.ts'
import { createControllerRef } from '../controller-ref.ts'

const MAX_ENDPOINTS_PER_SLICE = 100
export const managedBy = 'endpointslice-controller.k8s.io'
export const serviceLabel = 'kubernetes.io/service-name'
export const managerLabel = 'endpointslice.kubernetes.io/managed-by'
const headlessLabel = 'service.kubernetes.io/headless'

/** Endpoints that have the same ports. */
export interface EndpointGroup {
  ports: EndpointPort[]
  endpoints: Endpoint[]
}

export interface SliceChanges {
  create: EndpointSlice[]
  update: EndpointSlice[]
  remove: EndpointSlice[]
}

/** Returns the Service's labels plus those that identify its slices. */
function getSliceLabels({ metadata, spec }: Service): Labels {
  return {
    ...metadata.labels,
    ...(spec?.clusterIP === 'None' && { [headlessLabel]: '' }),
    [managerLabel]: managedBy,
    [serviceLabel]: metadata.name!,
  }
}

function createSlice(service: Service, ports: EndpointPort[] | null): EndpointSlice {
  const { name, namespace } = service.metadata
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: getSliceLabels(service),
      ownerReferences: [createControllerRef({ ...service, apiVersion: 'v1', kind: 'Service' })],
    },
    addressType: (service.spec?.ipFamilies as string[] | undefined)?.[0] === 'IPv6' ? 'IPv6' : 'IPv4',
    endpoints: null,
    ports,
  }
}

const getEndpointKey = ({ targetRef, addresses }: Endpoint) => `${targetRef?.uid ?? targetRef?.name} ${addresses[0]}`
function getPortsKey(ports: EndpointPort[] | null | undefined) {
  return JSON.stringify((ports ?? []).map(({ name = '', port, protocol }) => [name, port, protocol]).sort())
}
const countEndpoints = ({ endpoints }: EndpointSlice) => endpoints?.length ?? 0

/** Moves endpoints from `remaining` into a copy of the slice until it is full. */
function fillSlice(slice: EndpointSlice, remaining: Endpoint[]): EndpointSlice {
  return {
    ...slice,
    endpoints: [...(slice.endpoints ?? []), ...remaining.splice(0, MAX_ENDPOINTS_PER_SLICE - countEndpoints(slice))],
  }
}

/** Returns the fullest slice that can still hold `count` more endpoints. */
function getSliceToFill(slices: readonly EndpointSlice[], count: number): EndpointSlice | undefined {
  return slices
    .filter(slice => countEndpoints(slice) + count <= MAX_ENDPOINTS_PER_SLICE)
    .sort((a, b) => countEndpoints(b) - countEndpoints(a))[0]
}

function planGroup(
  service: Service,
  { ports, endpoints }: EndpointGroup,
  slices: readonly EndpointSlice[],
): SliceChanges {
  const plan: SliceChanges = { create: [], update: [], remove: [] }
  const desired = new Map(endpoints.map(endpoint => [getEndpointKey(endpoint), endpoint]))
  const labels = getSliceLabels(service)
  const unchanged: EndpointSlice[] = []
  for (const slice of slices) {
    const retained = (slice.endpoints ?? []).flatMap(endpoint => {
      const updated = desired.get(getEndpointKey(endpoint))
      desired.delete(getEndpointKey(endpoint))
      return updated ? [updated] : []
    })
    const isSame =
      retained.length === countEndpoints(slice) &&
      retained.every((endpoint, index) => isDeepEqual(endpoint, slice.endpoints![index]))
    if (retained.length === 0) plan.remove.push(slice)
    else if (isSame && isDeepEqual(labels, slice.metadata.labels)) unchanged.push(slice)
    else plan.update.push({ ...slice, metadata: { ...slice.metadata, labels }, endpoints: retained })
  }
  const remaining = [...desired.values()]
  // Add new endpoints to slices that are being updated anyway, fullest first.
  plan.update = plan.update
    .sort((a, b) => countEndpoints(b) - countEndpoints(a))
    .map(slice => (remaining.length ? fillSlice(slice, remaining) : slice))
  const sliceToFill = remaining.length ? getSliceToFill(unchanged, remaining.length) : undefined
  if (sliceToFill) plan.update.push(fillSlice(sliceToFill, remaining))
  while (remaining.length) plan.create.push(fillSlice(createSlice(service, ports), remaining))
  return plan
}

/** Plans the writes that reconcile a Service's slices. `slices` are the ones it owns. */
export function planSlices(
  service: Service,
  groups: readonly EndpointGroup[],
  slices: readonly EndpointSlice[],
): SliceChanges {
  const byPorts = Map.groupBy(slices, ({ ports }) => getPortsKey(ports))
  const plans = groups.map(group => {
    const key = getPortsKey(group.ports)
    const existing = byPorts.get(key) ?? []
    byPorts.delete(key)
    return planGroup(service, group, existing)
  })
  const create = plans.flatMap(plan => plan.create)
  const update = plans.flatMap(plan => plan.update)
  const remove = [...plans.flatMap(plan => plan.remove), ...[...byPorts.values()].flat()]
  // A Service without endpoints keeps an empty placeholder slice.
  if (remove.length === slices.length && !create.length) {
    const empty = createSlice(service, null)
    const [only] = remove
    if (
      remove.length === 1 &&
      !countEndpoints(only!) &&
      !only!.ports?.length &&
      isDeepEqual(only!.metadata.labels, empty.metadata.labels)
    ) {
      return { create, update, remove: [] }
    }
    create.push(empty)
  }
  // Turn each pair of a delete and a create into one update.
  while (create.length && remove.length) {
    const { name, ownerReferences } = remove.shift()!.metadata
    const slice = create.pop()!
    update.push({ ...slice, metadata: { ...slice.metadata, name, ownerReferences } })
  }
  return { create, update, remove }
}
