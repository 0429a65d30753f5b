/** One row for each filter that rules out a node, or that the author wrote. Its cells reuse the words above the jars. */
import type { CandidateNode, NodeResource, PodRule, PodRuleResult, SchedulingChart } from '#scenes/frames'
import type { Cell, FilterRow, Row } from './row-types.ts'
import type { Translate } from './text.ts'
import {
  ADMISSION_ORDER,
  FILTER_ORDER,
  getRejection,
  isAdmission,
  NODE_UNSCHEDULABLE,
  parseShortages,
  PLUGIN_BY_RULE,
  stripPrefix,
  VOLUME_BINDING,
} from '../script/scheduler-filters.ts'
import { NODE_AFFINITY, RESOURCES_FIT, TAINT_TOLERATION } from '../script/scheduler-plugins.ts'
import { describeNearbyPods, describeRejection, listDecidingLabels } from './filter-verdicts.ts'
import { formatTaint } from './text.ts'

const HEADING_KEYS: Record<string, string> = { [NODE_UNSCHEDULABLE]: 'row.cordon', [VOLUME_BINDING]: 'row.volume' }

/** The rows are in the order in which the scheduler runs them. */
export function listFilterRows(t: Translate, chart: SchedulingChart): FilterRow[] {
  const { nodes, pod, podRules = [], target } = chart
  const first = nodes[0]!
  const explained = [
    ...(nodes.some(hasCheckedTaint) ? [createTaintRow(t, chart)] : []),
    ...(first.requiredLabels ? [createLabelRow(t)] : []),
    ...listShortResources(chart).map(resource => createResourceRow(t, resource)),
    ...podRules.flatMap((rule, index) => (rule.isRequired ? createPodRuleRow(t, rule, index) : [])),
  ]
  const plugins = new Set(nodes.flatMap(node => getRejection(node)?.plugin ?? []))
  if (pod.volumeRules?.length) plugins.add(VOLUME_BINDING)

  const others = [...plugins].filter(plugin => !explained.some(row => row.plugin === plugin))
  const rows = [...explained, ...others.map(plugin => createPluginRow(t, chart, plugin))]

  // With nothing in the way, the pod's request is still compared, or else the number of pods.
  const needsResourceRow = target ? !plugins.has(RESOURCES_FIT) : rows.length === 0
  const compared = first.resource.request > 0 ? first.resource : first.resources.at(-1)!
  if (needsResourceRow) rows.push(createResourceRow(t, compared))

  return rows
    .filter(({ plugin }) => !isAdmission(chart) || ADMISSION_ORDER.includes(plugin))
    .sort((a, b) => getRank(chart, a.plugin) - getRank(chart, b.plugin))
    .map(row => skipAfterRejection(t, chart, row))
}

function getRank(chart: SchedulingChart, plugin: string): number {
  const order = isAdmission(chart) ? ADMISSION_ORDER : FILTER_ORDER
  return order.includes(plugin) ? order.indexOf(plugin) : order.length
}

/** The scheduler stops at a node's first rejection. Labels have a step of their own, which compares every node. */
function skipAfterRejection(t: Translate, chart: SchedulingChart, row: FilterRow): FilterRow {
  if (row.id === 'labels') return row

  const isSkipped = (node: CandidateNode) => {
    const rejection = getRejection(node)
    if (!rejection) return node.victims !== undefined
    return rejection.isPreFilter
      ? row.plugin !== rejection.plugin
      : getRank(chart, rejection.plugin) < getRank(chart, row.plugin)
  }

  return {
    ...row,
    getCell: node => (isSkipped(node) ? { texts: [t('skipped')], state: 'muted' } : row.getCell(node)),
    details: row.details?.map(detail => ({
      ...detail,
      getCell: node => (isSkipped(node) ? undefined : detail.getCell(node)),
    })),
  }
}

export function createVerdictCell(isMet: boolean, texts: readonly string[] = []): Cell {
  return { texts, state: isMet ? 'passed' : 'failed' }
}

/** For a filter that has no value to show on the nodes that pass it. */
function createPluginRow(t: Translate, chart: SchedulingChart, plugin: string): FilterRow {
  const getCell = (node: CandidateNode) => {
    const isMet = getRejection(node)?.plugin !== plugin
    return createVerdictCell(isMet, isMet ? [] : describeRejection(t, chart, node))
  }

  return { id: plugin, plugin, labels: [HEADING_KEYS[plugin] ? t(HEADING_KEYS[plugin]) : plugin], getCell }
}

/** A cordon has a row of its own, and comes with a taint. */
function hasCheckedTaint(node: CandidateNode): boolean {
  return (
    Boolean(node.taint) && node.taint?.outcome !== 'discourages' && getRejection(node)?.plugin !== NODE_UNSCHEDULABLE
  )
}

