/** Says in a few words how a node fared in the filters. Each list of texts goes from the fullest wording to the shortest. */
import type { CandidateNode, ComparedNode, PodRule, PodRuleResult, SchedulingChart } from '#scenes/frames'
import type { Translate } from './text.ts'
import {
  findRejectionCause,
  getRejection,
  MISSING_CLAIM,
  parseShortages,
  stripPrefix,
} from '../script/scheduler-filters.ts'
import { NODE_AFFINITY, RESOURCES_FIT, TAINT_TOLERATION } from '../script/scheduler-plugins.ts'
import { formatAmount, formatLabel, listNameTexts } from './text.ts'

const MAX_NAMED_PODS = 2

/** The labels that decide whether the node meets a rule, such as `disk=ssd, no gpu label`. */
export function listDecidingLabels(t: Translate, compared: ComparedNode | undefined): string[] {
  const labels = compared?.labels.filter(({ isDeciding }) => isDeciding) ?? []
  return labels.length > 0 ? listNameTexts(labels.map(label => formatLabel(t, label))) : []
}

/** Describes the node, not the rule: `has disk=hdd`. */
export function describeRequiredLabels(t: Translate, { requiredLabels }: CandidateNode, isMatch: boolean): string[] {
  const texts = listDecidingLabels(t, requiredLabels)
  const hasValue = requiredLabels?.labels.find(({ isDeciding }) => isDeciding)?.value !== undefined
  const sentences = hasValue ? texts.map(labels => t('jar.has', { labels })) : []

  // A rule may also select by the node's name.
  return [...sentences, ...texts, t(isMatch ? 'jar.matches' : 'jar.no-match')]
}

/** Names the pods that a rule finds on the node or in its domain: `web-1 is here`. */
export function describeNearbyPods(t: Translate, { kind, topologyKey }: PodRule, result: PodRuleResult): string[] {
  const domain = topologyKey ? `${stripPrefix(topologyKey)}=${result.domain}` : 'node'
  const count = result.pods.length
  const names = [...(count > MAX_NAMED_PODS ? [] : listNameTexts(result.pods)), t('quantity', { unit: 'pods', count })]

  return count > 0 ? names.map(pods => t('nearby', { kind, pods, count, domain })) : []
}

function describeShortage(t: Translate, node: CandidateNode, drawnResource: string | undefined): string[] {
  const isDrawn = parseShortages(getRejection(node)).includes(drawnResource ?? '')
  const drawn = isDrawn ? node.resources.find(({ name }) => name === drawnResource) : undefined
  const { name, unit, allocatable, requested } = drawn ?? node.resource
  const resource = stripPrefix(name).replace('ephemeral-', '')
  const count = allocatable - requested

  if (allocatable === 0 && name !== 'pods') return [t('jar.lacks', { resource })]
  if (count <= 0) return [name === 'cpu' && isDrawn ? t('jar.full') : t('none-free', { resource }), t('jar.full')]

  const params = { quantity: formatAmount(t, unit, count), count }
  const named = name === 'cpu' && Number.isInteger(count) ? '' : resource
  return [t('jar.only', { ...params, resource: named }), t('jar.only', { ...params, resource: '' }), t('no-room')]
}

/** Why the node is ruled out. It is empty if it isn't. */
export function describeRejection(
  t: Translate,
  chart: SchedulingChart,
  node: CandidateNode,
  drawnResource?: string,
): string[] {
  const cause = findRejectionCause(chart, node)
  if (!cause) return []

  const { id, plugin, rule, lacksDomain } = cause
  if (plugin === RESOURCES_FIT) return describeShortage(t, node, drawnResource)
  if (plugin === NODE_AFFINITY) return describeRequiredLabels(t, node, false)
  if (plugin === TAINT_TOLERATION && !chart.pod.tolerations?.length) return [t('jar.tainted')]
  if (id === MISSING_CLAIM) return [t('jar.missing-claim')]
  if (lacksDomain) return [t('no-label', { name: stripPrefix(rule!.topologyKey!) }), t('unlabelled')]

  const result = rule && node.ruleResults![chart.podRules!.indexOf(rule)]!
  const params = {
    cause: rule?.kind ?? id,
    selector: rule?.selector ?? '',
    skew: result?.skew ? result.skew.count - result.skew.min : 0,
    maxSkew: rule?.maxSkew ?? 0,
  }
  const reasons = ['long', 'short'].map(length => t('verdict', { ...params, length }))

  return rule && rule.kind !== 'spread' ? [...describeNearbyPods(t, rule, result!), ...reasons] : reasons
}

/** How a feasible node meets the rule that the author wrote, or else that the pod fits. */
export function describeFit(t: Translate, chart: SchedulingChart, node: CandidateNode): string[] {
  const { podRules = [], nodes, stage } = chart
  const index = podRules.findIndex(({ kind, isRequired }) => kind === 'podAffinity' && isRequired)
  const nearby = index < 0 ? [] : describeNearbyPods(t, podRules[index]!, node.ruleResults![index]!)
  const labels = node.requiredLabels?.isMatch ? describeRequiredLabels(t, node, true).slice(0, -1) : []

  // A toleration doesn't set the node apart from another whose taint is tolerated too.
  const isOnly = stage !== 'filter' && nodes.length > 1 && nodes.every(other => other === node || other.rejection)
  const tolerated = nodes.filter(({ taint }) => taint?.outcome === 'tolerated')
  const toleration = tolerated.includes(node) && (!isOnly || tolerated.length === 1) ? [t('jar.tolerated')] : []

  return [...nearby, ...toleration, ...labels, ...(isOnly ? [t('jar.only-fit')] : []), t('jar.fits')]
}
