/** Lists the pods in a node's jar, from the floor up. */
import type { CandidateNode, NodePod, NodeResource, SchedulingChart } from '#scenes/frames'
import type { JarPod, PodColour } from '#scenes/jars'
import type { Translate } from './text.ts'
import { getRejection, parseShortages } from '../script/scheduler-filters.ts'
import { isBoundTo } from '../script/scheduler-plugins.ts'
import { formatAmount, listNameTexts } from './text.ts'

export interface JarContext {
  t: Translate
  chart: SchedulingChart
  node: CandidateNode
  /** Missing if the pods are hexagons. */
  resource?: NodeResource
  /** By owner. */
  colours: ReadonlyMap<string, PodColour>
}

/** With more pods that no rule is about, a jar with a capacity only counts them. */
const MAX_UNRELATED_PODS = 4
const MIN_AMOUNT = 1e-6
const TRIAL_STAGES: readonly SchedulingChart['stage'][] = ['filter', 'score', 'preferred', 'total']

function describeAmount({ t, resource }: JarContext, amount: number): Pick<JarPod, 'amount' | 'amountText'> {
  const hasText = resource && resource.name !== 'pods' && amount > 0
  return { amount, amountText: hasText ? formatAmount(t, resource.unit, amount) : undefined }
}

function describeOccupant(context: JarContext, pod: NodePod): JarPod {
  const { t, chart, node, resource, colours } = context
  const { name, priority, isMatch, isVictim, owner = '' } = pod
  const amount = pod.amounts?.[resource?.name ?? ''] ?? pod.amount
  const evictedState = isBoundTo(chart, node) ? 'left' : 'leaving'

  return {
    id: name ?? '',
    texts: name ? listNameTexts([name]) : [t('requested'), t('others')],
    state: isVictim && node.victims ? evictedState : 'bound',
    ...describeAmount(context, amount),
    detail: chart.pod.priority && !node.replicas?.includes(name!) ? t('rule.priority', { priority }) : undefined,
    colour: colours.get(owner),
    isStarting: node.replicas?.includes(name!),
    isEmphasized: isMatch,
  }
}

/** What the pods without a block of their own request. */
function describeRest(context: JarContext, named: readonly JarPod[], unnamedCount: number): JarPod[] {
  const { t, resource } = context
  const amount = named.reduce((rest, pod) => rest - pod.amount!, resource?.requested ?? 0)
  const texts =
    unnamedCount > 1 ? [t('quantity', { unit: 'pods', count: unnamedCount })] : [t('requested'), t('others')]

  return amount > MIN_AMOUNT ? [{ id: '', texts, state: 'other', ...describeAmount(context, amount) }] : []
}

/** The pod is tried on each feasible node. Where some room is free but not enough, it sticks out. */
function getIncomingState({ chart, node, resource }: JarContext): JarPod['state'] | undefined {
  const { stage, target, chosen } = chart
  if (isBoundTo(chart, node)) return 'bound'
  if (target && node.name !== target.node) return undefined
  if (!getRejection(node)) return TRIAL_STAGES.includes(stage) ? 'trial' : undefined

  const isShort = resource && parseShortages(node.rejection).includes(resource.name)
  const isExplained = stage === 'filter' || (!chosen && (stage === 'unschedulable' || stage === 'next'))
  return isShort && isExplained && resource.requested < resource.allocatable ? 'refused' : undefined
}

function listIncomingPods(context: JarContext): JarPod[] {
  const { chart, node, resource } = context
  const createPod = (name: string, state: JarPod['state']): JarPod => ({
    id: name,
    texts: listNameTexts([name]),
    state,
    ...describeAmount(context, resource?.request ?? 0),
    isStarting: chart.pod.phase !== 'Running',
  })

  const state = getIncomingState(context)
  const later = chart.laterPods?.filter(pod => pod.node === node.name) ?? []
  return [...(state ? [createPod(chart.pod.name, state)] : []), ...later.map(({ name }) => createPod(name, 'bound'))]
}

export function listJarPods(context: JarContext): JarPod[] {
  const { t, node, resource } = context
  const occupants = node.occupants ?? []
  const isRelated = ({ isMatch, isVictim }: NodePod) => isMatch || Boolean(isVictim && node.victims)

  const unrelated = occupants.filter(pod => pod.name && !isRelated(pod))
  const isCrowded = resource !== undefined && unrelated.length > MAX_UNRELATED_PODS
  const shown = [...(isCrowded ? [] : unrelated), ...occupants.filter(isRelated)]
  const named = shown.map(pod => describeOccupant(context, pod))

  const evicted = (node.evicted ?? []).map((name): JarPod => {
    const texts = listNameTexts([name])
    return { id: name, texts: [t('evicted', { pods: name, count: 1 }), ...texts], state: 'left' }
  })

  const rest = describeRest(context, named, isCrowded ? occupants.length - shown.length : 0)
  return [...rest, ...named, ...evicted, ...listIncomingPods(context)]
}
