/** Says why a pod went to its node or still waits. */
import type { CandidateNode, Phrase, SchedulingChart } from '#scenes/frames'
import type { DecisionChart } from '../../script/describe-decision.ts'
import type { NodeChange } from './compare-nodes.ts'
import type { PodChanges } from './list-pod-changes.ts'
import type { LabDecision } from './plan-steps.ts'
import { dropHash } from '#scenes/frames'
import { explainRejections } from '../../script/explain-rejections.ts'
import { describeWin } from '../../script/explain-win.ts'
import { FILTER_ORDER, findRejectionCause, getUncutName, NODE_UNSCHEDULABLE } from '../../script/scheduler-filters.ts'
import {
  getChosenNode,
  listFeasibleNodes,
  NODE_AFFINITY,
  RESOURCES_FIT,
  TAINT_TOLERATION,
} from '../../script/scheduler-plugins.ts'
import { compareNodes } from './compare-nodes.ts'
import { describePods, findController, findPod, sortByName } from './lab-pods.ts'

interface Caption {
  caption: string
  params: NonNullable<Phrase['params']>
}

const MAX_REASONS = 2
/** A Pending pod has no winner to explain, which leaves room for one more. */
const MAX_PENDING_REASONS = 3
/** In characters. A longer pod name leaves no room for what the picture shows anyway. */
const MAX_SHORT_NAME = 16

/** The change to a node that lifts each filter's rejection. */
const REMEDIES: Readonly<Record<string, readonly NodeChange['kind'][]>> = {
  [NODE_UNSCHEDULABLE]: ['uncordoned'],
  [TAINT_TOLERATION]: ['untainted'],
  [NODE_AFFINITY]: ['labelled', 'unlabelled'],
}

/** Above the node, the cause of a retry needn't name it. The picture describes a label or a nearby pod by itself. */
const NOTES_BY_CAUSE: Readonly<Record<string, string>> = {
  'retry.joined': 'node.joined',
  'retry.uncordoned': 'node.uncordoned',
  'retry.untainted': 'node.untainted',
  'retry.left': 'node.left',
}

/** Returns what a pod requires of a node's labels, such as `disk=ssd`, if that is a single requirement. */
function findOnlyLabelRule({ labelRules = [] }: SchedulingChart['pod']): string | undefined {
  const requirements = labelRules.filter(({ source }) => source !== 'preferred').flatMap(({ terms }) => terms.flat())
  return requirements.length === 1 ? requirements[0]!.replace(': ', '=') : undefined
}

/** The DaemonSet controller pins each of its pods to one node, and the scheduler checks no other. */
export function findPinnedNode({ attempt }: Pick<LabDecision, 'attempt'>): string | undefined {
  const isDaemon = findController(attempt.subject.pod)?.kind === 'DaemonSet'
  return isDaemon ? attempt.decision.preFilter.onlyNodes?.[0] : undefined
}

function selectCheckedNodes(decision: LabDecision): DecisionChart {
  const pinned = findPinnedNode(decision)
  return { ...decision.chart, nodes: decision.chart.nodes.filter(({ name }) => !pinned || name === pinned) }
}

function explainPending(decision: LabDecision): Caption {
  const chart = selectCheckedNodes(decision)
  const label = findOnlyLabelRule(chart.pod)
  const lacksLabel =
    label && !findPinnedNode(decision) && chart.nodes.every(({ rejection }) => rejection?.plugin === NODE_AFFINITY)
  const reasons = lacksLabel
    ? { key: 'outcome.no-label', params: { label } }
    : explainRejections(chart, MAX_PENDING_REASONS).reasons
  const pods = describePods(sortByName([decision.attempt.subject, ...decision.alike]))

  const { priority = 0, preemptionPolicy = '' } = decision.attempt.subject.pod.spec
  const isFull = chart.nodes.every(({ rejection }) => rejection?.plugin === RESOURCES_FIT)
  const outranks = decision.attempt.pods.some(({ nodeName, pod }) => nodeName && (pod.spec.priority ?? 0) < priority)
  const policy = isFull && outranks ? preemptionPolicy : ''
  return { caption: decision.previous ? 'still-pending' : 'pending', params: { ...pods, reasons, policy } }
}

