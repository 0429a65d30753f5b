/** The result of all filters in one row, for a brief chart. */
import type { ChartCanvas } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Cell, FilterRow, Row } from './row-types.ts'
import { findRejectionCause, stripPrefix } from '../script/scheduler-filters.ts'
import { isBoundTo, NODE_AFFINITY, RESOURCES_FIT } from '../script/scheduler-plugins.ts'

type Translate = ChartCanvas['t']

export function createVerdictRow(t: Translate, chart: SchedulingChart, filters: readonly FilterRow[]): Row {
  function getCell(node: CandidateNode): Cell {
    const texts = isBoundTo(chart, node) ? [] : listReasonTexts(t, chart, filters, node)
    return texts.length > 0 ? { texts, state: 'rejected' } : { texts: [t('fits')], state: 'passed' }
  }

  return {
    id: 'verdict',
    labels: ['long', 'short'].map(length => t('row.verdict', { length, pod: chart.pod.name })),
    fields: filters.flatMap(({ fields = [] }) => fields),
    getCell,
  }
}

/** Why a node is ruled out, from the fullest wording to the shortest. */
function listReasonTexts(
  t: Translate,
  chart: SchedulingChart,
  filters: readonly FilterRow[],
  node: CandidateNode,
): string[] {
  const cause = findRejectionCause(chart, node)
  if (!cause) return []

  const { id, plugin, rule, lacksDomain } = cause
  if (plugin === RESOURCES_FIT) return listShortageTexts(t, node)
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
function listShortageTexts(t: Translate, { resource }: CandidateNode): string[] {
  const { name, unit, allocatable, requested } = resource
  const count = allocatable - requested
  if (count <= 0) return [t('none-free', { resource: stripPrefix(name).replace('ephemeral-', '') }), t('no-room')]

  const free = t('free-quantity', { quantity: t('quantity', { unit, count }), count })
  return [t('only', { free }), free, ...(unit === 'cpu' ? [t('free', { count })] : []), t('no-room')]
}
