import type { EtcdServer, KeyValue } from '#cluster/etcd'
import type { EtcdWatcher } from './etcd-input.ts'
import type { EtcdDelivery } from './recording-types.ts'
import {
  closeStream,
  createEtcdError,
  drainWatchResponses,
  isKeyInRange,
  openStream,
  serveWatchCreate,
} from '#cluster/etcd'
import { createKeyRange, decodeKeyValue } from './byte-strings.ts'

export interface EtcdWatchClient {
  /** Opens the watch unless it is offline during this write. Returns whether it asked for a revision. */
  connect: (write: number) => boolean
  /** Closes the watch if it is offline during this write. */
  disconnect: (write: number) => void
  /** Takes what etcd has sent since the last call. */
  receive: (changes: readonly KeyValue[]) => EtcdDelivery
}

/** Like etcd's own client, it resumes after its last event, and gives up if that revision is compacted. */
export function createEtcdWatchClient(server: EtcdServer, watcher: EtcdWatcher, stream: string): EtcdWatchClient {
  const range = createKeyRange(watcher.key, watcher.isPrefix)
  let startRevision = watcher.fromRevision ?? server.store.revision + 1
  let state: EtcdDelivery['state'] = 'offline'
  let request: EtcdDelivery['request']

  function connect(write: number): boolean {
    if (state !== 'offline' || watcher.offline.includes(write)) return false

    openStream(server, stream)
    serveWatchCreate(server, stream, { ...range, startRevision })
    state = 'open'

    const isResume = startRevision !== watcher.fromRevision
    request = write > 1 || !isResume ? { startRevision, isResume } : undefined
    return request !== undefined
  }

  function disconnect(write: number): void {
    if (state !== 'open' || !watcher.offline.includes(write)) return

    closeStream(server, stream)
    state = 'offline'
  }

  function receive(changes: readonly KeyValue[]): EtcdDelivery {
    const responses = state === 'open' ? drainWatchResponses(server, stream) : []
    const events = responses
      .flatMap(({ events }) => events)
      .map(({ type, kv }) => ({ type, revision: kv.modRevision, change: decodeKeyValue(kv) }))
    if (events.length > 0) startRevision = events.at(-1)!.revision + 1

    const error = responses.some(({ canceled }) => canceled) ? createEtcdError('compacted').message : undefined
    if (error) state = 'canceled'

    const delivery = { state, events, isMatch: changes.some(({ key }) => isKeyInRange(range, key)), request, error }
    request = undefined
    return delivery
  }

  return { connect, disconnect, receive }
}
