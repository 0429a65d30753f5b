/** Works out what stays the same in all steps of a scene, so that nothing moves without a reason. */
import type { ChartCanvas } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { Jar, JarLayout } from '#scenes/jars'
import type { Box, LocalizedFrame } from '#scenes/shapes'
import type { CardContent } from './pod-card.ts'
import type { Table } from './rows.ts'
import type { TableLayout } from './table-layout.ts'
import { createBox } from '#scenes/charts'
import { layOutJars } from '#scenes/jars'
import { VIEW_SIZE } from '#scenes/size'
import { findGroupingRule } from '../script/scheduler-filters.ts'
import { isBrief } from '../script/scheduler-plugins.ts'
import { listDrawnNodes, listJars } from './list-jars.ts'
import { DOMAIN_TITLE_HEIGHT, measureNotes } from './notes.ts'
import { layOutCard, STRIP_HEIGHT } from './pod-card.ts'
import { createTable } from './rows.ts'
import { selectResources } from './select-resources.ts'
import { HEADINGS_WIDTH, layOutColumns, layOutRows, measureTable } from './table-layout.ts'
import { CANVAS_MARGIN } from './theme.ts'

type Areas = Record<'stages' | 'card' | 'jars' | 'notes', Box>

interface ScenePlan {
  steps: ReadonlyMap<SchedulingChart, { jars: Jar[]; card: CardContent; table?: Table }>
  areas: Areas
  jarLayout: JarLayout
  tableLayout: TableLayout
}

const STAGES = { width: 340, height: 40, arrowLength: 30 }
const GAP = 6
const PORTRAIT = {
  maxColumns: 3,
  arrowLength: 20,
  cardRows: 4,
  labelLines: 3,
  maxHeight: 500,
  /** Below it, a phone would scale the text under 11 px. */
  maxBottom: 698,
  rowHeight: 300,
  tableHeight: 340,
}

/** Where the jars would be tiny, they give up one detail after another. */
const SIMPLIFICATIONS: ((jar: Jar) => Jar)[] = [
  jar => ({ ...jar, lids: jar.lids?.slice(-1), pods: jar.pods.filter(({ state }) => state !== 'refused') }),
  jar => ({ ...jar, labels: [] }),
  jar => ({ ...jar, verdict: jar.verdict && { ...jar.verdict, texts: jar.verdict.texts.slice(-1) } }),
  jar => ({ ...jar, lids: jar.lids?.filter(({ isOpen }) => !isOpen) }),
]

/** A table says the same. */
const TABLE_SIMPLIFICATIONS: typeof SIMPLIFICATIONS = [
  ...SIMPLIFICATIONS,
  jar => ({ ...jar, verdict: undefined }),
  jar => ({ ...jar, lids: [] }),
]

/** A list of frames is localized for one drawing, so it has one language and one orientation. */
const plans = new WeakMap<readonly LocalizedFrame[], ScenePlan>()

export function planScene(canvas: ChartCanvas, frames: readonly LocalizedFrame[]): ScenePlan {
  const plan = plans.get(frames) ?? createPlan(canvas, listCharts(frames))
  plans.set(frames, plan)
  return plan
}

export function listCharts(frames: readonly LocalizedFrame[]): SchedulingChart[] {
  return frames.flatMap(({ chart }) => (chart?.type === 'scheduling' ? [chart] : []))
}

/** The notes are below the jars, or beside them above a table's headings. */
function layOutLandscape({ t, width }: ChartCanvas, charts: SchedulingChart[], card: Box, tableHeight: number): Areas {
  const stages = createBox(0, card.y + (STRIP_HEIGHT - STAGES.height) / 2, STAGES.width, STAGES.height)
  const top = card.y + card.h + GAP
  const height = VIEW_SIZE.height - top - tableHeight

  if (tableHeight > 0) {
    const jars = createBox(HEADINGS_WIDTH, top, width - HEADINGS_WIDTH, height)
    return { stages, card, jars, notes: createBox(0, top, HEADINGS_WIDTH - GAP, height) }
  }

  const notesHeight = Math.max(...charts.map(chart => measureNotes(t, chart, width)))
  const jars = createBox(0, top, width, height - notesHeight)
  return { stages, card, jars, notes: createBox(0, top + jars.h, width, notesHeight) }
}

