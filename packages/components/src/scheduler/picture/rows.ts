/** Decides what the table of all scores holds in each stage. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { FailureMessage } from './failure.ts'
import type { Cell, Row } from './row-types.ts'
import type { Translate } from './text.ts'
import { isAdmission } from '../script/scheduler-filters.ts'
import { getVictimPriority, hasLowestVictims, isBoundTo } from '../script/scheduler-plugins.ts'
import { wrapFailure } from './failure.ts'
import { createVerdictCell, fitFilterRows, listFilterRows } from './filter-rows.ts'
import { MAX_ROWS } from './row-types.ts'
import { listScoreRows } from './score-rows.ts'
import { listNameTexts } from './text.ts'
import { describeUntargeted, hasNoLowerPriority } from './verdicts.ts'

export interface Table {
  rows: Row[]
  failure?: FailureMessage
}

export function createTable(canvas: ChartCanvas, chart: SchedulingChart): Table {
  const { t } = canvas
  const { target, stage } = chart
  if (isScored(chart)) return { rows: listScoreRows(t, chart) }

  const nodes = chart.nodes.filter(({ name }) => !target || name === target.node)
  if (nodes.length === 0) return { rows: [] }

  // A failure's message replaces the DaemonSet controller's row.
  const failure = chart.failure === undefined ? undefined : wrapFailure(canvas, chart.failure, chart.failureReason)
  const leading = target && !isAdmission(chart) && !failure ? [createEligibilityRow(t)] : []
  const trailing = nodes.some(node => node.victims) ? listPreemptionRows(t, chart) : []
  const count = MAX_ROWS - leading.length - trailing.length - (failure?.rowCount ?? 0)

  const getCell = (row: Row, node: CandidateNode): Cell | undefined => {
    if (!nodes.includes(node)) return undefined
    if (stage === 'pending' || (stage === 'required' && row.id !== 'labels')) return getUncheckedCell(row, node)

    // Once its victims have left, the nominated node passes the filters. Its earlier values no longer hold.
    const cell = row.getCell(node)
    return node.victims && isBoundTo(chart, node) ? cell?.state && createVerdictCell(true) : cell
  }
  const filters = fitFilterRows(t, chart, listFilterRows(t, { ...chart, nodes }), count)
  const rows = filters.map((row): Row => ({ ...row, getCell: node => getCell(row, node) }))

  return { rows: [...leading, ...rows, ...trailing], failure }
}

export function isScored({ stage, plugins }: SchedulingChart): boolean {
  return plugins.length > 0 && !['pending', 'required', 'filter'].includes(stage)
}

/** Before a filter runs, its row is empty, unless it has a value that the node's jar may not show. */
function getUncheckedCell(row: Row, node: CandidateNode): Cell | undefined {
  return row.getValue && { texts: row.getValue(node), state: 'muted' }
}

/** What the DaemonSet controller decides, before the scheduler sees a pod. */
function createEligibilityRow(t: Translate): Row {
  return {
    id: 'eligible',
    labels: ['long', 'short'].map(length => t('row.eligible', { length })),
    getCell: node => createVerdictCell(!node.isIneligible, describeUntargeted(t, node)?.texts),
  }
}

function listPreemptionRows(t: Translate, chart: SchedulingChart): Row[] {
  const isLowest = hasLowestVictims(chart)

  const getVictimsCell = (node: CandidateNode): Cell => {
    const victims = node.occupants?.filter(pod => pod.isVictim) ?? []
    if (victims.length > 0) return { texts: listNameTexts(victims.map(({ name }) => name ?? t('requested'))) }
    if (node.victims) return { texts: [t('victims', { kind: node.victims.kind, names: node.victims.names })] }

    return { texts: [t(hasNoLowerPriority(chart, node) ? 'none-lower' : 'no-use'), t('none')], state: 'muted' }
  }

  const getPriorityCell = (node: CandidateNode): Cell | undefined => {
    const value = getVictimPriority(node)
    if (value === undefined) return undefined

    const text = t('number', { value })
    return {
      texts: [...(node.victims && isLowest ? [t('lowest', { value })] : []), text],
      state: node.victims && 'best',
    }
  }

  return [
    { id: 'victims', labels: [t('row.victims')], getCell: getVictimsCell },
    { id: 'priority', labels: [t('row.priority')], isDeciding: true, getCell: getPriorityCell },
  ]
}