function createTaintRow(t: Translate, chart: SchedulingChart): FilterRow {
  const getCell = ({ taint }: CandidateNode) => {
    if (!taint || taint.outcome === 'discourages') return createVerdictCell(true)
    if (taint.outcome === 'unchecked') return createVerdictCell(true, [t('unchecked', { effect: taint.effect! })])

    const name = formatTaint(taint)
    const isMet = taint.outcome === 'tolerated'
    const sentence = isMet ? t('is-tolerated', { name }) : `taint: ${name}`
    return createVerdictCell(isMet, [sentence, name, stripPrefix(taint.name), 'taint'])
  }

  const labels = [t(isAdmission(chart) ? 'row.no-execute' : 'row.taints')]
  return { id: 'taints', plugin: TAINT_TOLERATION, labels, getCell }
}

function createLabelRow(t: Translate): FilterRow {
  const getCell = ({ requiredLabels }: CandidateNode) => {
    const { isMatch, labels } = requiredLabels!
    const values = labels.filter(({ isDeciding }) => isDeciding).map(({ value }) => value ?? t('unlabelled'))
    return createVerdictCell(isMatch, [...listDecidingLabels(t, requiredLabels), values.join(', ')])
  }

  return { id: 'labels', plugin: NODE_AFFINITY, labels: [t('row.labels')], getCell }
}

function listShortResources({ nodes }: SchedulingChart): NodeResource[] {
  const short = nodes.flatMap(node =>
    node.resources.filter(({ name }) => parseShortages(getRejection(node)).includes(name)),
  )
  return [...new Map(short.map(resource => [resource.name, resource])).values()]
}

function createResourceRow(t: Translate, { name, unit, request }: NodeResource): FilterRow {
  const params = { quantity: t('quantity', { unit, count: request }), count: request }
  const resource = name.replace('ephemeral-', '')
  const getValue = (node: CandidateNode) =>
    node.resources.flatMap(amounts => (amounts.name === name ? listFreeTexts(t, amounts) : []))

  return {
    id: name,
    plugin: RESOURCES_FIT,
    labels: [t('row.resource', { ...params, resource }), t('row.resource', { ...params, resource: '' })],
    getValue,
    getCell: node => createVerdictCell(!parseShortages(getRejection(node)).includes(name), getValue(node)),
  }
}

function listFreeTexts(t: Translate, { unit, allocatable, requested }: NodeResource): string[] {
  const count = Math.max(0, allocatable - requested)
  const quantity = t('quantity', { unit, count })

  return [t('free-quantity', { quantity, count }), t('free', { count }), t('number', { value: count })]
}

function createPodRuleRow(t: Translate, rule: PodRule, index: number): FilterRow {
  const { kind, selector, maxSkew = 0 } = rule
  const topology = stripPrefix(rule.topologyKey ?? 'node')
  const getResult = (node: CandidateNode) => node.ruleResults![index]!
  const createDetail = (id: 'count' | 'min'): Row => ({
    id: `rule-${index}/${id}`,
    labels: ['long', 'short'].map(length => t(`row.skew-${id}`, { length, topology })),
    getCell: node => getResult(node).skew && { texts: [String(getResult(node).skew![id])] },
  })

  return {
    id: `rule-${index}`,
    plugin: PLUGIN_BY_RULE[kind],
    labels: ['long', 'short'].map(length => t(`row.${kind}`, { length, selector, topology, maxSkew })),
    details: kind === 'spread' ? [createDetail('count'), createDetail('min')] : undefined,
    getCell: node => createVerdictCell(getResult(node).isMet, listResultTexts(t, rule, getResult(node))),
  }
}

function listResultTexts(t: Translate, rule: PodRule, result: PodRuleResult): string[] {
  const { domain, pods, isMet, skew } = result
  if (domain === undefined) return [t('unlabelled')]
  if (skew) return [`${skew.count} − ${skew.min} = ${skew.count - skew.min}`, String(skew.count - skew.min)]
  if (pods.length === 0) return rule.kind === 'podAffinity' ? [t(isMet ? 'first-pod' : 'no-pod')] : []

  return [...describeNearbyPods(t, rule, result), pods.join(', ')]
}

/** Returns at most `count` rows, of which the last stands for all that don't fit. */
export function fitFilterRows(t: Translate, chart: SchedulingChart, rows: readonly FilterRow[], count: number): Row[] {
  const detailed = rows.flatMap(row => [...(row.details ?? []), row])
  if (detailed.length <= count) return detailed
  if (rows.length <= count) return [...rows]

  const getCell = (node: CandidateNode) => {
    const cells = rows.slice(count - 1).map(row => row.getCell(node)!)
    if (cells.some(({ state }) => state === 'failed'))
      return createVerdictCell(false, describeRejection(t, chart, node))
    return cells.find(({ state }) => state === 'muted') ?? createVerdictCell(true)
  }

  return [...rows.slice(0, count - 1), { id: 'filters', labels: [t('row.filters', { others: count - 1 })], getCell }]
}
