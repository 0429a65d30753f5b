/** The timeline's words: on cards, lanes and events, and for screen readers. */
import type { TimelineEvent } from '#scenes/frames'
import type { CellLabelKind, LocalizedColumn, LocalizedLane, TimelineContext } from './layout-types.ts'
import type { TextBlock, TextLine } from './text-block.ts'
import { groupBy } from '../script/group-by.ts'
import { fitText } from './text-block.ts'

interface CellLabel {
  kind: CellLabelKind
  text: string
}

const BOLD = 700
/** One for each type of event. */
const MAX_EVENT_LABELS = 3
/** A card only counts further changes. */
const MAX_CHANGES = 8
/** `2 → 1` stays on one line. */
const RE_NUMBER_ARROW = /(?<=\d) → (?=\d)/g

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

export function formatVerbs({ requests }: LocalizedColumn): TextLine[] {
  return toBold(joinUnique(requests.map(({ verb }) => verb)))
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
function formatHeading({ translate }: TimelineContext, { kind, revisions }: LocalizedColumn): string {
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

function groupEvents(events: readonly TimelineEvent[]): TimelineEvent[][] {
  const runs = groupRuns(events, ({ type, isConverted = false }) => `${type} ${isConverted}`)
  return runs.length <= MAX_EVENT_LABELS ? runs : groupBy(events, ({ type }) => type)
}

/** An event has its revision only if it is replayed, because that is then on another column's card. */
export function listCellLabels({ translate }: TimelineContext, column: LocalizedColumn, lane: number): CellLabel[] {
  const { events, error, missReason } = column.cells[lane]!
  if (error) return [{ kind: 'error', text: error }]
  if (missReason && events.length === 0) {
    const key = missReason === 'canceled' ? 'scene.timeline.canceled' : `scene.chart.${missReason}`
    return [{ kind: 'note', text: translate({ key }) }]
  }

  return groupEvents(events).map(group => {
    const { type, revision } = group[0]!
    const single = column.kind === 'resume' ? `${type} ${revision}` : type

    return {
      kind: group.some(({ isConverted }) => isConverted) ? 'converted' : 'event',
      text: group.length > 1 ? `${type} ×${group.length}` : single,
    }
  })
}

export function formatCellLabel({ kind, text }: CellLabel): TextLine[] {
  return [[{ text, weight: kind === 'note' ? 500 : 650 }]]
}

/** Describes a column in the order in which it happens: requests, changes, events. Nothing is cut. */
export function describeColumn(context: TimelineContext, column: LocalizedColumn, isDelivered: boolean): string {
  const { lanes, server } = context.chart
  const serverName = server === 'api' ? 'kube-apiserver' : 'etcd'

  const requests = column.requests.map(({ from, verb }) => {
    const { name } = typeof from === 'number' ? lanes[from]! : from
    return `${name} ${verb} → ${serverName}.`
  })
  const changes = column.changes.map(({ subject, change }) => `${subject} ${change}`.trim())
  const card = column.kind === 'resume' ? [] : [`${[formatHeading(context, column), ...changes].join(', ')}.`]
  const cells = lanes.flatMap(({ name }, lane) =>
    listCellLabels(context, column, lane).map(({ kind, text }) =>
      kind === 'note' ? `${name} (${text}).` : `${text} → ${name}.`,
    ),
  )

  return [...requests, ...card, ...(isDelivered ? cells : [])].join(' ')
}
