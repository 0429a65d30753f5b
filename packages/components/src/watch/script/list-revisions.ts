/** Reads etcd's revisions from the watch caches, and the request that caused each from the trace. */
import type { Unstructured } from '#cluster/apiserver'
import type { Simulation, TracedMessage } from '#cluster/simulation'
import { getApiServer } from '#cluster/apiserver'
import { SceneInputError } from '#scenes/input'

export interface WriteRequest {
  /** The program: `kubectl`, `kubelet/node-2`. */
  client: string
  /** For kube-controller-manager, its controller. */
  by?: string
  /** Whom kubectl impersonates with `--as`. */
  user?: string
  verb: string
  /** With its subresource: `pods/binding`. */
  resource: string
}

/** `T` is the type of its object, where the kind is known. */
export interface Revision<T = Unstructured> {
  number: number
  /** The watch cache's event: `ADDED`, `MODIFIED` or `DELETED`. */
  type: string
  /** The object's key in etcd. */
  key: string
  /** The plural name of the object's resource. */
  resource: string
  object: T
  previous?: T
  request: WriteRequest
}

/** No request deletes an Event whose lease has expired. */
const LEASE_EXPIRY: WriteRequest = { client: 'etcd', verb: 'delete', resource: 'events' }

const listCaches = (cluster: Simulation) => Object.values(getApiServer(cluster).server.caches)

/** The cache of a custom resource has a name like `GROUP/VERSION/RESOURCE/…`. */
export const getCachedResource = (cacheName: string): string => cacheName.split('/')[2] ?? cacheName

export function getCurrentRevision(cluster: Simulation): number {
  return Math.max(...listCaches(cluster).map(({ revision }) => revision))
}

/** etcd answers transactions in order. One that changes nothing repeats the revision before it. */
function findRequests(trace: readonly TracedMessage[]): Map<number, WriteRequest> {
  const transactions = trace.filter(({ kind }) => kind === 'Txn')
  const responses = trace.filter(({ kind }) => kind === 'TxnResponse')
  const requests = new Map<number, WriteRequest>()

  for (const [index, { summary }] of responses.entries()) {
    const revision = Number(summary.revision)
    if (!summary.succeeded || requests.has(revision)) continue

    const { client, by, verb, resource } = transactions[index]!.summary as unknown as WriteRequest
    requests.set(revision, { client, by, verb, resource })
  }

  return requests
}

/** Reads the trace, since the watch cache may not have the last write yet. */
export function hasKubectlWritten({ trace }: Simulation, afterRevision: number): boolean {
  return [...findRequests(trace)].some(([revision, { client }]) => revision > afterRevision && client === 'kubectl')
}

/**
 * A request can make the API server write another resource: admission charges a quota, an eviction updates its budget,
 * and a deleted CRD takes its objects along.
 */
function findWriter(request: WriteRequest | undefined, cacheName: string, type: string): WriteRequest {
  if (!request) return LEASE_EXPIRY

  const resource = getCachedResource(cacheName)
  if (request.resource.split('/')[0] === resource) return request

  const client = 'kube-apiserver'
  if (type === 'MODIFIED') return { client, verb: 'update', resource: `${resource}/status` }
  return { client, verb: type === 'ADDED' ? 'create' : 'delete', resource }
}

/** Returns the revisions of all resources, in order. @throws SceneInputError if a cache has dropped some */
export function listRevisions(cluster: Simulation, afterRevision: number, inputPath: string): Revision[] {
  const caches = listCaches(cluster)
  if (caches.some(({ events, capacity, baseRevision }) => events.length === capacity && baseRevision > afterRevision))
    throw new SceneInputError(`${inputPath}: it makes more revisions than the watch cache keeps. Use fewer replicas`)

  const requests = findRequests(cluster.trace)
  return caches
    .flatMap(({ resource, events }) =>
      events.map(({ revision, ...event }) => {
        const request = findWriter(requests.get(revision), resource, event.type)
        return { ...event, number: revision, resource: getCachedResource(resource), request }
      }),
    )
    .filter(({ number }) => number > afterRevision)
    .sort((a, b) => a.number - b.number)
}
