/** The rows are in plain words, so the plugins behind them are named below the phases, as far as there is room. */
import type { ChartCanvas } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import { createLabel, fadeIn, LEAD, measureLabel } from '#scenes/charts'
import { soft } from '#scenes/shapes'
import { FILTER_ORDER, isAdmission } from '../script/scheduler-filters.ts'
import { findDecidingAdvantage, isBrief, NODE_AFFINITY, RESOURCES_FIT } from '../script/scheduler-plugins.ts'
import { isScored } from './rows.ts'
import { LINE_HEIGHT } from './theme.ts'

const INDENT = 8

export function drawPluginNames(canvas: ChartCanvas, chart: SchedulingChart, box: Box): void {
  const names = listNames(chart)
  const maxWidth = box.w - INDENT
  const fits = names.length * LINE_HEIGHT <= box.h && names.every(name => measureLabel(name) <= maxWidth)
  if (names.length === 0 || !fits) return

  const labels = names.map((name, row) =>
    createLabel(box.x + INDENT, box.y + (row + 1) * LINE_HEIGHT, name, { fill: soft, maxWidth }),
  )
  canvas.add('plugins', box, labels, fadeIn(LEAD))
}

function listNames(chart: SchedulingChart): string[] {
  const { stage, nodes, pod } = chart
  if (stage === 'pending' || isAdmission(chart) || isBrief(chart)) return []
  if (stage === 'bind') return [`POST pods/${pod.name}/binding`]
  if (stage === 'required' || stage === 'preferred') return [NODE_AFFINITY]
  if (stage === 'score') return [RESOURCES_FIT]
  if (nodes.some(node => node.victims)) return ['DefaultPreemption']
  if (isScored(chart)) return [findDecidingAdvantage(chart)?.plugin ?? []].flat()

  return FILTER_ORDER.filter(plugin => nodes.some(({ rejection }) => rejection?.plugin === plugin))
}
