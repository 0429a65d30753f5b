/** Decides what the table below the nodes holds in each stage. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { FailureMessage } from './failure.ts'
import type { Cell, FilterRow, Row } from './row-types.ts'
import {
  findRejectionCause,
  getRejection,
  isAdmission,
  NODE_UNSCHEDULABLE,
  stripPrefix,
} from '../script/scheduler-filters.ts'
import { getVictimPriority, hasLowestVictims, isBoundTo, isBrief, RESOURCES_FIT } from '../script/scheduler-plugins.ts'
import { wrapFailure } from './failure.ts'
import { fitFilterRows, listFilterRows } from './filter-rows.ts'
import { listScoreRows } from './score-rows.ts'
import { createEligibilityRow, restrictRow } from './target-rows.ts'
import { listNameTexts } from './text.ts'
import { createVerdictRow } from './verdict-row.ts'

type Translate = ChartCanvas['t']

export interface Table {
  rows: Row[]
  /** The IDs of the pod's fields that the step reads. */
  fields: string[]
  /** Among scores, one cell across all rows says why a node has none. */
  explainRejection?: (node: CandidateNode) => { title: string; value: readonly string[] }
  /** Does the same in a brief chart, in one row. */
  getVerdict?: Row['getCell']
  failure?: FailureMessage
}

export const MAX_ROWS = 4

export function createTable(canvas: ChartCanvas, chart: SchedulingChart, charts: readonly SchedulingChart[]): Table {
  if (chart.target) return createTargetTable(canvas, chart)

  const { t } = canvas
  const findLabels = (stage: SchedulingChart['stage']) => charts.find(other => other.stage === stage)?.labels
  const filters = listFilterRows(t, chart, findLabels('required'))
  if (!isScored(chart)) return createFilterTable(canvas, chart, filters, MAX_ROWS)

  const rows = listScoreRows(t, chart, MAX_ROWS, findLabels('preferred'))
  const rules =
    chart.stage === 'next'
      ? chart.nodes.flatMap(node => findRejectionCause(chart, node) ?? []).filter(({ rule }) => rule)
      : []
  const fields = rules.length > 0 ? rules.map(({ id }) => id) : listFields(rows)
  if (!isBrief(chart)) return { rows, fields, explainRejection: node => explainRejection(t, chart, filters, node) }

  // Nothing else on the last page shows the labels that let a node pass.
  const labelRows = filters.filter(({ id }) => id === 'labels' && rows.length < MAX_ROWS)
  return { rows: [...labelRows, ...rows], fields, getVerdict: createVerdictRow(t, chart, filters, true).getCell }
}

function createTargetTable(canvas: ChartCanvas, chart: SchedulingChart): Table {
  const nodes = chart.nodes.filter(({ name }) => name === chart.target!.node)
  if (nodes.length === 0) return { rows: [], fields: [] }

  // A failure's message replaces the controller's row.
  const leading = isAdmission(chart) || chart.failure ? [] : [createEligibilityRow(canvas.t, chart)]
  const filters = listFilterRows(canvas.t, { ...chart, nodes }, isAdmission(chart) ? chart.labels : undefined)
  const table = createFilterTable(canvas, chart, filters, MAX_ROWS - leading.length)

  return {
    ...table,
    rows: [...leading, ...table.rows.map(row => restrictRow(row, chart))],
    fields: [...table.fields, 'required'],
  }
}

function createFilterTable(canvas: ChartCanvas, chart: SchedulingChart, filters: FilterRow[], maxRows: number): Table {
  const { t } = canvas
  const briefRows = isBrief(chart) ? listBriefRows(t, chart, filters, maxRows) : undefined

  if (chart.nodes.some(node => node.victims)) {
    const preemption = listPreemptionRows(t, chart)
    const rows = briefRows ?? fitFilterRows(t, filters, maxRows - preemption.length).map(row => withRetry(row, chart))
    return { rows: [...rows, ...preemption], fields: ['priority'] }
  }

  const failure = chart.failure === undefined ? undefined : wrapFailure(canvas, chart.failure, chart.failureReason)
  const rows = briefRows ?? fitFilterRows(t, filters, maxRows - (failure?.rowCount ?? 0))
  const isChecked = (row: Row) =>
    chart.stage !== 'pending' && (chart.stage !== 'required' || row.id.startsWith('labels'))

  return {
    rows: rows.map(row => (isChecked(row) ? row : withoutVerdicts(row))),
    fields: [
      ...listFields(chart.stage === 'pending' ? filters : rows.filter(isChecked)),
      ...(failure ? ['preemptionPolicy'] : []),
    ],
    failure,
  }
}

/** Before the verdict, only the labels need rows, because the jars show the rest. */
function listBriefRows(t: Translate, chart: SchedulingChart, filters: readonly FilterRow[], maxRows: number): Row[] {
  if (chart.stage !== 'pending' && chart.stage !== 'required') return [createVerdictRow(t, chart, filters)]

  const labelRows = filters.filter(({ id }) => id === 'labels')
  return fitFilterRows(t, labelRows, maxRows)
}

export function isScored({ stage, plugins }: SchedulingChart): boolean {
  return plugins.length > 0 && !['pending', 'required', 'filter'].includes(stage)
}

function listFields(rows: readonly Row[]): string[] {
  return rows.flatMap(({ fields = [] }) => fields)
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

function explainRejection(
  t: Translate,
  chart: SchedulingChart,
  filters: readonly FilterRow[],
  node: CandidateNode,
): { title: string; value: readonly string[] } {
  const { plugin, rule, resource = '', id } = findRejectionCause(chart, node)!
  const rows = filters.filter(row => row.plugin === plugin)
  const row = rows.find(candidate => candidate.id === id.split('/no-domain')[0]) ?? rows[0]

  const title = t('rejected', { cause: rule?.kind ?? plugin, resource: stripPrefix(resource) })
  const isRepeated = (text: string) => plugin === NODE_UNSCHEDULABLE || text.startsWith('taint')
  return { title, value: row?.getCell(node)?.texts.filter(text => !isRepeated(text)) ?? [] }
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
