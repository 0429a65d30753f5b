/** The table of a single decision, whose verdicts name the deciding taint, label or amount. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Cell, Row } from '../../picture/row-types.ts'
import type { Table } from '../../picture/rows.ts'
import { createTable } from '../../picture/rows.ts'
import { stripPrefix } from '../../script/scheduler-filters.ts'
import { NODE_AFFINITY, RESOURCES_FIT, TAINT_TOLERATION } from '../../script/scheduler-plugins.ts'

import { findOnlyLabelRule } from '../script/find-only-label-rule.ts'

type Translate = ChartCanvas['t']

/** From the fullest wording to the shortest. The table's own follow them. */
function listVerdictTexts(canvas: ChartCanvas, { pod }: SchedulingChart, node: CandidateNode, t: Translate): string[] {
  const { rejection, taint, resource } = node
  const listTexts = (key: string, params: Parameters<Translate>[1]) =>
    ['long', 'short'].map(length => t(key, { ...params, pod: pod.name, length }))

  if (!rejection) {
    if (taint?.outcome === 'tolerated') return listTexts('tolerates', { taint: stripPrefix(taint.name) })
    return [t('fits', { pod: pod.name })]
  }

  if (rejection.plugin === TAINT_TOLERATION) return listTexts('kept-out', { taint: stripPrefix(taint!.name) })
  if (rejection.plugin === RESOURCES_FIT && resource.name !== 'pods') {
    const { unit, request, allocatable, requested } = resource
    const quantity = canvas.t('quantity', { unit, count: request })
    return listTexts('needs', { quantity, request, free: Math.max(0, allocatable - requested) })
  }

  const rule = rejection.plugin === NODE_AFFINITY && findOnlyLabelRule(pod)
  return rule ? [t('needs-label', { rule })] : []
}

export function createLabTable(canvas: ChartCanvas, chart: SchedulingChart, t: Translate): Table {
  const table = createTable(canvas, chart, [chart])

  const reword =
    (getCell: Row['getCell']) =>
    (node: CandidateNode): Cell | undefined => {
      // The scheduler checks only one node for a DaemonSet's pod, and for one that has preempted others.
      if (!node.rejection && !node.score) return { texts: [t('unchecked')], state: 'muted' }

      const cell = getCell(node)
      return cell && { ...cell, texts: [...listVerdictTexts(canvas, chart, node, t), ...cell.texts] }
    }

  return {
    ...table,
    rows: table.rows.map(row => (row.id === 'verdict' ? { ...row, getCell: reword(row.getCell) } : row)),
    getVerdict: table.getVerdict && reword(table.getVerdict),
  }
}
