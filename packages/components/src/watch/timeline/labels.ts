/** The timeline's words: on cards, lanes and events, and for screen readers. */
import type { Localized } from '#scenes/draw'
import type { TimelineCache, TimelineEvent } from '#scenes/frames'
import type {
  CellLabelKind,
  LocalizedColumn,
  LocalizedLane,
  LocalizedTimeline,
  TimelineContext,
} from './layout-types.ts'
import type { TextBlock, TextLine } from './text-block.ts'
import { sum } from '#compiler/sum'
import { groupBy } from '../script/group-by.ts'
import { fitText } from './text-block.ts'

interface CellLabel {
  kind: CellLabelKind
  text: string
  /** A second line. */
  detail?: string
}

type LocalizedEvent = Localized<TimelineEvent>

const BOLD = 700
/** One for each type of event. */
const MAX_EVENT_LABELS = 3
/** In px: the labels of a replay fit side by side beside the widest header, in the largest font. */
const REPLAY = { maxWidth: 440, fontSize: 20 }
/** A card only counts further changes. */
const MAX_CHANGES = 8
/** `2 → 1` stays on one line. */
const RE_NUMBER_ARROW = /(?<=\d) → (?=\d)/g
/** So does `rev 2`. */
const RE_REVISION_SPACE = / (?=\d+$)/

export function toBold(text: string): TextLine[] {
  return [[{ text, weight: BOLD }]]
}

function joinUnique(texts: readonly string[]): string {
  return [...new Set(texts)].filter(Boolean).join(', ')
}

export function formatCommand(command: string): TextLine[] {
  return [[{ text: command && `$ ${command}`, mono: true, weight: 600 }]]
}

export function formatEtcdName({ translate }: TimelineContext): TextLine[] {
  return [...toBold('etcd'), [{ text: translate({ key: 'scene.chart.revisions' }) }]]
}

export function formatVerbs({ requests, serverChange = '' }: LocalizedColumn): TextLine[] {
  return toBold(joinUnique([...requests.map(({ verb }) => verb.replace(RE_REVISION_SPACE, '\u00A0')), serverChange]))
}

/** A controller with a lane needs no full name, unless another controller writes too. */
function getRequesterName(
  { chart, translate }: TimelineContext,
  { from }: LocalizedColumn['requests'][number],
): string {
  if (typeof from !== 'number') return from.name

  const isController = (sender: typeof from | { program?: string }) =>
    (typeof sender === 'number' ? chart.lanes[sender]! : sender).program === 'kube-controller-manager'
  const isOnlyController =
    isController(from) &&
    chart.columns.every(({ requests }) => requests.every(other => other.from === from || !isController(other.from)))

  return isOnlyController ? translate({ key: 'scene.timeline.controller' }) : chart.lanes[from]!.name
}

/** For the API server's row: who asks, and below that for what. */
export function formatRequests(context: TimelineContext, column: LocalizedColumn): TextLine[] {
  const { kind, requests } = column
  if (requests.length === 0) return formatVerbs(column)

  const names =
    kind !== 'revision' && requests.length > 1
      ? context.translate({ key: 'scene.watch.watchers', params: { count: requests.length } })
      : joinUnique(requests.map(request => getRequesterName(context, request)))
  return [...toBold(names), [{ text: joinUnique(requests.map(({ verb }) => verb)) }]]
}

export function formatCacheStatus(
  { translate }: TimelineContext,
  { isStale, replicas, revision }: TimelineCache,
): string {
  if (isStale) return translate({ key: 'scene.timeline.stale' })
  if (replicas) return translate({ key: 'scene.timeline.replicas', params: replicas })

  return revision === undefined
    ? ''
    : translate({ key: 'scene.timeline.at-revision', params: { number: String(revision) } })
}

export function isCompacted({ current }: LocalizedTimeline, { compactedBy = Infinity }: LocalizedColumn): boolean {
  return compactedBy <= current.last
}

export function formatWriters({ requests }: LocalizedColumn): TextLine[] {
  return toBold(joinUnique(requests.map(({ from }) => (typeof from === 'number' ? '' : from.name))))
}

/** A lane's name and watches, from the clearest form to the shortest. */
export function listLaneNames({ name, watches }: LocalizedLane): TextLine[][] {
  const format = (prefix: string, mono: boolean): TextLine[] => [
    ...toBold(name),
    ...watches.map(({ subject, selector = '' }, watch) => [
      { text: prefix + subject },
      { text: selector, mono, watch },
    ]),
  ]
  const [title, first = [], ...others] = format('', false)

  return [
    format('watch ', true),
    format('', true),
    format('', false),
    [[...title!, { text: '·' }, ...first], ...others],
  ]
}

