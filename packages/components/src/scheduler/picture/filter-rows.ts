/** One row for each filter that rules out a node, or that the author wrote. */
import type {
  CandidateNode,
  ComparedNode,
  LabelComparison,
  NodeResource,
  NodeTaint,
  PodRule,
  PodRuleResult,
  SchedulingChart,
} from '#scenes/frames'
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
import { listResources } from './select-resources.ts'
import { formatLabel, formatTaint, listNameTexts } from './text.ts'

/** The rows are in the order in which the scheduler runs them. `labels` is from the scene's `required` step. */
export function listFilterRows(t: Translate, chart: SchedulingChart, labels: LabelComparison | undefined): FilterRow[] {
  const explained = [
    ...listTaintRows(t, chart),
    ...(labels ? [createLabelRow(t, labels)] : []),
    ...listShortResources(chart).map(resource => createResourceRow(t, resource)),
    ...(chart.pod.volumeRules?.length ? [createVolumeRow(t)] : []),
    ...(chart.podRules ?? []).flatMap((rule, index) => (rule.isRequired ? createPodRuleRow(t, rule, index) : [])),
  ]
  const plugins = new Set(chart.nodes.flatMap(node => getRejection(node)?.plugin ?? []))
  const others = [...plugins].filter(plugin => !explained.some(row => row.plugin === plugin))
  const rows = [...explained, ...others.map(plugin => createPluginRow(t, plugin))]

  // With nothing in the way, the pod's request is still compared.
  const hasRequest = chart.nodes[0]!.resource.request > 0
  const needsResourceRow = chart.target ? !rows.some(row => row.plugin === RESOURCES_FIT) : rows.length === 0
  if (needsResourceRow) rows.push(createResourceRow(t, hasRequest ? chart.nodes[0]!.resource : getPodCount(chart)))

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

function createVerdict(isMet: boolean, texts: readonly string[] = []): Cell {
  return { texts, state: isMet ? 'passed' : 'failed' }
}

/** A cordon, or a plugin about which the chart has only the scheduler's words. */
function createPluginRow(t: Translate, plugin: string): FilterRow {
  const isCordon = plugin === NODE_UNSCHEDULABLE

  return {
    id: plugin,
    plugin,
    labels: [isCordon ? t('row.cordon') : plugin],
    getCell(node) {
      const rejection = getRejection(node)
      if (rejection?.plugin !== plugin) return createVerdict(true)
      return createVerdict(false, isCordon ? [t('cordoned')] : [rejection.reasons.join(', '), ''])
    },
  }
}

function createVolumeRow(t: Translate): FilterRow {
  return {
    id: VOLUME_BINDING,
    plugin: VOLUME_BINDING,
    labels: [t('row.volume')],
    getCell: node =>
      getRejection(node)?.plugin === VOLUME_BINDING ? createVerdict(false, [t('elsewhere'), '']) : createVerdict(true),
  }
}

/** The effect is named only if it may be why a toleration for the same taint doesn't match. */
function listTaintTexts({ pod }: SchedulingChart, taint: NodeTaint): string[] {
  const text = formatTaint(taint)
  const name = stripPrefix(taint.name)
  const isNearMiss = taint.outcome === 'blocks' && pod.tolerations?.some(other => other.startsWith(`${text}:`))

  return [
    ...new Set([
      ...(isNearMiss ? [`${text}:${taint.effect}`, taint.effect!] : []),
      `taint: ${text}`,
      text,
      `taint: ${name}`,
      name,
    ]),
  ]
}

function listTaintRows(t: Translate, chart: SchedulingChart): FilterRow[] {
  // A cordon has a row of its own, and comes with a taint.
  const isChecked = (node: CandidateNode) => getRejection(node)?.plugin !== NODE_UNSCHEDULABLE
  if (!chart.nodes.some(node => node.taint && node.taint.outcome !== 'discourages' && isChecked(node))) return []

  const getCell = ({ taint }: CandidateNode) => {
    if (!taint || taint.outcome === 'discourages') return createVerdict(true)
    if (taint.outcome === 'unchecked') return createVerdict(true, [t('unchecked', { effect: taint.effect! }), ''])

    const texts = listTaintTexts(chart, taint)
    return taint.outcome === 'blocks'
      ? createVerdict(false, [...texts, 'taint'])
      : createVerdict(true, [t('is-tolerated', { name: formatTaint(taint) }), formatTaint(taint), texts.at(-1)!])
  }

  return [
    {
      id: 'taints',
      plugin: TAINT_TOLERATION,
      labels: [t(isAdmission(chart) ? 'row.no-execute' : 'row.taints')],
      getCell,
    },
  ]
}

function createLabelRow(t: Translate, comparison: LabelComparison): FilterRow {
  const findNode = ({ name }: CandidateNode) => comparison.nodes.find(node => node.name === name)!
  const keys = comparison.nodes[0]!.labels.map(({ name }) => name)

  // Among several keys, a bare value would say nothing.
  const listTexts = (labels: ComparedNode['labels']) =>
    keys.length > 1 ? [listLabelTexts(t, labels)[0]!, ''] : listLabelTexts(t, labels)
  const createKeyRow = (key: string, index: number): Row => {
    const getValue = (node: CandidateNode) => listLabelTexts(t, [findNode(node).labels[index]!]).slice(1)
    return {
      id: `labels/${index}`,
      labels: [key, stripPrefix(key)],
      getValue,
      getCell: node => ({ texts: getValue(node) }),
    }
  }

  return {
    id: 'labels',
    plugin: NODE_AFFINITY,
    labels: [t('row.labels')],
    details: keys.length > 1 ? keys.map(createKeyRow) : undefined,
    getValue: node => (keys.length > 1 ? [] : listTexts(findNode(node).labels)),
    getCell(node) {
      const { isMatch, labels } = findNode(node)
      return createVerdict(isMatch, listTexts(labels.filter(label => label.isDeciding)))
    },
  }
}

/** A node's labels with their keys, and then without. */
export function listLabelTexts(t: Translate, labels: ComparedNode['labels']): string[] {
  const pairs = labels.map(label => formatLabel(t, label))
  const values = labels.map(({ value }) => (value === undefined ? t('unlabelled') : value || '""'))

  return [pairs.join(', '), ...listNameTexts(values)]
}

function getPodCount({ nodes }: SchedulingChart): NodeResource {
  return listResources(nodes[0]!).at(-1)!
}

function listShortResources({ nodes }: SchedulingChart): NodeResource[] {
  const short = nodes.flatMap(node =>
    listResources(node).filter(({ name }) => parseShortages(getRejection(node)).includes(name)),
  )
  return [...new Map(short.map(resource => [resource.name, resource])).values()]
}

function createResourceRow(t: Translate, { name, unit, request }: NodeResource): FilterRow {
  const params = { quantity: t('quantity', { unit, count: request }), count: request }
  const resource = name.replace('ephemeral-', '')
  const getValue = (node: CandidateNode) =>
    listResources(node).flatMap(amounts => (amounts.name === name ? listFreeTexts(t, amounts) : []))

  return {
    id: name,
    plugin: RESOURCES_FIT,
    labels: [t('row.resource', { ...params, resource }), t('row.resource', { ...params, resource: '' })],
    getValue,
    getCell: node => createVerdict(!parseShortages(getRejection(node)).includes(name), getValue(node)),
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
    cause: kind,
    labels: ['long', 'short'].map(length => t(`row.${kind}`, { length, selector, topology, maxSkew })),
    details: kind === 'spread' ? [createDetail('count'), createDetail('min')] : undefined,
    getCell: node => createVerdict(getResult(node).isMet, listResultTexts(t, rule, getResult(node))),
  }
}

function listResultTexts(t: Translate, rule: PodRule, { domain, pods, isMet, skew }: PodRuleResult): string[] {
  if (domain === undefined) return listLabelTexts(t, [{ name: rule.topologyKey ?? 'hostname', isDeciding: true }])
  if (skew) return [`${skew.count} − ${skew.min} = ${skew.count - skew.min}`]
  if (pods.length === 0) return rule.kind === 'podAffinity' ? [t(isMet ? 'first-pod' : 'no-pod'), ''] : []

  const params = { kind: rule.kind, pods: pods.join(', '), count: pods.length }
  return [t('nearby', { ...params, domain: rule.topologyKey ? domain : 'node' }), ...listNameTexts(pods)]
}

/** Returns at most `count` rows, of which the last stands for all that don't fit. */
export function fitFilterRows(t: Translate, rows: readonly FilterRow[], count: number): Row[] {
  const detailed = rows.flatMap(row => [...(row.details ?? []), row])
  if (detailed.length <= count) return detailed
  if (rows.length <= count) return [...rows]

  const merged = rows.slice(count - 1)
  const getCell = (node: CandidateNode) => {
    const findRow = (state: Cell['state']) => merged.find(row => row.getCell(node)?.state === state)
    const failed = findRow('failed')
    if (!failed) return findRow('muted')?.getCell(node) ?? createVerdict(true)

    // Without its own heading, a bare value would say nothing.
    const { texts } = failed.getCell(node)!
    if (failed.plugin === RESOURCES_FIT) return createVerdict(false, [...texts.slice(0, 1), stripPrefix(failed.id)])
    if (failed.plugin === TAINT_TOLERATION)
      return createVerdict(
        false,
        texts.filter(text => text.startsWith('taint')),
      )
    return createVerdict(false, [t('rejected', { cause: failed.cause ?? failed.plugin, resource: '' })])
  }
  const labels = [t('row.filters', { others: count - 1 })]

  return [...rows.slice(0, count - 1), { id: 'filters', labels, getCell }]
}
