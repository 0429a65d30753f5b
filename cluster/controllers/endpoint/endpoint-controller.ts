/**
 * Keeps the older list of pods behind a Service, one object of its name.
 * Models pkg/controller/endpoint/endpoints_controller.go
 */
import type { Endpoints, Pod, Service } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { creating, deleting, event, get, list, sendAll, updating } from '../controller.ts'
import { hasAddress, hasPods, hostnameOf, podsOf, portsOf, servicesOf } from '../endpointslice/membership.ts'
import { forgetTriggerTime, triggerTime, withTriggerTime } from '../endpointslice/trigger-time.ts'
import { isEqual } from '../equal.ts'
import { isReady } from '../pods.ts'
import { subsetsOf } from './subsets.ts'

const managerLabel = 'endpoints.kubernetes.io/managed-by'
const headlessLabel = 'service.kubernetes.io/headless'

function* removeOf(key: string): Sync {
  const endpoints = yield* get<Endpoints>('endpoints', key)
  if (endpoints)
    yield* sendAll([deleting('endpoints', endpoints)])
  yield* forgetTriggerTime(key)
}

function offered(service: Service, pods: readonly Pod[]): Endpoints['subsets'] {
  const always = !!service.spec?.publishNotReadyAddresses
  const behind = pods.filter(pod => hasAddress(pod) && (always || !pod.metadata.deletionTimestamp))
  const isHeadless = service.spec?.clusterIP === 'None'
  return subsetsOf(behind.flatMap((pod) => {
    const { name, namespace, uid } = pod.metadata
    const ports = portsOf(service, pod)
    const address = {
      ip: pod.status!.podIP!,
      ...hostnameOf(service, pod),
      nodeName: pod.spec.nodeName,
      targetRef: { kind: 'Pod', namespace, name, uid },
    }
    return ports.length || (isHeadless && !service.spec?.ports?.length)
      ? [{ address, ready: always || isReady(pod), ports }]
      : []
  }))
}

function* sync(key: string): Sync {
  const service = yield* get<Service>('services', key)
  if (!service)
    return yield* removeOf(key)
  if (!hasPods(service))
    return
  const { name, namespace } = service.metadata
  const pods = podsOf(service, yield* list<Pod>('pods', 'namespace', namespace))
  const time = yield* triggerTime(service, pods)
  const subsets = offered(service, pods)
  const labels = {
    ...service.metadata.labels,
    ...(service.spec?.clusterIP === 'None' && { [headlessLabel]: '' }),
    [managerLabel]: 'endpoint-controller',
  }
  const before = yield* get<Endpoints>('endpoints', key)
  if (before && isEqual(before.subsets ?? [], subsets) && isEqual(before.metadata.labels, labels))
    return
  const { subsets: _, ...rest }: Endpoints = before ?? {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { name, namespace },
  }
  const endpoints = withTriggerTime(
    { ...rest, metadata: { ...rest.metadata, labels }, ...(subsets?.length && { subsets }) },
    time,
  )
  const [outcome] = yield* sendAll([before ? updating('endpoints', endpoints) : creating('endpoints', endpoints)])
  const { error } = outcome!
  if (!error || error.causes.includes('NamespaceTerminating'))
    return
  const [reason, what] = before
    ? ['FailedToUpdateEndpoint', 'update endpoint']
    : ['FailedToCreateEndpoint', 'create endpoint for service']
  yield* event(endpoints, 'Warning', reason, `Failed to ${what} ${key}: ${error.message}`)
  throw error
}

export const endpointController: Controller = {
  name: 'endpoint-controller',
  watches: ['services', 'pods', 'endpoints'],
  keysOf(change, stores) {
    if (change.resource === 'pods')
      return servicesOf(change, stores)
    // Endpoints that are gone are made again.
    return change.resource === 'services' || !change.object ? [change.key] : []
  },
  sync,
  giveUpAfter: 15,
}
