/** Works out once what stays the same in all steps of a lab, so that nothing moves without a reason. */
import type { Translate } from '#client/translate'
import type { ChartCanvas } from '#scenes/charts'
import type { Localized } from '#scenes/draw'
import type { SchedulingLabChart } from '#scenes/frames'
import type { LocalizedFrame } from '#scenes/shapes'
import type { Table } from '../../picture/rows.ts'
import type { LabLayout } from './lab-layout.ts'
import { layOutLab } from './lab-layout.ts'
import { createLabTable } from './lab-table.ts'

export type LabChart = Localized<SchedulingLabChart>

export interface LabContext {
  canvas: ChartCanvas
  chart: LabChart
  /** Of all steps. */
  charts: readonly LabChart[]
  /** Translates a message below `scenes.scheduler-lab.chart`. */
  t: ChartCanvas['t']
  layout: LabLayout
  table?: Table
}

interface LabPlan extends Pick<LabContext, 'charts' | 'layout'> {
  tables: ReadonlyMap<LabChart, Table>
}

/** A list of frames is localized for one drawing, so it has one language and one orientation. */
const plans = new WeakMap<readonly LocalizedFrame[], LabPlan>()

export function createLabTranslator(translate: Translate): LabContext['t'] {
  return (key, params) => translate({ key: `scenes.scheduler-lab.chart.${key}`, params })
}

function createPlan(canvas: ChartCanvas, frames: readonly LocalizedFrame[], t: LabContext['t']): LabPlan {
  const charts = frames.map(({ chart }) => chart as LabChart)
  const decided = charts.filter(({ decision }) => decision)
  const tables = new Map(decided.map(chart => [chart, createLabTable(canvas, chart.decision!, t)]))

  return { charts, tables, layout: layOutLab(canvas, charts, [...tables.values()]) }
}

export function createLabContext(
  canvas: ChartCanvas,
  chart: LabChart,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): LabContext {
  const t = createLabTranslator(translate)
  const plan = plans.get(frames) ?? createPlan(canvas, frames, t)
  plans.set(frames, plan)

  return { canvas, chart, t, charts: plan.charts, layout: plan.layout, table: plan.tables.get(chart) }
}
