/** The steps of a custom watch: etcd stores a write, then the watchers get their events. */
import type { CommandWatchChart, CommandWatcher, ObjectEvent } from '../../src/kubernetes/scenes/chart-types.ts'
import type { Message } from '../../src/kubernetes/scenes/frame.ts'
import type { Show } from '../../src/kubernetes/scenes/scene.ts'
import type { RecordedWrite } from './record-writes.ts'
import type { WatchInput } from './watch-input.ts'
import { explainDelivery, explainWrite } from './watch-captions.ts'

/** How many revisions the chart shows, unless the caption and the watchers refer to more. */
const VISIBLE_REVISIONS = 4

/** The watch cache has DELETED for etcd's DELETE, and ADDED or MODIFIED for its PUT. */
const getOperation = ({ type }: ObjectEvent) => (type === 'DELETED' ? 'DELETE' : 'PUT')

/** Picks the first event or, if the command deletes that object, its last. */
function pickEvent(events: readonly ObjectEvent[], { changes }: RecordedWrite): ObjectEvent | undefined {
  const [first] = events
  const isDeletion = ({ type, name }: ObjectEvent) => type === 'DELETED' && name === first?.name

  // A watcher also gets DELETED for an object that only stops matching its selector.
  return changes.some(isDeletion) ? (events.find(isDeletion) ?? first) : first
}

/** Picks the revisions that the captions and the watchers refer to, then one per object while there is room. */
function pickChanges(write: RecordedWrite): ObjectEvent[] {
  const { changes, received } = write
  const picked = new Set([changes, ...received].flatMap(events => pickEvent(events, write)?.revision ?? []))

  for (const { name } of changes) {
    if (picked.size >= VISIBLE_REVISIONS) break
    const ownChanges = changes.filter(change => change.name === name)
    picked.add(pickEvent(ownChanges, write)!.revision)
  }

  return changes.filter(({ revision }) => picked.has(revision))
}

function listWatchers({ resource, watchers }: WatchInput): CommandWatcher[] {
  return watchers.map(({ name, labelSelector, fieldSelector }) => {
    const selectors = [labelSelector, fieldSelector].filter(Boolean)
    return { name, selectors: selectors.length > 0 ? selectors : [{ key: 'all', params: { resource } }] }
  })
}

function listWriteMessages({ command }: RecordedWrite, change: ObjectEvent): Message[] {
  const { revision } = change
  return [
    { id: `request-${revision}`, kind: 'writes', from: 'kubectl', to: 'api', word: `(${command})` },
    { id: `store-${revision}`, kind: 'writes', from: 'api', to: 'etcd' },
    { id: `cache-${revision}`, kind: 'delivers', from: 'etcd', to: 'api', word: `${getOperation(change)} ${revision}` },
  ]
}

function listEventMessages(watchers: readonly CommandWatcher[]): Message[] {
  return watchers.flatMap(({ name, event }, index): Message[] => {
    if (!event) return []
    const id = `event-${event.revision}-${index}`
    return [{ id, kind: 'delivers', from: 'api', to: `watcher/${name}`, word: `${event.type} ${event.name}`, turn: 1 }]
  })
}

/** Appends a write's revisions to those of the previous chart, and drops the oldest. */
function appendRevisions(previous: readonly ObjectEvent[], write: RecordedWrite): CommandWatchChart['revisions'] {
  const added = pickChanges(write)
  const visible = [...previous, ...added].slice(-Math.max(VISIBLE_REVISIONS, added.length))

  return visible.map(event => ({ ...event, operation: getOperation(event), isNew: added.includes(event) }))
}

function showStorage(chart: CommandWatchChart, write: RecordedWrite, show: Show): void {
  const change = pickEvent(write.changes, write)!
  show('stored', explainWrite(write, change), { time: write.time, chart, messages: listWriteMessages(write, change) })
}

function showDelivery(chart: CommandWatchChart, write: RecordedWrite, show: Show, isLastStep: boolean): void {
  const watchers = write.received.map((events, index) => ({
    ...chart.watchers[index]!,
    event: pickEvent(events, write),
    eventCount: events.length,
  }))

  const simplified = isLastStep ? { key: 'one-event' } : undefined
  const content = { simplified, time: write.time, chart: { ...chart, watchers }, messages: listEventMessages(watchers) }
  show('delivered', { reasons: explainDelivery(write, watchers) }, content)
}

export function showWrites(input: WatchInput, recording: readonly RecordedWrite[], show: Show): void {
  const watchers = listWatchers(input)
  let revisions: CommandWatchChart['revisions'] = []

  for (const write of recording) {
    revisions = appendRevisions(revisions, write)
    const chart: CommandWatchChart = { type: 'command-watch', command: write.command, revisions, watchers }

    showStorage(chart, write, show)
    showDelivery(chart, write, show, write === recording.at(-1))
  }
}
