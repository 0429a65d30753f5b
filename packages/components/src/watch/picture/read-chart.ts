/** What the watch chart draws in one step. The talk's frames and a command's frames name the same things differently. */
import type { Localized } from '#scenes/draw'
import type { CommandWatchChart, EventCount, PodEvent, StepEvents, WatchChart, Writer } from '#scenes/frames'
import type { LocalizedFrame } from '#scenes/shapes'

type CommandChart = Localized<CommandWatchChart>

export type CloseUp = NonNullable<Localized<WatchChart>['closeUp']>

/** The events on a token. */
export interface Events {
  /** One or two. */
  counts: readonly EventCount[]
  /** The step's last revision. */
  id: number
  /** Set for a single event. */
  revision?: number
  /** Names for their object, best first. The last is shortened if none fits. */
  labels: readonly string[]
  /** How many more events the step has. */
  otherCount: number
  /** The letter of the talk's pod, which is drawn instead of the labels. */
  pod?: string
}

/** A card in etcd. One without labels stands for other revisions. */
export interface StoredRevision {
  id: number
  /** `74`, `74–79`. */
  number: string
  labels?: readonly string[]
  note?: string
  operation?: string
  /** The letter of the talk's pod, which is drawn instead of the labels. */
  pod?: string
}

export interface Client {
  name: string
  /** It gives the colour and the symbol. */
  program: Writer
  /** It is that program itself, rather than a name that the author chose. */
  isComponent?: boolean
}

export interface Watcher extends Client {
  /** In the frame's messages. */
  id: string
  /** In the IDs of its parts. */
  partId: string
  selector?: string
  /** A kubelet's node. Its stream has a gate, which only that node's pods open. */
  node?: string
  events?: Events
  /** Its selector gave the events another type than they have in the cache. */
  isConverted?: boolean
  missReason?: string
  /** The label of the request that it sends in this step. */
  request?: string
}

export interface WatchStep extends Pick<CommandChart, 'etcdKey' | 'etcdWatches' | 'noRevision'> {
  command?: string
  /** A client that writes in this step and isn't among the watchers. */
  writer?: Client & { request: string }
  stored: readonly StoredRevision[]
  /** `idle` if the step's write hasn't reached the watch cache. */
  cacheState: 'empty' | 'idle' | 'current'
  closeUp?: CloseUp
  watchers: readonly Watcher[]
  fanOut?: WatchChart['fanOut']
}

const RE_KIND = /^[a-z]+[/ ]/

const countEvents = (counts: readonly EventCount[]) => counts.reduce((total, { count }) => total + count, 0)

/** The watch cache has DELETED for etcd's DELETE, and ADDED or MODIFIED for its PUT. */
function getOperation(type: string): string {
  return type === 'DELETED' ? 'DELETE' : 'PUT'
}

function getCacheState({ cache, revisions }: Localized<WatchChart>): WatchStep['cacheState'] {
  if (cache.length === 0) return 'empty'
  return cache.at(-1)!.revision === revisions.at(-1)?.number ? 'current' : 'idle'
}

function readPodChart(chart: Localized<WatchChart>, { messages = [] }: LocalizedFrame): WatchStep {
  const { pod, revisions, cache, watchers, etcdKey, fanOut, closeUp } = chart
  const labels = [`pod/${pod}`]
  const readEvent = ({ type, revision }: PodEvent): Events => {
    return { counts: [{ type, count: 1 }], id: revision, revision, labels, otherCount: 0, pod }
  }

  return {
    etcdKey,
    fanOut,
    closeUp,
    stored: revisions.map(({ number, node }, index) => {
      const placeholder = { id: number, number: String(number) }
      return node && index === revisions.length - 1 ? { ...placeholder, labels, note: node, pod } : placeholder
    }),
    cacheState: getCacheState(chart),
    watchers: watchers.map(({ id, program, selector, event }) => ({
      id,
      partId: id,
      name: program === 'kubelet' ? `${program} ${id}` : program,
      program,
      isComponent: true,
      selector: program === 'kubelet' && event ? selector : undefined,
      node: program === 'kubelet' ? id : undefined,
      events: event && readEvent(event),
      isConverted: event && event.type !== cache.at(-1)?.type,
      request: messages.find(({ from }) => from === id)?.word,
    })),
  }
}

/** A token has two lines, so MODIFIED gives way if there are three types. */
function readEvents(events: Localized<StepEvents>): Events {
  const { counts: allCounts, firstRevision, lastRevision, label, shortLabel } = events.main ?? events
  const counts = allCounts.filter(({ type }) => allCounts.length < 3 || type !== 'MODIFIED')

  return {
    counts,
    id: events.lastRevision,
    revision: firstRevision === lastRevision ? lastRevision : undefined,
    labels: [label, shortLabel, shortLabel.replace(RE_KIND, ''), label.replace(RE_KIND, '')],
    otherCount: countEvents(events.counts) - countEvents(counts),
  }
}

/** The latest step also has a placeholder for its revisions before and after the main ones. */
function readStored(group: CommandChart['history'][number]): StoredRevision[] {
  const { firstRevision, lastRevision, counts } = group.main ?? group
  const isSingle = firstRevision === lastRevision
  const card = {
    id: lastRevision,
    number: isSingle ? String(lastRevision) : `${firstRevision}–${lastRevision}`,
    labels: readEvents(group).labels,
    note: group.note,
    operation: isSingle ? getOperation(counts[0]!.type) : undefined,
  }

  const listOthers = (id: number) =>
    group.isNew && (id < firstRevision || id > lastRevision) ? [{ id, number: String(id) }] : []
  return [...listOthers(group.firstRevision), card, ...listOthers(group.lastRevision)]
}

function readCommandChart(chart: CommandChart, { messages = [] }: LocalizedFrame): WatchStep {
  const { command, request, history, watchers, etcdKey, etcdWatches, noRevision } = chart
  const isRequested = messages.some(({ to }) => to === 'api')
  const senders = isRequested ? request.senders : []
  const writer = senders.find(({ watcher }) => !watcher)

  return {
    command,
    etcdKey,
    etcdWatches,
    noRevision,
    writer: writer && { name: writer.name, program: writer.program, request: request.text },
    stored: history.flatMap(readStored),
    cacheState: noRevision || history.length === 0 ? 'idle' : 'current',
    watchers: watchers.map(watcher => ({
      ...watcher,
      id: `watcher/${watcher.name}`,
      partId: watcher.name,
      program: watcher.program ?? 'kubectl',
      isComponent: watcher.program !== undefined,
      selector: watcher.selectors.join(', '),
      events: watcher.events && readEvents(watcher.events),
      isConverted: watcher.events?.isConverted,
      request: senders.some(sender => sender.watcher === watcher.name) ? request.text : undefined,
    })),
  }
}

export function readWatchStep(frame: LocalizedFrame): WatchStep | undefined {
  if (frame.chart?.type === 'watch') return readPodChart(frame.chart, frame)
  return frame.chart?.type === 'command-watch' ? readCommandChart(frame.chart, frame) : undefined
}