function layOutPortrait({ t, width }: ChartCanvas, charts: SchedulingChart[], card: Box, hasTable: boolean): Areas {
  const rowCount = Math.ceil(listDrawnNodes(charts[0]!).length / PORTRAIT.maxColumns)
  const top = card.y + card.h + GAP
  const notesHeight = Math.max(...charts.map(chart => measureNotes(t, chart, width)))
  const available = Math.min(PORTRAIT.maxHeight, PORTRAIT.maxBottom - top - notesHeight)

  const height = Math.min(rowCount * PORTRAIT.rowHeight, hasTable ? PORTRAIT.tableHeight : available)
  const jars = createBox(0, top, width, height)
  const notes = createBox(0, top + height, width, notesHeight)

  return { stages: createBox(0, 0, width, STAGES.height), card, jars, notes }
}

/** Above a table, a share has the size of the other words. */
function shrinkFigure({ verdict, ...jar }: Jar): Jar {
  if (!verdict?.figure) return { ...jar, verdict }
  return { ...jar, verdict: { kind: verdict.kind, texts: verdict.texts.map(text => `${verdict.figure} ${text}`) } }
}

function fitJars(
  { isPortrait }: ChartCanvas,
  chart: SchedulingChart,
  fullSteps: Jar[][],
  area: Box,
): { steps: Jar[][]; layout: JarLayout } {
  const options = {
    maxColumns: isPortrait ? PORTRAIT.maxColumns : undefined,
    maxLabelLines: isPortrait ? PORTRAIT.labelLines : undefined,
    rowMargin: findGroupingRule(chart) < 0 ? 0 : DOMAIN_TITLE_HEIGHT,
  }
  let steps = isBrief(chart) ? fullSteps : fullSteps.map(jars => jars.map(shrinkFigure))
  let layout = layOutJars(steps, area, options)

  for (const simplify of isBrief(chart) ? SIMPLIFICATIONS : TABLE_SIMPLIFICATIONS) {
    if (!layout.isCrowded) break

    steps = steps.map(jars => jars.map(simplify))
    layout = layOutJars(steps, area, options)
  }

  return { steps, layout }
}

function createPlan(canvas: ChartCanvas, charts: SchedulingChart[]): ScenePlan {
  const { t, width, isPortrait } = canvas
  const first = charts[0]!
  const tables = isBrief(first) ? undefined : charts.map(chart => createTable(canvas, chart))

  const cardLeft = isPortrait ? CANVAS_MARGIN : STAGES.width + STAGES.arrowLength
  const cardTop = isPortrait ? STAGES.height + PORTRAIT.arrowLength : CANVAS_MARGIN
  const landscapeRows = tables ? 1 : 2
  const size = { width: width - CANVAS_MARGIN - cardLeft, maxRows: isPortrait ? PORTRAIT.cardRows : landscapeRows }
  const cards = charts.map(chart => layOutCard(t, chart, charts, size))
  const card = createBox(cardLeft, cardTop, size.width, Math.max(...cards.map(({ height }) => height)))

  const areas = isPortrait
    ? layOutPortrait(canvas, charts, card, tables !== undefined)
    : layOutLandscape(canvas, charts, card, tables ? measureTable(tables) : 0)

  const scene = { charts, resources: selectResources(charts) }
  const allJars = charts.map(chart => listJars(t, chart, scene))
  const { steps, layout } = fitJars(canvas, first, allJars, areas.jars)

  const nodes = listDrawnNodes(first)
  const tableLayout = isPortrait
    ? layOutRows(nodes, width, areas.notes.y + areas.notes.h + GAP)
    : layOutColumns(nodes, areas.jars)
  const getStep = (index: number) => ({ jars: steps[index]!, card: cards[index]!, table: tables?.[index] })

  return {
    steps: new Map(charts.map((chart, index) => [chart, getStep(index)])),
    areas,
    jarLayout: layout,
    tableLayout,
  }
}
