/** The rows for a pod that can run on one node only. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Cell, Row } from './row-types.ts'
import { NODE_AFFINITY, TAINT_TOLERATION } from '../script/scheduler-plugins.ts'

/** Leaves the cells of the other nodes empty. */
export function restrictRow(row: Row, { target }: SchedulingChart): Row {
  return { ...row, getCell: node => (node.name === target!.node ? row.getCell(node) : undefined) }
}

/** What the DaemonSet controller decides, before the scheduler sees a pod. */
export function createEligibilityRow(t: ChartCanvas['t'], { labels }: SchedulingChart): Row {
  function getCell({ name, isIneligible }: CandidateNode): Cell {
    if (!isIneligible) return { texts: [], state: 'passed' }

    const lacksLabels = labels?.nodes.some(node => node.name === name && !node.isMatch)
    const reason = t('rejected', { cause: lacksLabels ? NODE_AFFINITY : TAINT_TOLERATION, resource: '' })
    return { texts: [reason, lacksLabels ? 'labels' : 'taint'], state: 'failed' }
  }

  return { id: 'eligible', labels: ['long', 'short'].map(length => t('row.eligible', { length })), getCell }
}