export function fitLaneName(lane: LocalizedLane, size: number, width?: number, maxLines?: number): TextBlock {
  const blocks = listLaneNames(lane).map(paragraphs => fitText(paragraphs, size, width, maxLines))
  return blocks.find(({ cutCount }) => cutCount === 0) ?? blocks.at(-1)!
}

/** A range would claim the revisions in between, so only consecutive ones get a dash. */
function formatHeading({ translate }: TimelineContext, column: LocalizedColumn): string {
  const { kind, revisions } = column
  if (kind === 'list') return translate({ key: `scene.timeline.${column.isOpening ? 'before' : 'now'}` })

  const first = revisions[0]
  if (first === undefined) return (kind === 'failure' ? '× ' : '') + translate({ key: 'scene.timeline.no-revision' })

  const last = revisions.at(-1)!
  const separator = revisions.length === 2 ? ', ' : '…'
  const numbers = [...new Set([first, last])].join(last - first < revisions.length ? '–' : separator)
  return translate({ key: 'scene.timeline.revision', params: { numbers } })
}

/** Objects with the same change share it. */
function formatChanges(changes: LocalizedColumn['changes']): TextLine[] {
  return groupRuns(changes, ({ change }) => change).map(group => [
    { text: joinUnique(group.map(({ subject }) => subject)) },
    { text: group[0]!.change.replace(RE_NUMBER_ARROW, '\u00A0→\u00A0'), weight: BOLD },
  ])
}

/** Groups neighbours with the same key, which keeps their order. */
function groupRuns<Item>(items: readonly Item[], getKey: (item: Item) => string): Item[][] {
  const runs: Item[][] = []

  for (const item of items) {
    const run = runs.at(-1)
    if (run && getKey(run[0]!) === getKey(item)) run.push(item)
    else runs.push([item])
  }

  return runs
}

/** Lists the first `count` changes. They run on in one paragraph if they can't have a line each. */
export function formatCard(
  context: TimelineContext,
  column: LocalizedColumn,
  maxLines = Infinity,
  count = MAX_CHANGES,
): TextLine[] {
  // Without the API server's band, the card says what a watcher asks for.
  if (column.kind === 'resume') return context.chart.server === 'etcd' ? formatVerbs(column) : []
  if (column.changes.length === 0 && column.serverChange) return []

  const heading = [{ text: formatHeading(context, column).replaceAll(' ', '\u00A0'), weight: BOLD, isHeading: true }]
  const changes = formatChanges(column.changes.slice(0, count))
  const hiddenCount = column.changes.length - count
  if (hiddenCount > 0)
    changes.push([{ text: context.translate({ key: 'scene.timeline.more', params: { count: hiddenCount } }) }])

  if (changes.length === 1) return [heading, ...changes[0]!.map(span => [span])]
  if (changes.length < maxLines) return [heading, ...changes]
  return [heading, changes.flatMap((change, index) => (index > 0 ? [{ text: '·' }, ...change] : change))]
}

/** Counts the changes that don't fit, rather than cutting each of them. */
export function fitCard(
  context: TimelineContext,
  column: LocalizedColumn,
  size: number,
  width: number,
  maxLines: number,
): TextBlock {
  const fit = (count: number) => fitText(formatCard(context, column, maxLines, count), size, width, maxLines)

  let count = Math.min(column.changes.length, MAX_CHANGES)
  const full = fit(count)
  let card = full
  while (card.cutCount > 0 && count > 1) card = fit(--count)

  return { ...card, cutCount: full.cutCount }
}

function groupEvents(events: readonly LocalizedEvent[]): LocalizedEvent[][] {
  const runs = groupRuns(events, ({ type, isConverted = false }) => `${type} ${isConverted}`)
  if (runs.length <= MAX_EVENT_LABELS) return runs

  // Otherwise an object would seem to be modified before it is added.
  const isModification = ([first]: readonly LocalizedEvent[]) => Number(first!.type === 'MODIFIED')
  return groupBy(events, ({ type }) => type).sort((a, b) => isModification(a) - isModification(b))
}

function getEventKind(events: readonly LocalizedEvent[]): CellLabelKind {
  return events.some(({ isConverted }) => isConverted) ? 'converted' : 'event'
}