/** Keeps only the node that passed the most filters, since the rule that rejected it is what holds the pod back. */
export function selectLastRejection(decision: LabDecision): SchedulingChart {
  const chart = selectCheckedNodes(decision)
  const getRank = ({ rejection }: CandidateNode) => FILTER_ORDER.indexOf(rejection?.plugin ?? '')
  const nodes = chart.nodes.toSorted((a, b) => getRank(b) - getRank(a)).slice(0, 1)

  return {
    ...chart,
    stage: 'filter',
    pod: { ...chart.pod, name: '' },
    nodes: nodes.map(node => ({ ...node, occupants: undefined, replicas: undefined })),
  }
}

function explainPreemption({ attempt: { subject, victims }, chart }: LabDecision): Caption {
  const node = getUncutName(chart.nodes.find(({ name }) => name === victims[0]!.nodeName)!)
  const priorities = {
    priority: subject.pod.spec.priority ?? 0,
    lower: Math.max(...victims.map(({ pod }) => pod.spec.priority ?? 0)),
  }

  return { caption: 'preempts', params: { ...describePods(victims), ...priorities, node } }
}

/** What has changed on the chosen node since it rejected the pod. */
function findRetryCause({ attempt, chart }: LabDecision, previous: LabDecision): Phrase | undefined {
  const chosen = getChosenNode(chart)
  const node = getUncutName(chosen)
  const earlier = previous.chart.nodes.find(({ name }) => name === chosen.name)
  if (!earlier) return { key: 'retry.joined', params: { node } }

  const cause = findRejectionCause(previous.chart, earlier)
  const remedies = REMEDIES[cause?.lacksDomain ? NODE_AFFINITY : (cause?.plugin ?? '')]
  if (remedies) {
    const change = compareNodes(previous.attempt.nodes, attempt.nodes).find(
      ({ node: name, kind }) => name === chosen.name && remedies.includes(kind),
    )
    return change && { key: `retry.${change.kind}`, params: { node, text: change.text ?? '' } }
  }

  if (cause?.rule?.kind === 'podAffinity') return { key: 'retry.near', params: { node, selector: cause.rule.selector } }

  const left = previous.attempt.pods.filter(pod => pod.nodeName === chosen.name && !findPod(attempt.pods, pod))
  return left.length > 0 ? { key: 'retry.left', params: { ...describePods(left), node } } : undefined
}

function explainScores(chart: DecisionChart): Caption {
  const { outcome, reasons } = explainRejections(chart, 1)
  const rejected = chart.nodes.filter(node => node.rejection)
  const hasOneCause = new Set(rejected.map(node => findRejectionCause(chart, node)!.id)).size === 1
  const hasRejections = outcome === 'explained' && hasOneCause && dropHash(chart.pod.name).length <= MAX_SHORT_NAME
  const win = describeWin(chart, hasRejections ? getUncutName(getChosenNode(chart)) : undefined)
  const caption = win.outcome === 'equal' ? 'tied' : 'scored'

  return { caption, params: { ...win, reasons, filtered: hasRejections ? 'yes' : 'no' } }
}

function explainChoice(decision: LabDecision): Caption {
  const { chart } = decision
  if (findPinnedNode(decision)) return { caption: 'daemon', params: {} }
  if (listFeasibleNodes(chart.nodes).length > 1) return explainScores(chart)

  const { taint } = getChosenNode(chart)
  const isKeptOffOthers = chart.nodes.every(({ rejection }) => !rejection || rejection.plugin === TAINT_TOLERATION)
  if (taint?.outcome === 'tolerated' && isKeptOffOthers) return { caption: 'tolerated', params: {} }

  const rule = findOnlyLabelRule(chart.pod)
  const rejections = chart.nodes.flatMap(({ rejection }) => rejection ?? [])
  if (rule && rejections.every(({ plugin }) => plugin === NODE_AFFINITY))
    return { caption: 'matched', params: { rule } }

  return { caption: 'only', params: explainRejections(chart, MAX_REASONS) }
}

