/** Decides what the table of all scores holds in each stage. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { FailureMessage } from './failure.ts'
import type { Cell, FilterRow, Row } from './row-types.ts'
import type { Translate } from './text.ts'
import { getRejection, isAdmission } from '../script/scheduler-filters.ts'
import { getVictimPriority, hasLowestVictims, isBoundTo, RESOURCES_FIT } from '../script/scheduler-plugins.ts'
import { wrapFailure } from './failure.ts'
import { fitFilterRows, listFilterRows } from './filter-rows.ts'
import { MAX_ROWS } from './row-types.ts'
import { listScoreRows } from './score-rows.ts'
import { createEligibilityRow, restrictRow } from './target-rows.ts'
import { listNameTexts } from './text.ts'

export interface Table {
  rows: Row[]
  failure?: FailureMessage
}

export function createTable(canvas: ChartCanvas, chart: SchedulingChart, charts: readonly SchedulingChart[]): Table {
  if (chart.target) return createTargetTable(canvas, chart)

  const { t } = canvas
  if (isScored(chart)) return { rows: listScoreRows(t, chart) }

  const labels = charts.find(({ stage }) => stage === 'required')?.labels
  return createFilterTable(canvas, chart, listFilterRows(t, chart, labels), MAX_ROWS)
}

function createTargetTable(canvas: ChartCanvas, chart: SchedulingChart): Table {
  const nodes = chart.nodes.filter(({ name }) => name === chart.target!.node)
  if (nodes.length === 0) return { rows: [] }

  // A failure's message replaces the controller's row.
  const leading = isAdmission(chart) || chart.failure ? [] : [createEligibilityRow(canvas.t, chart)]
  const filters = listFilterRows(canvas.t, { ...chart, nodes }, isAdmission(chart) ? chart.labels : undefined)
  const table = createFilterTable(canvas, chart, filters, MAX_ROWS - leading.length)

  return {
    ...table,
    rows: [...leading, ...table.rows.map(row => restrictRow(row, chart))],
  }
}

function createFilterTable(canvas: ChartCanvas, chart: SchedulingChart, filters: FilterRow[], maxRows: number): Table {
  const { t } = canvas

  if (chart.nodes.some(node => node.victims)) {
    const preemption = listPreemptionRows(t, chart)
    const rows = fitFilterRows(t, filters, maxRows - preemption.length).map(row => withRetry(row, chart))
    return { rows: [...rows, ...preemption] }
  }

  const failure = chart.failure === undefined ? undefined : wrapFailure(canvas, chart.failure, chart.failureReason)
  const rows = fitFilterRows(t, filters, maxRows - (failure?.rowCount ?? 0))
  const isChecked = (row: Row) =>
    chart.stage !== 'pending' && (chart.stage !== 'required' || row.id.startsWith('labels'))

  return {
    rows: rows.map(row => (isChecked(row) ? row : withoutVerdicts(row))),
    failure,
  }
}

export function isScored({ stage, plugins }: SchedulingChart): boolean {
  return plugins.length > 0 && !['pending', 'required', 'filter'].includes(stage)
}

/** Before a filter runs, its row is empty, unless it has a value that the node's jar may not show. */
function withoutVerdicts(row: Row): Row {
  const getCell = (node: CandidateNode): Cell | undefined => {
    const texts = row.getValue?.(node) ?? []
    return texts.length > 0 ? { texts, state: 'muted' } : undefined
  }

  return { ...row, getCell }
}

/** Once its victims have left, the nominated node passes the filters. Its earlier values no longer hold. */
function withRetry(row: Row, chart: SchedulingChart): Row {
  const getRetriedCell = (node: CandidateNode): Cell | undefined =>
    row.getCell(node)?.state && { texts: [], state: 'passed' }
  return { ...row, getCell: node => (isBoundTo(chart, node) ? getRetriedCell(node) : row.getCell(node)) }
}

function listPreemptionRows(t: Translate, chart: SchedulingChart): Row[] {
  const isLowest = hasLowestVictims(chart)

  const getVictimsCell = (node: CandidateNode): Cell => {
    const victims = node.occupants?.filter(pod => pod.isVictim) ?? []
    if (victims.length > 0) return { texts: listNameTexts(victims.map(({ name }) => name ?? t('requested'))) }
    if (node.victims) return { texts: [t('victims', { kind: node.victims.kind, names: node.victims.names })] }

    const hasLower = node.occupants?.some(({ priority }) => priority < (chart.pod.priority ?? 0)) ?? true
    const isFull = getRejection(node)?.plugin === RESOURCES_FIT
    return { texts: [t(isFull && !hasLower ? 'none-lower' : 'no-use'), t('none')], state: 'muted' }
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
