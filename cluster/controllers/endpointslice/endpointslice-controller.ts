/** Keeps a list of the pods behind each Service. Models pkg/controller/endpointslice/endpointslice_controller.go */
import type { Endpoint, EndpointPort, EndpointSlice, Node, Pod, Service } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import type { Group } from './slices.ts'
import { creating, deleting, get, getAll, list, RequestError, sendAll, updating } from '../controller.ts'
import { controllerOf } from '../owners.ts'
import { isReady } from '../pods.ts'
import { hasAddress, hasPods, hostnameOf, podsOf, portsOf, servicesOf } from './membership.ts'
import { managedBy, managerLabel, planSlices, serviceLabel } from './slices.ts'
import { forgetTriggerTime, triggerTime, withTriggerTime } from './trigger-time.ts'

/** Made once for each version of a pod. Not state: the same pod, Service and node always give the same. */
const made = new WeakMap<Pod, { service: Service, node: Node | undefined, ports: EndpointPort[], endpoint: Endpoint }>()

/** What a slice says of a pod, and the ports that it offers. */
function endpointOf(service: Service, pod: Pod, node: Node | undefined): { ports: EndpointPort[], endpoint: Endpoint } {
  const before = made.get(pod)
  if (before?.service === service && before.node === node)
    return before
  const { name, namespace, uid, deletionTimestamp } = pod.metadata
  const { nodeName } = pod.spec
  const serving = isReady(pod)
  const terminating = deletionTimestamp !== undefined
  const zone = node?.metadata.labels?.['topology.kubernetes.io/zone']
  // A port without a name has an empty one here.
  const ports = portsOf(service, pod).map(({ name = '', port, protocol }) => ({ name, protocol, port }))
  const endpoint: Endpoint = {
    addresses: [pod.status!.podIP!],
    conditions: { ready: service.spec?.publishNotReadyAddresses || (serving && !terminating), serving, terminating },
    ...hostnameOf(service, pod),
    targetRef: { kind: 'Pod', namespace, name, uid },
    ...(nodeName && { nodeName }),
    ...(zone && { zone }),
  }
  made.set(pod, { service, node, ports, endpoint })
  return { ports, endpoint }
}

/** The pods by the ports that they offer. A pod whose node is gone is left out. */
function* groupsOf(service: Service, pods: readonly Pod[]): Sync<{ groups: Group[], lost: string[] }> {
  const groups: Record<string, Group> = {}
  const lost: string[] = []
  const nodes = yield* getAll<Node>('nodes', pods.map(({ spec }) => spec.nodeName ?? ''))
  for (const [index, pod] of pods.entries()) {
    if (!nodes[index] && !service.spec?.publishNotReadyAddresses) {
      lost.push(`Pod ${pod.metadata.name}: Node ${pod.spec.nodeName} Not Found`)
      continue
    }
    const { ports, endpoint } = endpointOf(service, pod, nodes[index])
    const group = (groups[ports.map(({ name, port, protocol }) => `${name} ${port} ${protocol}`).join()] ??= {
      ports,
      endpoints: [],
    })
    group.endpoints.push(endpoint)
  }
  return { groups: Object.values(groups), lost }
}

function isManaged({ metadata: { labels = {} } }: EndpointSlice, service: string): boolean {
  return labels[serviceLabel] === service && labels[managerLabel] === managedBy
}

function* sync(key: string): Sync {
  const service = yield* get<Service>('services', key)
  if (!service)
    return yield* forgetTriggerTime(key)
  const { name, namespace, uid, deletionTimestamp } = service.metadata
  if (!hasPods(service))
    return
  const pods = podsOf(service, yield* list<Pod>('pods', 'namespace', namespace))
  const slices = (yield* list<EndpointSlice>('endpointslices', 'namespace', namespace)).filter(
    slice => isManaged(slice, name!) && !slice.metadata.deletionTimestamp,
  )
  const time = yield* triggerTime(service, pods)
  const { groups, lost } = yield* groupsOf(service, pods.filter(hasAddress))
  const own = slices.filter(slice => controllerOf(slice)?.uid === uid)
  const { create, update, remove } = planSlices(service, groups, own)
  const foreign = slices.filter(slice => !own.includes(slice))
  const outcomes = yield* sendAll([
    ...(deletionTimestamp ? [] : create).map(slice => creating('endpointslices', withTriggerTime(slice, time))),
    ...update.map(slice => updating('endpointslices', withTriggerTime(slice, time))),
    ...[...remove, ...foreign].map(slice => deleting('endpointslices', slice)),
  ])
  const failure = outcomes.find(
    ({ error }) => error && error.status !== 404 && !error.causes.includes('NamespaceTerminating'),
  )
  if (failure)
    throw failure.error
  if (lost.length)
    throw new RequestError({ message: `skipping ${lost.join(', ')}` })
}

export const endpointSliceController: Controller = {
  name: 'endpoint-slice-controller',
  watches: ['services', 'pods', 'endpointslices', 'nodes'],
  keysOf(change, stores) {
    if (change.resource === 'services')
      return [change.key]
    if (change.resource === 'pods')
      return servicesOf(change, stores)
    const { metadata: { labels, namespace } } = (change.object ?? change.before)!
    return change.resource === 'endpointslices' && labels?.[managerLabel] === managedBy
      ? [`${namespace}/${labels[serviceLabel]}`]
      : []
  },
  sync,
  retries: { first: 1000, most: 1_000_000 },
  giveUpAfter: 15,
}