function explainBinding(decision: LabDecision): Caption {
  const { attempt, chart, previous } = decision
  const choice = explainChoice(decision)
  const params = { ...choice.params, node: getUncutName(getChosenNode(chart)) }
  if (!previous) return { ...choice, params }

  const victims = previous.attempt.victims.filter(({ nodeName }) => nodeName === chart.chosen)
  const { priority = 0 } = attempt.subject.pod.spec
  if (victims.length > 0) return { caption: 'preempted', params: { ...params, ...describePods(victims), priority } }

  const cause = findRetryCause(decision, previous)
  if (!cause) return { ...choice, params }

  const isOnly = listFeasibleNodes(chart.nodes).length === 1
  const win = isOnly ? { outcome: 'only', reason: '' } : describeWin(chart)
  return { caption: 'retried', params: { ...params, ...win, cause } }
}

/** Recalls a preemption or a successful retry, if the command's last decision is only its aftermath. */
export function recallMainDecision(earlier: readonly LabDecision[], last: LabDecision): Phrase | undefined {
  const isPreemption = ({ caption }: Caption) => caption === 'preempted'
  if (isPreemption(explainLabDecision(last))) return undefined

  const bindings = earlier
    .filter(({ attempt }) => attempt.decision.schedulable && attempt.subject.uid !== last.attempt.subject.uid)
    .map(decision => explainLabDecision(decision))
  const isPending = !last.attempt.decision.schedulable
  const main = bindings.findLast(isPreemption) ?? bindings.findLast(({ caption }) => isPending && caption === 'retried')
  return main && { key: `earlier.${main.caption}`, params: main.params }
}

/** `replaced` is the name of the pod that this one replaces. */
export function explainLabDecision(decision: LabDecision, replaced?: string): Caption {
  const { decision: result, subject, victims } = decision.attempt
  const pod = dropHash(subject.name)
  const old = replaced && pod.length <= MAX_SHORT_NAME ? dropHash(replaced) : undefined

  const explainFailure = victims.length > 0 ? explainPreemption : explainPending
  const explanation = result.schedulable ? explainBinding(decision) : explainFailure(decision)
  const origin = old && { key: old === pod ? 'recreated' : 'replacement', params: { pod, replaced: old } }

  return { ...explanation, params: { ...explanation.params, pod, subject: origin || pod } }
}

/** A few words for the winner, if it is the only node that fits and the pod has no rule that explains that. */
export function explainOnlyFit({ caption, params }: Caption): Phrase | undefined {
  if (caption === 'preempted' || caption === 'daemon') return { key: `note.${caption}`, params }
  if (caption !== 'retried' || params.outcome !== 'only') return undefined

  const cause = params.cause as Phrase
  const key = NOTES_BY_CAUSE[cause.key]
  return key ? { key, params: cause.params } : undefined
}

/** The decision without its reasons, which are above the jars. */
export function summarizeDecision({ attempt, alike, chart }: LabDecision): Phrase {
  const chosen = chart.nodes.find(({ name }) => name === chart.chosen)
  const params = describePods([attempt.subject, ...alike])
  if (!chosen) return { key: 'scene.say.unschedulable-short', params }

  return { key: 'outcome.placed', params: { ...params, node: getUncutName(chosen) } }
}

/** The field of the new pods that the author most likely wants to teach. */
export function explainMainField(
  decisions: readonly LabDecision[],
  { created, replaced }: PodChanges,
): Phrase | undefined {
  const [first] = created
  const pod = decisions.find(({ attempt }) => attempt.subject.uid === first?.uid)?.chart.pod
  const owners = new Set(created.map(({ uid, pod }) => findController(pod)?.uid ?? uid))
  if (!first || !pod || owners.size > 1 || replaced.has(first.uid)) return undefined

  const written = {
    labels: findOnlyLabelRule(pod),
    tolerations: pod.tolerations?.length === 1 ? pod.tolerations[0]!.replace(' Exists', '') : undefined,
    priority: pod.priority,
  }
  // A DaemonSet's pods get rules that the author didn't write.
  const fields = { ...(findController(first.pod)?.kind !== 'DaemonSet' && written), requests: pod.requests }

  const [field, value] = Object.entries(fields).find(([, text]) => text && text !== 'Exists') ?? []
  return field ? { key: 'field', params: { ...describePods(created), field, value: value! } } : undefined
}
