/** The result of all filters in one row, for a brief chart. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Cell, FilterRow, Row } from './row-types.ts'
import { findRejectionCause, stripPrefix } from '../script/scheduler-filters.ts'
import { isBoundTo, NODE_AFFINITY, RESOURCES_FIT, TAINT_TOLERATION } from '../script/scheduler-plugins.ts'
import { formatAmount } from './text.ts'

type Translate = ChartCanvas['t']

/** With `isAmongScores`, its cells appear under the scores' headings. */
export function createVerdictRow(
  t: Translate,
  chart: SchedulingChart,
  filters: readonly FilterRow[],
  isAmongScores = false,
): Row {
  function getCell(node: CandidateNode): Cell {
    const texts = isBoundTo(chart, node) ? [] : listReasonTexts(t, chart, filters, node, isAmongScores)
    if (texts.length > 0) return { texts, state: 'rejected' }
    return { texts: [...listMatchTexts(filters, node), t('fits')], state: 'passed' }
  }

  return {
    id: 'verdict',
    labels: ['long', 'short'].map(length => t('row.verdict', { length, pod: chart.pod.name })),
    fields: filters.flatMap(({ fields = [] }) => fields),
    getCell,
  }
}

/** The label, the nearby pod or the tolerated taint with which a node meets the pod's rules. */
function listMatchTexts(filters: readonly FilterRow[], node: CandidateNode): string[] {
  const rows = [
    ...filters.filter(({ plugin, cause }) => plugin === NODE_AFFINITY || cause === 'podAffinity'),
    ...filters.filter(({ plugin }) => plugin === TAINT_TOLERATION),
  ]

  // A shorter wording says nothing without its row's heading.
  return rows.map(row => row.getCell(node)).flatMap(cell => (cell?.state === 'passed' && cell.texts[0]) || [])
}

/** Why a node is ruled out, from the fullest wording to the shortest. */
function listReasonTexts(
  t: Translate,
  chart: SchedulingChart,
  filters: readonly FilterRow[],
  node: CandidateNode,
  isAmongScores: boolean,
): string[] {
  const cause = findRejectionCause(chart, node)
  if (!cause) return []

  const { id, plugin, rule, lacksDomain } = cause
  if (plugin === RESOURCES_FIT) return listShortageTexts(t, node, isAmongScores)
  if (lacksDomain) return [t('no-label', { name: stripPrefix(rule!.topologyKey!) }), t('unlabelled')]

  const skew = rule && node.ruleResults![chart.podRules!.indexOf(rule)]!.skew
  const params = {
    cause: rule?.kind ?? id,
    selector: rule?.selector ?? '',
    skew: skew ? skew.count - skew.min : 0,
    maxSkew: rule?.maxSkew ?? 0,
  }
  const reasons = ['long', 'short'].map(length => t('verdict', { ...params, length }))
  const findFigure = (rowId: string) => filters.find(row => row.id === rowId)?.getCell(node)?.texts[0] || []

  if (plugin === NODE_AFFINITY) return [findFigure('labels'), reasons].flat()
  return rule?.kind === 'podAntiAffinity' || rule?.kind === 'refusal' ? [findFigure(id), reasons].flat() : reasons
}

/** A full jar needs no figure. Among scores, the reason is in the row for CPU, so other figures keep their unit. */
function listShortageTexts(t: Translate, { resource }: CandidateNode, isAmongScores: boolean): string[] {
  const { name, unit, allocatable, requested, request } = resource
  const count = allocatable - requested
  if (count <= 0) return [t('none-free', { resource: stripPrefix(name).replace('ephemeral-', '') }), t('no-room')]

  const free = t('free-quantity', { quantity: formatAmount(t, unit, count), count })
  const compare = (isBare: boolean) =>
    t('only', { free, needed: formatAmount(t, unit, request, isBare), available: formatAmount(t, unit, count, true) })
  if (unit !== 'cpu') return [compare(false), free, t('no-room')]

  // In the row for what would be left, "4 CPUs free" would read as that node's score.
  return [compare(false), compare(true), ...(isAmongScores ? [] : [free, t('free', { count })]), t('no-room')]
}
