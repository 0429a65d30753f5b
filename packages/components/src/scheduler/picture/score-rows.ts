/** The rows of the scoring stages. The last one is the result of those above it. */
import type { CandidateNode, SchedulingChart, ScorePlugin } from '#scenes/frames'
import type { Row } from './row-types.ts'
import type { Translate } from './text.ts'
import { PLUGIN_BY_RULE, stripPrefix } from '../script/scheduler-filters.ts'
import {
  findDecidingAdvantage,
  getPointRange,
  getPoints,
  isEqualOnAllNodes,
  listFeasibleNodes,
  NODE_AFFINITY,
  RESOURCES_FIT,
  showsOnlyFreeShare,
} from '../script/scheduler-plugins.ts'
import { listDecidingLabels } from './filter-verdicts.ts'
import { MAX_ROWS } from './row-types.ts'

type GetValue = (node: CandidateNode) => number

/** A plugin's score before its weight. */
const MAX_SCORE = 100

export function listScoreRows(t: Translate, chart: SchedulingChart): Row[] {
  if (chart.stage === 'preferred') return listPreferenceRows(t, chart)
  if (showsOnlyFreeShare(chart)) return [...listFreeShareRows(t, chart), createMeanRow(t, chart)]
  return listTotalRows(t, chart)
}

function createMeanRow(t: Translate, chart: SchedulingChart): Row {
  return createSumRow('mean', [t('row.mean'), t('row.short-mean')], chart, node => getPoints(node, RESOURCES_FIT))
}

function createSumRow(id: string, labels: readonly string[], { nodes }: SchedulingChart, getValue: GetValue): Row {
  const values = listFeasibleNodes(nodes).map(getValue)
  const best = Math.max(...values)

  return {
    id,
    labels,
    isSum: true,
    getCell: node => ({
      texts: [String(getValue(node))],
      state: getValue(node) === best && best > 0 ? 'best' : undefined,
    }),
  }
}

function listFreeShareRows(t: Translate, chart: SchedulingChart): Row[] {
  const createShareRow = (resource: string, getValue: GetValue): Row => {
    // The plugin assumes a request where the pod has none.
    const isAssumed = !chart.pod.requests.split(', ').some(request => request.startsWith(`${resource} `))
    return {
      id: `free-${resource}`,
      labels: [...(isAssumed ? [t('row.assumed-share', { resource })] : []), t('row.share', { resource })],
      getCell: node => ({ texts: [t('percent', { value: getValue(node) })], share: getValue(node) / 100 }),
    }
  }

  return [createShareRow('cpu', node => node.score!.freeCpu), createShareRow('memory', node => node.score!.freeMemory)]
}

function listPreferenceRows(t: Translate, chart: SchedulingChart): Row[] {
  const keys = chart.nodes.find(node => node.preferredLabels)!.preferredLabels!.labels.map(({ name }) => name)
  const heading =
    keys.length === 1 ? t('row.preferred-label', { name: stripPrefix(keys[0]!) }) : t('plugin', { name: NODE_AFFINITY })
  const labelRow: Row = {
    id: 'preferred',
    labels: [heading],
    getCell: ({ preferredLabels }) => ({
      texts: [...listDecidingLabels(t, preferredLabels), t(preferredLabels?.isMatch ? 'jar.matches' : 'jar.no-match')],
      state: preferredLabels?.isMatch ? 'passed' : 'muted',
    }),
  }
  const weightRow: Row = {
    id: 'weights',
    labels: [t('row.weights')],
    getCell: ({ score }) => ({ texts: [String(score!.affinityWeight)] }),
  }
  const hasWeights = chart.nodes.some(({ score }) => score?.affinityWeight !== undefined)
  const sumRow = createSumRow('affinity', [t('row.affinity-points')], chart, node => getPoints(node, NODE_AFFINITY))
  return [labelRow, ...(hasWeights ? [weightRow] : []), sumRow]
}

/** The plugins whose points differ most have rows of their own, and the others share one. */
function listTotalRows(t: Translate, chart: SchedulingChart): Row[] {
  const { nodes, plugins } = chart
  const deciding = findDecidingAdvantage(chart)?.plugin
  const getImportance = (plugin: string) => (plugin === deciding ? Infinity : getPointRange(nodes, plugin))

  const names = plugins.map(({ name }) => name)
  const differing = names.filter(name => !isEqualOnAllNodes(nodes, name))
  const ownCount = differing.length === names.length && names.length < MAX_ROWS ? names.length : MAX_ROWS - 2
  const own = differing.toSorted((a, b) => getImportance(b) - getImportance(a)).slice(0, ownCount)
  const merged = names.filter(name => !own.includes(name))

  return [
    ...plugins.filter(({ name }) => own.includes(name)).map(plugin => createPluginRow(t, chart, plugin, deciding)),
    ...(merged.length > 0 ? [createMergedRow(t, chart, merged, own.length)] : []),
    createSumRow(
      'total',
      deciding ? [t('row.total')] : ['long', 'short'].map(length => t('row.tie', { length })),
      chart,
      node => node.score!.total,
    ),
  ]
}

function createPluginRow(
  t: Translate,
  chart: SchedulingChart,
  { name, weight }: ScorePlugin,
  deciding: string | undefined,
): Row {
  const isDeciding = name === deciding
  const kinds = (chart.podRules ?? [])
    .filter(rule => !rule.isRequired && PLUGIN_BY_RULE[rule.kind] === name)
    .map(rule => rule.kind)
  const isAntiAffinity = kinds.length > 0 && kinds.every(kind => kind === 'podAntiAffinity')

  return {
    id: name,
    labels: isAntiAffinity ? [t('row.anti-affinity')] : [t('row.score', { name }), t('plugin-heading', { name })],
    isDeciding,
    getCell: node => ({ texts: [String(getPoints(node, name))], share: getPoints(node, name) / (weight * MAX_SCORE) }),
  }
}

function createMergedRow(t: Translate, { nodes }: SchedulingChart, plugins: readonly string[], others: number): Row {
  const isEqual = plugins.every(name => isEqualOnAllNodes(nodes, name))

  return {
    id: 'scores',
    labels: [isEqual ? t('row.same') : t('row.scores', { others })],
    isQuiet: true,
    getCell: node => ({
      texts: [String(plugins.reduce((sum, name) => sum + getPoints(node, name), 0))],
      state: 'muted',
    }),
  }
}
