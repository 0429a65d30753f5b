/** Chooses one layout for all steps of a timeline, and the steps to print. */
import type { Translate } from '#client/translate'
import type { LocalizedFrame } from '#scenes/shapes'
import type { LocalizedTimeline, TimelineContext } from './layout-types.ts'
import type { PlannedColumn } from './plan-columns.ts'
import type { TimelineRows, TimelineSizes } from './plan-rows.ts'
import { sum } from '#compiler/sum'
import { countCacheLines } from './cache-layout.ts'
import { fitCard, fitLaneName, toBold } from './labels.ts'
import { COLUMN_GAP, findCauses, getCacheIndent, listVisibleColumns, planColumns } from './plan-columns.ts'
import { planRows } from './plan-rows.ts'
import { measureLongestWord } from './text-block.ts'

export interface TimelinePlan {
  sizes: TimelineSizes
  rows: TimelineRows
  columns: PlannedColumn[]
  printed: LocalizedTimeline[]
}

const FONT_SIZES = [20, 18]
const LINE_COUNTS = [
  { cardLines: 3, writerLines: 1 },
  { cardLines: 3, writerLines: 2 },
  { cardLines: 4, writerLines: 1 },
  { cardLines: 4, writerLines: 2 },
  { cardLines: 5, writerLines: 1 },
  { cardLines: 5, writerLines: 2 },
  { cardLines: 7, writerLines: 1 },
]
/** In px. */
const MAX_HEADER_WIDTHS = [360, 250, 200, 150]
const HEADER_PADDING = 4

/** Each step is drawn by itself, and planning measures all of them. */
const plans = new WeakMap<readonly LocalizedFrame[], TimelinePlan>()

function listSizes({ lanes }: LocalizedTimeline): TimelineSizes[] {
  return FONT_SIZES.flatMap(fontSize => {
    const names = ['kube-apiserver', ...lanes.map(({ name }) => name)].flatMap(toBold)
    const minWidth = Math.min(measureLongestWord(names, fontSize), MAX_HEADER_WIDTHS[1]!)
    const widths = MAX_HEADER_WIDTHS.map(maxWidth => {
      const headers = lanes.map(lane => fitLaneName(lane, fontSize, Math.max(maxWidth, minWidth)))
      return Math.max(minWidth, ...headers.map(({ w }) => w)) + HEADER_PADDING
    })

    return LINE_COUNTS.flatMap(lineCounts =>
      [...new Set(widths)].map(headerWidth => ({ fontSize, headerWidth, ...lineCounts })),
    )
  })
}

/** A step is printed if it is the last, or the last to show a column that is on no page yet. The opening list gets no page of its own. */
function listPrinted(
  charts: readonly LocalizedTimeline[],
  columns: readonly PlannedColumn[],
  sizes: TimelineSizes,
): LocalizedTimeline[] {
  const visibleByStep = charts.map(chart => listVisibleColumns(columns, sizes, chart))
  const printed: LocalizedTimeline[] = []
  const printedColumns: PlannedColumn[] = []

  for (const [step, visible] of visibleByStep.slice(0, -1).entries()) {
    const elsewhere = new Set([...printedColumns, ...visibleByStep.slice(step + 1).flat()])
    if (visible.every(planned => planned.column.isOpening || elsewhere.has(planned))) continue

    printed.push(charts[step]!)
    printedColumns.push(...visible)
  }

  return [...printed, charts.at(-1)!]
}

/** What a plan gives up, the most important first. */
function listCosts(context: TimelineContext, { sizes, rows, columns, printed }: TimelinePlan): number[] {
  const { fontSize, cardLines } = sizes
  const cards = columns
    .filter(({ column }) => !column.isOpening)
    .map(({ column, width, cardMargin }) => fitCard(context, column, fontSize, width - cardMargin, cardLines))

  const mergedCount = context.chart.columns.length - columns.length
  const visible = listVisibleColumns(columns, sizes, context.chart)
  const hiddenCauses = findCauses(columns, context.chart).map(cause => Number(!visible.includes(cause)))
  const hidden = columns.filter(column => !visible.includes(column))
  const lineCount = cardLines + sizes.writerLines + sum(rows.lanes.map(({ text }) => text.lines.length))
  return [
    hiddenCauses[0] ?? 0,
    sum(cards.map(({ cutCount }) => cutCount)),
    Number(!rows.lanes.some(({ cache }) => cache)),
    mergedCount,
    rows.cutCount,
    sum(hiddenCauses),
    printed.length,
    hidden.filter(({ column }) => !column.isOpening).length,
    hidden.length,
    rows.nameForm,
    lineCount,
    -fontSize,
  ]
}

function compareCosts(first: readonly number[], second: readonly number[]): number {
  return first.map((cost, index) => cost - second[index]!).find(difference => difference !== 0) ?? 0
}

/** By lane. The other lines go back to the spacing. */
function countUsedCacheLines({ rows, columns }: TimelinePlan): number[] {
  return rows.lanes.map(({ cache: cacheRows }, lane) => {
    const counts = columns.map(({ column, width, cellIndent }) => {
      const { cache } = column.cells[lane]!
      const cacheWidth = width - COLUMN_GAP - getCacheIndent(rows, cellIndent, lane)
      return cache && cacheRows ? countCacheLines(cache, cacheRows, cacheWidth) : 0
    })
    return Math.max(...counts)
  })
}

function choosePlan(charts: readonly LocalizedTimeline[], translate: Translate): TimelinePlan {
  const context = { chart: charts.at(-1)!, translate, widthCache: new Map<string, number>() }

  const candidates = listSizes(context.chart).flatMap(sizes => {
    const rows = planRows(charts, sizes)
    if (!rows) return []

    const columns = planColumns({ ...context, rows }, charts, sizes)
    const plan = { sizes, rows, columns, printed: listPrinted(charts, columns, sizes) }
    return [{ plan, costs: listCosts(context, plan) }]
  })

  const { plan } = candidates.sort((a, b) => compareCosts(a.costs, b.costs))[0]!
  return { ...plan, rows: planRows(charts, plan.sizes, countUsedCacheLines(plan))! }
}

/** At least one of the frames must have a timeline. */
export function planTimeline(frames: readonly LocalizedFrame[], translate: Translate): TimelinePlan {
  const charts = frames.flatMap(({ chart }) => (chart?.type === 'watch-timeline' ? [chart] : []))
  if (!plans.has(frames)) plans.set(frames, choosePlan(charts, translate))

  return plans.get(frames)!
}
