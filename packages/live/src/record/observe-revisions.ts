/** Reads etcd's revisions from the watch caches, and each one's request and events from the trace. */
import type { Simulation } from '#cluster/simulation'
import type { Revision, WriteRequest } from './recording.ts'
import { getApiServer } from '#cluster/apiserver'

export interface Observer<T> {
  /** Call it after each batch of events. */
  update: () => void
  /** Returns what happened since the last call. */
  take: () => T[]
}

/** No request deletes an Event whose lease has expired. */
const LEASE_EXPIRY: WriteRequest = { client: 'etcd', verb: 'delete', resource: 'events' }

const listCaches = (cluster: Simulation) => Object.values(getApiServer(cluster).server.caches)

/** The cache of a custom resource has a name like `GROUP/VERSION/RESOURCE/…`. */
export const getCachedResource = (cacheName: string): string => cacheName.split('/')[2] ?? cacheName

export function getCurrentRevision(cluster: Simulation): number {
  return Math.max(0, ...listCaches(cluster).map(({ revision }) => revision))
}

/**
 * A request can make the API server write another resource: admission charges a quota, an eviction updates its budget,
 * and a deleted CRD takes its objects along.
 */
function findWriter(
  request: WriteRequest | undefined,
  { resource, type }: Pick<Revision, 'resource' | 'type'>,
): WriteRequest {
  if (!request) return LEASE_EXPIRY
  if (request.resource.split('/')[0] === resource) return request

  const client = 'kube-apiserver'
  if (type === 'MODIFIED') return { client, verb: 'update', resource: `${resource}/status` }
  return { client, verb: type === 'ADDED' ? 'create' : 'delete', resource }
}

export function observeRevisions(cluster: Simulation): Observer<Revision> {
  const transactions: WriteRequest[] = []
  const requests = new Map<number, WriteRequest>()
  const lastRevisions = new Map(listCaches(cluster).map(({ resource, revision }) => [resource, revision]))
  const events: Omit<Revision, 'request' | 'sent'>[] = []
  const sent = new Map<number, Revision['sent']>()
  let lastMessage = 0

  /** etcd answers transactions in order. One that changes nothing repeats the revision before it. */
  function readRequests(): void {
    const newest = cluster.trace.at(-1)?.id ?? 0
    const messages = newest > lastMessage ? cluster.trace.slice(lastMessage - newest) : []
    lastMessage = newest

    for (const { kind, to, summary } of messages) {
      if (kind === 'WatchEvent' && summary.name !== undefined) {
        const revision = Number(summary.resourceVersion)
        sent.set(revision, { ...sent.get(revision), [to]: String(summary.type) })
      }

      if (kind === 'Txn') transactions.push(summary as unknown as WriteRequest)
      if (kind !== 'TxnResponse') continue

      // A large cluster's trace has lost its first messages.
      const transaction = transactions.shift()
      if (!transaction) continue

      const { client, by, verb, resource } = transaction
      const revision = Number(summary.revision)
      if (summary.succeeded && !requests.has(revision)) requests.set(revision, { client, by, verb, resource })
    }
  }

  function readEvents(): void {
    for (const cache of listCaches(cluster)) {
      const last = lastRevisions.get(cache.resource) ?? 0
      if ((cache.events.at(-1)?.revision ?? 0) <= last) continue

      const resource = getCachedResource(cache.resource)
      for (const { revision, ...event } of cache.events.filter(({ revision }) => revision > last)) {
        events.push({ ...event, number: revision, time: cluster.now, resource })
        lastRevisions.set(cache.resource, revision)
      }
    }
  }

  function update(): void {
    readRequests()
    readEvents()
  }

  function take(): Revision[] {
    return events
      .splice(0)
      .sort((a, b) => a.number - b.number)
      .map(event => ({
        ...event,
        request: findWriter(requests.get(event.number), event),
        sent: sent.get(event.number) ?? {},
      }))
  }

  return { update, take }
}
