/**
 * Deletes the content of a terminating namespace: pods first, then everything else.
 *
 * Models pkg/controller/namespace/namespace_controller.go and deletion/namespaced_resources_deleter.go
 */
import type { ApiRequest } from '../../apiserver/request-info.ts'
import type { KubernetesObject, Namespace, Pod } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import type { RemainingContent } from './conditions.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { getResourcePath } from '../../informer/send-api-request.ts'
import { isDeepEqual } from '../../json.ts'
import {
  buildDeleteRequest,
  buildGetRequest,
  buildUpdateRequest,
  getCached,
  getNow,
  RequestError,
  requeueAfter,
  send,
  sendAll,
} from '../controller-interface.ts'
import { isPodFinished } from '../pod-utils.ts'
import { buildDeletionConditions } from './conditions.ts'

/** Namespaced resource → API group. Resources that the API server doesn't serve are skipped. */
const NAMESPACED_RESOURCES: Readonly<Record<string, string>> = {
  pods: '',
  services: '',
  serviceaccounts: '',
  configmaps: '',
  secrets: '',
  endpoints: '',
  events: '',
  limitranges: '',
  resourcequotas: '',
  replicationcontrollers: '',
  persistentvolumeclaims: '',
  deployments: 'apps',
  replicasets: 'apps',
  statefulsets: 'apps',
  daemonsets: 'apps',
  controllerrevisions: 'apps',
  jobs: 'batch',
  cronjobs: 'batch',
  endpointslices: 'discovery.k8s.io',
  leases: 'coordination.k8s.io',
  poddisruptionbudgets: 'policy',
  roles: 'rbac.authorization.k8s.io',
  rolebindings: 'rbac.authorization.k8s.io',
}
/** Estimated time for an object's finalizers to finish. */
const FINALIZER_ESTIMATE_MS = 15_000

interface DeletionResult extends RemainingContent {
  wait: number
}

function buildCollectionRequests(method: string, resources: readonly string[], namespace: string): ApiRequest[] {
  return resources.map(resource => ({ method, path: getResourcePath(resource, namespace) }))
}

/** Returns the longest grace period of the pods in ms, or 0 once it has passed since the namespace's deletion. */
function estimateGracefulTermination(pods: readonly Pod[], deleted: number, time: number): number {
  const longest =
    Math.max(
      0,
      ...pods.filter(pod => !isPodFinished(pod)).map(({ spec }) => spec.terminationGracePeriodSeconds ?? 30),
    ) * 1000
  return time - deleted >= longest ? 0 : longest
}

/**
 * Deletes all objects of these resources, one by one where deletecollection isn't supported. Returns the error for each
 * resource.
 */
function* deleteCollections(namespace: string, resources: readonly string[]): Sync<(RequestError | undefined)[]> {
  const collectionResults = yield* sendAll(buildCollectionRequests('DELETE', resources, namespace))
  const errors: (RequestError | undefined)[] = []
  for (const [index, { error }] of collectionResults.entries()) {
    if (error?.status !== 405 && error?.status !== 501) {
      errors.push(error)
      continue
    }
    const resource = resources[index]!
    const [{ object } = {}] = yield* sendAll<{ items: KubernetesObject[] }>(
      buildCollectionRequests('GET', [resource], namespace),
    )
    const outcomes = yield* sendAll((object?.items ?? []).map(item => buildDeleteRequest(resource, item)))
    errors.push(outcomes.find(outcome => outcome.error)?.error)
  }
  return errors
}

/** Deletes all objects of these resources and reports what remains. */
function* deleteContent({ metadata }: Namespace, resources: readonly string[]): Sync<DeletionResult> {
  const name = metadata.name!
  const time = yield* getNow()
  const pods = resources.includes('pods')
    ? (yield* send<{ items: Pod[] }>({ method: 'GET', path: getResourcePath('pods', name) })).items
    : []
  const errors = yield* deleteCollections(name, resources)
  const lists = yield* sendAll<{ items: KubernetesObject[] }>(buildCollectionRequests('GET', resources, name))
  const result: DeletionResult = {
    resources: {},
    finalizers: {},
    errors: [],
    wait: estimateGracefulTermination(pods, Date.parse(metadata.deletionTimestamp!), time),
  }
  for (const [index, resource] of resources.entries()) {
    const error = [errors[index], lists[index]!.error].find(each => each && each.status !== 404)
    if (error) result.errors.push(error.message)
    const items = lists[index]!.object?.items ?? []
    if (items.length) result.resources[`${resource}.${NAMESPACED_RESOURCES[resource]}`] = items.length
    for (const finalizer of items.flatMap(({ metadata: { finalizers = [] } }) => finalizers)) {
      result.finalizers[finalizer] = (result.finalizers[finalizer] ?? 0) + 1
      result.wait = Math.max(result.wait, FINALIZER_ESTIMATE_MS)
    }
  }
  return result
}

function* updateDeletionConditions(namespace: Namespace, remaining: RemainingContent): Sync {
  const { status } = namespace
  const conditions = buildDeletionConditions(status?.conditions, remaining, formatTimestamp(yield* getNow()))
  if (!isDeepEqual(conditions, status?.conditions)) {
    yield* send(
      buildUpdateRequest(
        'namespaces',
        { ...namespace, status: { ...status, phase: 'Terminating', conditions } } as Namespace,
        'status',
      ),
    )
  }
}

function* sync(name: string): Sync {
  const cached = yield* getCached<Namespace>('namespaces', name)
  if (!cached?.metadata.deletionTimestamp) return
  const [{ object: namespace } = {}] = yield* sendAll<Namespace>([buildGetRequest('namespaces', cached)])
  if (!namespace?.metadata.deletionTimestamp || !namespace.spec?.finalizers?.includes('kubernetes')) return
  const others = Object.keys(NAMESPACED_RESOURCES).filter(resource => resource !== 'pods')
  const pods = yield* deleteContent(namespace, ['pods'])
  const remaining = pods.resources['pods.'] ? pods : yield* deleteContent(namespace, others)
  yield* updateDeletionConditions(namespace, remaining)
  if (remaining.wait) return yield* requeueAfter(name, remaining.wait / 2 + 1000)
  if (remaining.errors.length || Object.keys(remaining.resources).length)
    throw new RequestError({ message: `unexpected items still remain in namespace: ${name}` })
  const [{ object: latest } = {}] = yield* sendAll<Namespace>([buildGetRequest('namespaces', cached)])
  if (latest) {
    yield* send(
      buildUpdateRequest(
        'namespaces',
        {
          ...latest,
          spec: { finalizers: latest.spec?.finalizers?.filter(each => each !== 'kubernetes') },
        } as Namespace,
        'finalize',
      ),
    )
  }
}

export const namespaceController: Controller = {
  name: 'namespace-controller',
  watches: ['namespaces'],
  getKeys: ({ key, object }) => (object?.metadata.deletionTimestamp ? [key] : []),
  sync,
  // Clients that haven't seen the deletion yet may still be creating objects.
  delay: 5000,
  workers: 10,
  retries: { first: 5, most: 60_000 },
}
