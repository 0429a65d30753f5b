/**
 * Gets a load balancer from the cloud for each Service that asks for one, and gives it back.
 *
 * Models staging/src/k8s.io/cloud-provider/controllers/service/controller.go
 */
import type { Controller, Sync } from '../controllers/controller.ts'
import type { Node, Service } from '../objects.ts'
import type { BalancerSpec } from './cloud.ts'
import { event, get, list, patching, recall, remember, RequestError, send } from '../controllers/controller.ts'
import { askCloud } from './ask-cloud.ts'
import { isInitialized } from './node-controller.ts'

const finalizer = 'service.kubernetes.io/load-balancer-cleanup'
const excluded = 'node.kubernetes.io/exclude-from-external-load-balancers'

function wantsBalancer({ metadata, spec }: Service) {
  return spec?.type === 'LoadBalancer' && !spec.loadBalancerClass && !metadata.deletionTimestamp
}
const isHeld = ({ metadata }: Service) => metadata.finalizers?.includes(finalizer) === true
/** Nodes that a load balancer may send visitors to. Whether they are ready doesn't matter: it finds that out itself. */
function isTarget(node: Node) {
  return isInitialized(node) && node.metadata.labels?.[excluded] === undefined && !node.metadata.deletionTimestamp
}

function tell(service: Service, reason: string, message: string, type: 'Normal' | 'Warning' = 'Normal') {
  return event({ ...service, apiVersion: 'v1', kind: 'Service' }, type, reason, message)
}

function* setFinalizer(service: Service, held: boolean): Sync {
  const others = (service.metadata.finalizers ?? []).filter(each => each !== finalizer)
  if (held !== isHeld(service)) {
    yield* send(
      patching(
        'services',
        service,
        { metadata: { finalizers: held ? [...others, finalizer] : others } },
        '',
        'merge-patch',
      ),
    )
  }
}

function* remove(key: string, service: Service): Sync {
  yield* tell(service, 'DeletingLoadBalancer', 'Deleting load balancer')
  yield* askCloud('DeleteLoadBalancer', { name: service.metadata.uid! })
  yield* remember(key, undefined)
  if (service.status?.loadBalancer?.ingress && !service.metadata.deletionTimestamp)
    yield* send(patching('services', service, { status: { loadBalancer: null } }, 'status', 'merge-patch'))
  yield* setFinalizer(service, false)
  yield* tell(service, 'DeletedLoadBalancer', 'Deleted load balancer')
}

function* ensure(key: string, service: Service, spec: BalancerSpec): Sync {
  yield* tell(service, 'EnsuringLoadBalancer', 'Ensuring load balancer')
  yield* setFinalizer(service, true)
  const { ip } = yield* askCloud('EnsureLoadBalancer', { name: service.metadata.uid!, spec })
  yield* tell(service, 'EnsuredLoadBalancer', 'Ensured load balancer')
  if (service.status?.loadBalancer?.ingress?.[0]?.ip !== ip) {
    yield* send(
      patching(
        'services',
        service,
        { status: { loadBalancer: { ingress: [{ ip, ipMode: 'VIP' }] } } },
        'status',
        'merge-patch',
      ),
    )
  }
  yield* remember(key, spec)
}

const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b)

/** Whether a change is more than what this controller writes itself. */
function isChanged(before: Service, now: Service): boolean {
  const told = ({ metadata: { annotations, deletionTimestamp, uid }, spec }: Service) => [
    annotations,
    deletionTimestamp,
    uid,
    spec,
  ]
  return !same(told(before), told(now))
}

function* syncService(key: string, service: Service): Sync {
  if (!wantsBalancer(service)) {
    if (isHeld(service))
      yield* remove(key, service)
    return
  }
  const nodes = (yield* list<Node>('nodes')).filter(isTarget).map(({ metadata }) => metadata.name!).sort()
  const ports = Object.fromEntries((service.spec!.ports ?? []).map(({ port, nodePort = 0 }) => [port, nodePort]))
  const known = yield* recall<BalancerSpec>(key)
  if (!known || !same(known.ports, ports))
    return yield* ensure(key, service, { ports, nodes })
  if (!same(known.nodes, nodes)) {
    yield* askCloud('UpdateLoadBalancer', { name: service.metadata.uid!, nodes })
    yield* remember(key, { ports, nodes })
    yield* tell(service, 'UpdatedLoadBalancer', 'Updated load balancer with new hosts')
  }
}

export const serviceController: Controller = {
  name: 'service-controller',
  watches: ['services', 'nodes'],
  keysOf({ resource, key, before, object }, stores) {
    if (resource === 'services')
      return !before || !object || isChanged(before as Service, object as Service) ? [key] : []
    const [was, is] = [before, object].map(node => node !== undefined && isTarget(node as Node))
    return was === is
      ? []
      : [...stores('services').objects].filter(([, service]) => wantsBalancer(service as Service)).map(([each]) => each)
  },
  retries: { first: 5_000, most: 300_000 },
  * sync(key) {
    const service = yield* get<Service>('services', key)
    if (!service)
      return yield* remember(key, undefined)
    try {
      yield* syncService(key, service)
    }
    catch (error) {
      if (error instanceof RequestError) {
        const what = wantsBalancer(service) ? 'ensure' : 'delete'
        yield* tell(
          service,
          'SyncLoadBalancerFailed',
          `Error syncing load balancer: failed to ${what} load balancer: ${error.message}`,
          'Warning',
        )
      }
      throw error
    }
  },
}
