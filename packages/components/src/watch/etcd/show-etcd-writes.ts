import type {
  Phrase,
  TimelineCell,
  TimelineColumn,
  TimelineLane,
  TimelineRequest,
  WatchTimelineChart,
} from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { EtcdInput, EtcdWatcher } from './etcd-input.ts'
import type { EtcdDelivery, EtcdRecording, EtcdStep } from './recording-types.ts'
import { MAX_CACHED_LANES } from '../create-cache.ts'
import { describeAction, describeKey, formatKey } from './describe-action.ts'
import { describeKeyCache } from './describe-key-cache.ts'
import { explainDeliveries } from './explain-deliveries.ts'
import { createPhrase } from './phrases.ts'

/** In characters. A longer name leaves no space for a caption's last sentence. */
const SHORT_NAME_LENGTH = 32
const RE_SHELL_WORD = /^[\p{L}\d_./:-]+$/u

/** Groups one item per watcher by the watchers' names. */
function groupByLane<Item>(items: readonly Item[], watchers: readonly EtcdWatcher[]): Item[][] {
  const names = new Set(watchers.map(({ name }) => name))
  return Array.from(names, name => items.filter((_, index) => watchers[index]!.name === name))
}

function createLane(watchers: readonly EtcdWatcher[]): TimelineLane {
  const watches = watchers.map(({ key, isPrefix }) =>
    key ? { subject: createPhrase(isPrefix ? 'prefix' : 'key'), selector: key } : { subject: createPhrase('all-keys') },
  )
  return { name: watchers[0]!.name, watches }
}

function createCell(deliveries: readonly EtcdDelivery[], hasRevision: boolean): TimelineCell {
  const events = deliveries
    .flatMap((delivery, watch) =>
      delivery.events.map(({ type, revision, change }) => ({ type, revision, watch, detail: formatKey(change) })),
    )
    .sort((a, b) => a.revision - b.revision)
  const error = deliveries.find(delivery => delivery.error)?.error
  if (events.length > 0 || error) return { events, error }

  const matching = deliveries.filter(({ isMatch }) => isMatch)
  const relevant = matching.length > 0 ? matching : deliveries
  if (relevant.every(({ state }) => state === 'canceled')) return { events, missReason: 'canceled' }
  if (relevant.every(({ state }) => state !== 'open')) return { events, missReason: 'offline' }
  return { events, missReason: hasRevision && matching.length === 0 ? 'no-match' : undefined }
}

function listRequests({ action, deliveries }: EtcdStep, watchers: readonly EtcdWatcher[]): TimelineRequest[] {
  if (action.type === 'sleep' || action.type === 'expire') return []
  if (action.type !== 'watch')
    return [{ from: { name: 'etcdctl' }, verb: action.type === 'failure' ? action.verb : action.type }]

  const starts = watchers.map(({ name }, index) => ({ name, revision: deliveries[index]!.request?.startRevision }))
  const isShared = new Set(starts.flatMap(({ revision }) => revision ?? [])).size === 1

  return groupByLane(starts, watchers).flatMap((lane, from) => {
    const revisions = lane.flatMap(({ revision }) => revision ?? [])
    if (revisions.length === 0) return []

    const subject = isShared ? 'watch' : lane[0]!.name
    return { from, verb: createPhrase('watch-from', { subject, revision: Math.min(...revisions) }) }
  })
}

function createCells(step: EtcdStep, { watchers }: EtcdInput, { steps }: EtcdRecording): TimelineCell[] {
  const past = steps.slice(0, steps.indexOf(step) + 1)
  const lanes = groupByLane(
    watchers.map((_, watcher) => past.map(({ deliveries }) => deliveries[watcher]!)),
    watchers,
  )

  return lanes.map(histories => ({
    ...createCell(
      histories.map(history => history.at(-1)!),
      step.changes.length > 0,
    ),
    cache: lanes.length > MAX_CACHED_LANES ? undefined : describeKeyCache(histories),
  }))
}

function findCompaction({ revision }: EtcdStep, steps: readonly EtcdStep[]): number | undefined {
  const index = steps.findIndex(({ action }) => action.type === 'compact' && action.revision > revision)
  return index < 0 ? undefined : index
}

function createColumn(step: EtcdStep, input: EtcdInput, recording: EtcdRecording): TimelineColumn {
  const { type } = step.action
  const { steps, leaseNames } = recording
  const hasRevision = step.changes.length > 0
  const traffic = { requests: listRequests(step, input.watchers), cells: createCells(step, input, recording) }

  if (!hasRevision) {
    const kind = type === 'watch' ? 'resume' : type === 'failure' ? 'failure' : 'command'
    return { kind, revisions: [], changes: describeAction(step, leaseNames).card ?? [], ...traffic }
  }

  const endsLease = type === 'expire' || type === 'revoke'
  const changes = step.changes.map(change =>
    endsLease ? { subject: change.key, change: createPhrase('cards.lease-ended', { type }) } : describeKey(change),
  )
  return { kind: 'revision', revisions: [step.revision], changes, compactedBy: findCompaction(step, steps), ...traffic }
}

/** The commands that would open the step's watches. */
function formatWatchCommands({ deliveries }: EtcdStep, watchers: readonly EtcdWatcher[]): string {
  const commands = watchers.flatMap(({ key, isPrefix }, index) => {
    const { request } = deliveries[index]!
    const word = RE_SHELL_WORD.test(key) ? key : JSON.stringify(key)
    return request ? `etcdctl watch --rev=${request.startRevision} ${isPrefix ? '--prefix ' : ''}${word}` : []
  })
  return [...new Set(commands)].join(' & ')
}

function createCaption(step: EtcdStep, { watchers }: EtcdInput, { leaseNames }: EtcdRecording): Phrase {
  const { sentence } = describeAction(step, leaseNames)
  // Only a plain write's sentence is short enough for two more.
  const isPlain = ['put', 'del'].includes(step.action.type) && !step.changes[0]?.lease
  const sentences = [sentence ?? [], explainDeliveries(step, watchers)].flat()
  const hasLongName = sentences
    .flatMap(({ params }) => [params?.name, params?.comparison, params?.subject])
    .some(name => typeof name === 'string' && name.length > SHORT_NAME_LENGTH)
  const count = (isPlain ? 3 : 2) - Number(hasLongName)

  return sentences.slice(0, count).reduce((first, last) => createPhrase('sentences', { first, last }))
}

/** Shows one step for each column. */
export function showEtcdWrites(input: EtcdInput, recording: EtcdRecording, show: Show): void {
  const lanes = groupByLane(input.watchers, input.watchers).map(createLane)
  const columns = recording.steps.map(step => createColumn(step, input, recording))

  for (const [index, step] of recording.steps.entries()) {
    const command = step.command || formatWatchCommands(step, input.watchers)
    const current = { first: index, last: index }
    const chart: WatchTimelineChart = { type: 'watch-timeline', server: 'etcd', command, lanes, columns, current }

    const simplified = index === columns.length - 1 ? createPhrase('simplified') : undefined
    const content = { simplified, time: step.time, chart }
    show('delivered', { reasons: createCaption(step, input, recording) }, content)
  }
}
