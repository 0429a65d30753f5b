/** What each client receives of some revisions, or why it receives nothing. */
import type { Revision } from '#live/records'
import type { Watcher, WatchInput } from '../input/watch-input.ts'
import type { RecordedWatcher, RecordedWrite } from './recorded-write.ts'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { groupBy } from './group-by.ts'

/** What the steps of one command share. */
export interface CommandContext {
  input: WatchInput
  write: RecordedWrite
}

interface DeliveredEvent {
  type: string
  /** A selector has changed its type. */
  isConverted: boolean
}

export interface Delivery {
  events: readonly DeliveredEvent[]
  /** Why there are none, unless the client doesn't watch that resource. */
  missReason?: 'no-match' | 'other-namespace' | 'offline'
}

export type ClientWatch = Watcher & RecordedWatcher

/** Watchers with the same name are one client. */
export function listClients({ input, write }: CommandContext): { name: string; watches: ClientWatch[] }[] {
  const all = input.watchers.map((watcher, index) => ({ ...watcher, ...write.watchers[index]! }))
  return groupBy(all, ({ name }) => name).map(watches => ({ name: watches[0]!.name, watches }))
}

/** Without those that arrive only after a resume. */
function listEvents(watches: readonly RecordedWatcher[], revisions: readonly Revision[]): DeliveredEvent[] {
  return revisions.flatMap(revision =>
    watches.flatMap(({ events, offlineSince = Infinity }) => {
      const type = events.get(revision.number)
      return type && revision.number <= offlineSince ? [{ type, isConverted: type !== revision.type }] : []
    }),
  )
}

function getMissReason(watches: readonly ClientWatch[], revisions: readonly Revision[]): Delivery['missReason'] {
  if (watches[0]!.offlineSince !== undefined) return 'offline'

  const inScope = watches.flatMap(({ kind, namespace }) =>
    revisions
      .filter(({ object }) => object.kind === kind)
      .map(({ object }) => [ALL_NAMESPACES, object.metadata.namespace ?? namespace].includes(namespace)),
  )
  if (inScope.length === 0) return undefined
  return inScope.includes(true) ? 'no-match' : 'other-namespace'
}

/** In the order of the clients. */
export function listDeliveries(context: CommandContext, revisions: readonly Revision[]): Delivery[] {
  return listClients(context).map(({ watches }) => {
    const events = listEvents(watches, revisions)
    return { events, missReason: events.length > 0 ? undefined : getMissReason(watches, revisions) }
  })
}
