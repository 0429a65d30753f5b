/**
 * Maintains the legacy Endpoints object of each Service.
 * Models pkg/controller/endpoint/endpoints_controller.go
 */
import type { Endpoints, Pod, Service } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { isDeepEqual } from '../../json.ts'
import {
  buildCreateRequest,
  buildDeleteRequest,
  buildUpdateRequest,
  emitEvent,
  getCached,
  listCached,
  sendAll,
} from '../controller-interface.ts'
import {
  filterServicePods,
  getEndpointHostname,
  getEndpointPorts,
  getServicesToUpdate,
  hasManagedEndpoints,
  shouldPodBeInEndpoints,
} from '../endpointslice/service-pods.ts'
import { computeTriggerTime, forgetTriggerTime, setTriggerTime } from '../endpointslice/trigger-time.ts'
import { isPodReady } from '../pod-utils.ts'
import { repackSubsets } from './subsets.ts'

const managerLabel = 'endpoints.kubernetes.io/managed-by'
const headlessLabel = 'service.kubernetes.io/headless'

function* deleteEndpoints(key: string): Sync {
  const endpoints = yield* getCached<Endpoints>('endpoints', key)
  if (endpoints) yield* sendAll([buildDeleteRequest('endpoints', endpoints)])
  yield* forgetTriggerTime(key)
}

function buildSubsets(service: Service, pods: readonly Pod[]): Endpoints['subsets'] {
  const publishNotReady = !!service.spec?.publishNotReadyAddresses
  const backends = pods.filter(
    pod => shouldPodBeInEndpoints(pod) && (publishNotReady || !pod.metadata.deletionTimestamp),
  )
  const isHeadless = service.spec?.clusterIP === 'None'
  return repackSubsets(
    backends.flatMap(pod => {
      const { name, namespace, uid } = pod.metadata
      const ports = getEndpointPorts(service, pod)
      const address = {
        ip: pod.status!.podIP!,
        ...getEndpointHostname(service, pod),
        nodeName: pod.spec.nodeName,
        targetRef: { kind: 'Pod', namespace, name, uid },
      }
      return ports.length || (isHeadless && !service.spec?.ports?.length)
        ? [{ address, ready: publishNotReady || isPodReady(pod), ports }]
        : []
    }),
  )
}

function* sync(key: string): Sync {
  const service = yield* getCached<Service>('services', key)
  if (!service) return yield* deleteEndpoints(key)
  if (!hasManagedEndpoints(service)) return
  const { name, namespace } = service.metadata
  const pods = filterServicePods(service, yield* listCached<Pod>('pods', 'namespace', namespace))
  const time = yield* computeTriggerTime(service, pods)
  const subsets = buildSubsets(service, pods)
  const labels = {
    ...service.metadata.labels,
    ...(service.spec?.clusterIP === 'None' && { [headlessLabel]: '' }),
    [managerLabel]: 'endpoint-controller',
  }
  const before = yield* getCached<Endpoints>('endpoints', key)
  if (before && isDeepEqual(before.subsets ?? [], subsets) && isDeepEqual(before.metadata.labels, labels)) return
  const { subsets: _, ...rest }: Endpoints = before ?? {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { name, namespace },
  }
  const endpoints = setTriggerTime(
    { ...rest, metadata: { ...rest.metadata, labels }, ...(subsets?.length && { subsets }) },
    time,
  )
  const [result] = yield* sendAll([
    before ? buildUpdateRequest('endpoints', endpoints) : buildCreateRequest('endpoints', endpoints),
  ])
  const { error } = result!
  if (!error || error.causes.includes('NamespaceTerminating')) return
  const [reason, action] = before
    ? ['FailedToUpdateEndpoint', 'update endpoint']
    : ['FailedToCreateEndpoint', 'create endpoint for service']
  yield* emitEvent(endpoints, 'Warning', reason, `Failed to ${action} ${key}: ${error.message}`)
  throw error
}

export const endpointController: Controller = {
  name: 'endpoint-controller',
  watches: ['services', 'pods', 'endpoints'],
  getKeys(change, stores) {
    if (change.resource === 'pods') return getServicesToUpdate(change, stores)
    // Recreates deleted Endpoints.
    return change.resource === 'services' || !change.object ? [change.key] : []
  },
  sync,
  giveUpAfter: 15,
}
