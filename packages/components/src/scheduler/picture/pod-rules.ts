/** What a pod asks for, in plain words. */
import type { CandidateNode, LabelRule, PodRule, SchedulingChart } from '#scenes/frames'
import type { Translate } from './text.ts'
import {
  findRejectionCause,
  MISSING_CLAIM,
  NODE_UNSCHEDULABLE,
  stripPrefix,
  UNBOUND_CLAIM,
  VOLUME_BINDING,
} from '../script/scheduler-filters.ts'
import { NODE_AFFINITY, RESOURCES_FIT, TAINT_TOLERATION } from '../script/scheduler-plugins.ts'
import { hasRequests } from './select-resources.ts'
import { formatAmount, formatTaint, listNameTexts } from './text.ts'

export interface RuleText {
  /** That of the rejections that it causes, if it is required. */
  id: string
  /** From the fullest wording to the shortest. */
  texts: string[]
}

/** A selector such as `app=web`, whose value names the pods. */
const RE_APP_LABEL = /^(?:app|k8s-app|app\.kubernetes\.io\/name)=([\w.-]+)$/
/** `disk: ssd` from a `nodeSelector`, or `zone In b`. */
const RE_ONE_VALUE = /(?:: | In )(?=[^,]+$)/
const RE_EXISTS = / ?Exists$/

function formatTerms(t: Translate, { terms }: LabelRule): string {
  const format = (requirement: string) => stripPrefix(requirement).replace(RE_ONE_VALUE, '=')
  return terms.map(requirements => requirements.map(format).join(', ')).join(` ${t('rule.or')} `)
}

function describePodRule(t: Translate, { podRules }: SchedulingChart, rule: PodRule): RuleText {
  const { kind, isRequired, selector, topologyKey = 'node', maxSkew = 0, minDomains = 0 } = rule
  const app = RE_APP_LABEL.exec(selector)?.[1] ?? selector
  const params = {
    subject: rule.matchesSelf ? 'same' : 'other',
    mode: isRequired ? 'required' : 'preferred',
    selector: app,
    topology: stripPrefix(topologyKey),
    maxSkew,
    minDomains,
  }

  return {
    id: `rule-${podRules!.indexOf(rule)}`,
    texts: [t(`rule.${kind}`, params), t('rule.name', { kind })],
  }
}

/** The heaviest preference comes first, because the card may have no room for the others. */
function describeLabelRules(t: Translate, rules: readonly LabelRule[]): RuleText[] {
  const required = rules.filter(({ source }) => source !== 'preferred')
  const preferred = rules.filter(rule => !required.includes(rule)).sort((a, b) => b.weight! - a.weight!)
  const listTexts = (rule: LabelRule) =>
    [preferred.length > 1 ? rule.weight! : 0, 0].map(weight =>
      t('rule.prefers', { labels: formatTerms(t, rule), weight }),
    )

  return [
    ...required.map(rule => ({
      id: NODE_AFFINITY,
      texts: [
        t('rule.needs', { what: formatTerms(t, rule) }),
        rule.source === 'required' ? 'nodeAffinity' : rule.source,
      ],
    })),
    ...preferred.map(rule => ({ id: 'preferred', texts: listTexts(rule) })),
  ]
}

/** Such as `2 CPUs, 1 GiB`. */
export function describeRequests(t: Translate, { nodes }: SchedulingChart): string[] {
  const requested = nodes[0]!.resources.filter(({ name, request }) => name !== 'pods' && request > 0)
  if (requested.length === 0) return []

  const amounts = requested.map(({ name, unit, request }) => {
    const quantity = formatAmount(t, unit, request)
    const isUnnamed = name === 'ephemeral-storage' || (name === 'cpu' && !Number.isInteger(request))
    return isUnnamed ? t('rule.request', { quantity, resource: unit }) : quantity
  })

  return listNameTexts(amounts)
}

/** The rules that the author wrote, and the request that the score assumes for a pod without one. */
export function listPodRules(t: Translate, chart: SchedulingChart): RuleText[] {
  const { pod, podRules = [], stage, nodes } = chart
  const isAssumed = stage === 'score' && pod.requests === '' && hasRequests(nodes)
  const { labelRules = [], volumeRules = [], tolerations = [], priority, preemptionPolicy } = pod
  const createRule = (id: string, texts: string[]): RuleText => ({ id, texts })
  const tolerated = tolerations.map(text => text.replace(RE_EXISTS, '') || t('rule.every-taint'))
  const listTolerations = () => listNameTexts([...new Set(tolerated)]).map(taints => t('rule.tolerates', { taints }))

  return [
    ...podRules.flatMap(rule => (rule.kind === 'refusal' ? [] : describePodRule(t, chart, rule))),
    ...describeLabelRules(t, labelRules),
    ...volumeRules.map(rule => createRule(VOLUME_BINDING, [t('rule.volume', { labels: formatTerms(t, rule) }), 'PV'])),
    ...(tolerations.length > 0 ? [createRule('tolerations', listTolerations())] : []),
    ...(priority ? [createRule('priority', [t('rule.priority', { priority })])] : []),
    ...(preemptionPolicy === 'Never' ? [createRule('preemptionPolicy', [t('rule.never-preempts')])] : []),
    ...(isAssumed ? [createRule('assumed', [t('rule.assumed')])] : []),
  ]
}

function describeBlockingRule(t: Translate, chart: SchedulingChart, node: CandidateNode): RuleText[] {
  const cause = findRejectionCause(chart, node)
  if (!cause) return []

  const { id, plugin, rule } = cause
  if (rule) return [describePodRule(t, chart, rule)]

  const written = listPodRules(t, chart).filter(candidate => candidate.id === id)
  if (written.length > 0) return written

  if (plugin === RESOURCES_FIT) {
    const { name, unit, request } = node.resource
    const resource = name === 'cpu' && Number.isInteger(request) ? '' : stripPrefix(name).replace('ephemeral-', '')
    return [{ id, texts: [t('rule.room', { resource, quantity: formatAmount(t, unit, request) }), t('no-room')] }]
  }

  if (plugin === TAINT_TOLERATION && node.taint)
    return [{ id, texts: [t('rule.intolerant', { taint: formatTaint(node.taint) }), 'taint'] }]
  if (plugin === NODE_UNSCHEDULABLE) return [{ id, texts: [t('rule.cordon'), t('cordoned')] }]
  if (id === UNBOUND_CLAIM || id === MISSING_CLAIM) return [{ id, texts: [t('rule.claim'), 'PVC'] }]

  return [{ id, texts: [t('verdict', { cause: id, length: 'long', selector: '', skew: 0, maxSkew: 0 })] }]
}

/** The rules that hold a Pending pod back. The one that rules out the most nodes comes first. */
export function listBlockingRules(t: Translate, chart: SchedulingChart): RuleText[] {
  const rules = chart.nodes.flatMap(node => describeBlockingRule(t, chart, node))
  const count = ({ id }: RuleText) => rules.filter(other => other.id === id).length

  return [...new Map(rules.map(rule => [rule.texts[0], rule])).values()].sort((a, b) => count(b) - count(a))
}
