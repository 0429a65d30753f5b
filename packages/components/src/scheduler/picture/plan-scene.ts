/** Works out what stays the same in all steps of a scene, so that nothing moves without a reason. */
import type { ChartCanvas } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { LocalizedFrame } from '#scenes/shapes'
import type { JarScale } from './jar-contents.ts'
import type { Layout } from './layout.ts'
import type { CardContent } from './pod-card.ts'
import type { Table } from './rows.ts'
import { HEADER_SPACE } from './header.ts'
import { fitJarScale } from './jars.ts'
import { layOutChart } from './layout.ts'
import { fitFields, getCardHeight, measureCard, measureTitle } from './pod-card.ts'
import { listPodFields } from './pod-fields.ts'
import { createTable } from './rows.ts'
import { CANVAS_MARGIN } from './theme.ts'

interface ScenePlan {
  tables: ReadonlyMap<SchedulingChart, Table>
  layout: Layout
  cards: ReadonlyMap<SchedulingChart, CardContent>
  scale: JarScale
}

const MAX_PORTRAIT_CARD_HEIGHT = 160

/** A list of frames is localized for one drawing, so it has one language and one orientation. */
const plans = new WeakMap<readonly LocalizedFrame[], ScenePlan>()

export function planScene(canvas: ChartCanvas, frames: readonly LocalizedFrame[]): ScenePlan {
  const plan = plans.get(frames) ?? createPlan(canvas, frames)
  plans.set(frames, plan)
  return plan
}

function createPlan(canvas: ChartCanvas, frames: readonly LocalizedFrame[]): ScenePlan {
  const charts = frames.flatMap(({ chart }) => (chart?.type === 'scheduling' ? [chart] : []))
  const tables = new Map(charts.map(chart => [chart, createTable(canvas, chart, charts)]))

  const fields = charts.map(chart => listPodFields(chart, charts))
  const readIds = [...tables.values()].flatMap(table => table.fields)
  const fitCards = (width: number, height: number): CardContent[] =>
    charts.map(({ pod }, index) => fitFields(pod, fields[index]!, readIds, width - HEADER_SPACE.w, height))
  const portraitCards = fitCards(canvas.width - 2 * CANVAS_MARGIN, MAX_PORTRAIT_CARD_HEIGHT)

  const layout = layOutChart(canvas, charts[0]!, [...tables.values()], {
    w:
      Math.max(measureCard(fields.flat()), ...charts.map(({ pod }) => measureTitle(pod))) +
      HEADER_SPACE.w +
      CANVAS_MARGIN,
    h: Math.max(...portraitCards.map(getCardHeight)) + HEADER_SPACE.h,
  })
  const cards = fitCards(layout.header.w, layout.header.h - HEADER_SPACE.h)

  return {
    tables,
    layout,
    cards: new Map(charts.map((chart, index) => [chart, cards[index]!])),
    scale: fitJarScale(canvas, charts, layout.lanes),
  }
}
