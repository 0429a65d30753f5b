/**
 * Creates, updates and deletes the cloud load balancer of each LoadBalancer Service.
 *
 * Models staging/src/k8s.io/cloud-provider/controllers/service/controller.go
 */
import type { Controller, Sync } from '../controllers/controller-interface.ts'
import type { Node, Service } from '../objects.ts'
import type { LoadBalancerSpec } from './cloud-provider.ts'
import {
  buildPatchRequest,
  emitEvent,
  getCached,
  listCached,
  readMemory,
  RequestError,
  send,
  writeMemory,
} from '../controllers/controller-interface.ts'
import { isDeepEqual } from '../json.ts'
import { callCloud } from './call-cloud.ts'
import { isInitialized } from './node-controller.ts'

const finalizer = 'service.kubernetes.io/load-balancer-cleanup'
const EXCLUDE_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers'

function wantsLoadBalancer({ metadata, spec }: Service) {
  return spec?.type === 'LoadBalancer' && !spec.loadBalancerClass && !metadata.deletionTimestamp
}
const hasFinalizer = ({ metadata }: Service) => metadata.finalizers?.includes(finalizer) === true
/** Whether a node can be a backend. Readiness is ignored because the load balancer does its own health checks. */
function isBackendNode(node: Node) {
  return isInitialized(node) && node.metadata.labels?.[EXCLUDE_LABEL] === undefined && !node.metadata.deletionTimestamp
}

function recordServiceEvent(service: Service, reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal') {
  return emitEvent({ ...service, apiVersion: 'v1', kind: 'Service' }, type, reason, message)
}

function* setFinalizer(service: Service, present: boolean): Sync {
  const others = (service.metadata.finalizers ?? []).filter(each => each !== finalizer)
  if (present !== hasFinalizer(service)) {
    yield* send(
      buildPatchRequest(
        'services',
        service,
        { metadata: { finalizers: present ? [...others, finalizer] : others } },
        '',
        'merge-patch',
      ),
    )
  }
}

function* deleteLoadBalancer(key: string, service: Service): Sync {
  yield* recordServiceEvent(service, 'DeletingLoadBalancer', 'Deleting load balancer')
  yield* callCloud('DeleteLoadBalancer', { name: service.metadata.uid! })
  yield* writeMemory(key, undefined)
  if (service.status?.loadBalancer?.ingress && !service.metadata.deletionTimestamp)
    yield* send(buildPatchRequest('services', service, { status: { loadBalancer: null } }, 'status', 'merge-patch'))
  yield* setFinalizer(service, false)
  yield* recordServiceEvent(service, 'DeletedLoadBalancer', 'Deleted load balancer')
}

function* ensureLoadBalancer(key: string, service: Service, spec: LoadBalancerSpec): Sync {
  yield* recordServiceEvent(service, 'EnsuringLoadBalancer', 'Ensuring load balancer')
  yield* setFinalizer(service, true)
  const { ip } = yield* callCloud('EnsureLoadBalancer', { name: service.metadata.uid!, spec })
  yield* recordServiceEvent(service, 'EnsuredLoadBalancer', 'Ensured load balancer')
  if (service.status?.loadBalancer?.ingress?.[0]?.ip !== ip) {
    yield* send(
      buildPatchRequest(
        'services',
        service,
        { status: { loadBalancer: { ingress: [{ ip, ipMode: 'VIP' }] } } },
        'status',
        'merge-patch',
      ),
    )
  }
  yield* writeMemory(key, spec)
}

/** Whether a Service changed in a field that this controller doesn't write itself. */
function needsUpdate(before: Service, now: Service): boolean {
  const getRelevantFields = ({ metadata: { annotations, deletionTimestamp, uid }, spec }: Service) => [
    annotations,
    deletionTimestamp,
    uid,
    spec,
  ]
  return !isDeepEqual(getRelevantFields(before), getRelevantFields(now))
}

function* syncService(key: string, service: Service): Sync {
  if (!wantsLoadBalancer(service)) {
    if (hasFinalizer(service)) yield* deleteLoadBalancer(key, service)
    return
  }
  const nodes = (yield* listCached<Node>('nodes'))
    .filter(isBackendNode)
    .map(({ metadata }) => metadata.name!)
    .sort()
  const ports = Object.fromEntries((service.spec!.ports ?? []).map(({ port, nodePort = 0 }) => [port, nodePort]))
  const cached = yield* readMemory<LoadBalancerSpec>(key)
  if (!cached || !isDeepEqual(cached.ports, ports)) return yield* ensureLoadBalancer(key, service, { ports, nodes })
  if (!isDeepEqual(cached.nodes, nodes)) {
    yield* callCloud('UpdateLoadBalancer', { name: service.metadata.uid!, nodes })
    yield* writeMemory(key, { ports, nodes })
    yield* recordServiceEvent(service, 'UpdatedLoadBalancer', 'Updated load balancer with new hosts')
  }
}

export const serviceController: Controller = {
  name: 'service-controller',
  watches: ['services', 'nodes'],
  getKeys({ resource, key, before, object }, stores) {
    if (resource === 'services')
      return !before || !object || needsUpdate(before as Service, object as Service) ? [key] : []
    const [wasBackend, isBackend] = [before, object].map(node => node !== undefined && isBackendNode(node as Node))
    return wasBackend === isBackend
      ? []
      : [...stores('services').objects]
          .filter(([, service]) => wantsLoadBalancer(service as Service))
          .map(([each]) => each)
  },
  retries: { first: 5_000, most: 300_000 },
  *sync(key) {
    const service = yield* getCached<Service>('services', key)
    if (!service) return yield* writeMemory(key, undefined)
    try {
      yield* syncService(key, service)
    } catch (error) {
      if (error instanceof RequestError) {
        const action = wantsLoadBalancer(service) ? 'ensure' : 'delete'
        yield* recordServiceEvent(
          service,
          'SyncLoadBalancerFailed',
          `Error syncing load balancer: failed to ${action} load balancer: ${error.message}`,
          'Warning',
        )
      }
      throw error
    }
  },
}