/** Each event has its revision and its object, because those are on another column's card. Too many are grouped. */
function listReplayLabels(
  context: TimelineContext,
  column: LocalizedColumn,
  events: readonly LocalizedEvent[],
): CellLabel[] {
  function createLabel(group: readonly LocalizedEvent[]): CellLabel {
    const { type, revision, detail } = group[0]!
    const kind = getEventKind(group)
    if (group.length === 1) return { kind, text: `${type} ${revision}`, detail }

    const revisions = group.map(event => event.revision)
    return { kind, text: `${type} ×${group.length}`, detail: formatHeading(context, { ...column, revisions }) }
  }

  const single = events.map(event => createLabel([event]))
  const grouped = groupEvents(events).map(createLabel)
  const omitDetails = (labels: readonly CellLabel[]) => labels.map(({ kind, text }) => ({ kind, text }))
  const fits = (labels: readonly CellLabel[]) =>
    sum(labels.map(label => fitText(formatCellLabel(label), REPLAY.fontSize).w)) <= REPLAY.maxWidth

  return [single, omitDetails(single), grouped].find(fits) ?? omitDetails(grouped)
}

export function listCellLabels(context: TimelineContext, column: LocalizedColumn, lane: number): CellLabel[] {
  const { translate } = context
  const { events, error, missReason, listSize } = column.cells[lane]!
  if (error) return [{ kind: 'error', text: error }]
  if (listSize !== undefined && events.length === 0)
    return [{ kind: 'list', text: translate({ key: 'scene.timeline.list', params: { count: listSize } }) }]

  if (missReason && events.length === 0) {
    const key = missReason === 'canceled' ? 'scene.timeline.canceled' : `scene.chart.${missReason}`
    return [{ kind: 'note', text: translate({ key }) }]
  }

  if (column.kind === 'resume') return listReplayLabels(context, column, events)

  return groupEvents(events).map(group => ({
    kind: getEventKind(group),
    text: group[0]!.type + (group.length > 1 ? ` ×${group.length}` : ''),
  }))
}

export function formatCellLabel({ kind, text, detail }: CellLabel): TextLine[] {
  const title = [{ text, weight: kind === 'note' ? 500 : 650 }]
  return detail ? [title, [{ text: detail }]] : [title]
}

function describeCache(context: TimelineContext, name: string, cache: TimelineCache): string {
  const { translate } = context
  const items = cache.items.map(({ name, appearance, isUncounted }) => {
    const state = appearance && translate({ key: 'scene.timeline.pod-state', params: { appearance } })
    return [name, state, isUncounted && translate({ key: 'scene.timeline.not-counted' })].filter(Boolean).join(' ')
  })
  if (cache.size > items.length) items.push(`+${cache.size - items.length}`)

  const content = items.join(', ') || translate({ key: 'scene.timeline.empty' })
  const status = formatCacheStatus(context, cache)
  return translate({
    key: 'scene.timeline.cache-of',
    params: { name, content: status ? `${content} (${status})` : content },
  })
}

/**
 * Describes a column in the order in which it happens: requests, changes, events. Nothing is cut, but a cache is left
 * out if it is the same in the `previous` column.
 */
export function describeColumn(
  context: TimelineContext,
  column: LocalizedColumn,
  isDelivered: boolean,
  previous?: LocalizedColumn,
): string {
  const { lanes, server } = context.chart
  const serverName = server === 'api' ? 'kube-apiserver' : 'etcd'

  const requests = column.requests.map(({ from, verb }) => {
    const { name } = typeof from === 'number' ? lanes[from]! : from
    return `${name} ${verb} → ${serverName}.`
  })
  const changes = column.changes.map(({ subject, change }) => `${subject} ${change}`.trim())
  if (isCompacted(context.chart, column)) changes.push(context.translate({ key: 'scene.timeline.compacted' }))

  const card =
    formatCard(context, column).length > 0 && column.kind !== 'resume'
      ? [`${[formatHeading(context, column), ...changes].join(', ')}.`]
      : []
  const serverChange = column.serverChange ? [`${serverName} ${column.serverChange}.`] : []
  const cells = lanes.flatMap(({ name }, lane) => {
    const [cache, previousCache] = [column, previous]
      .map(item => item?.cells[lane]!.cache)
      .map(item => item && describeCache(context, name, item))
    const labels = listCellLabels(context, column, lane).map(({ kind, text, detail }) =>
      kind === 'note' ? `${name} (${text}).` : `${detail ? `${text} (${detail})` : text} → ${name}.`,
    )
    return cache && cache !== previousCache ? [...labels, cache] : labels
  })

  return [...requests, ...serverChange, ...card, ...(isDelivered ? cells : [])].join(' ')
}
