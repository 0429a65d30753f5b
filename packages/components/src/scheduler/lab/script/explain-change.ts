/** Says what a command has changed, from the cluster's state before and after it. */
import type { Phrase, SchedulingChart, Text } from '#scenes/frames'
import type { NodeChange } from './compare-nodes.ts'
import type { Departure, PodChanges } from './list-pod-changes.ts'
import type { ObservedPod } from './observe-scheduler.ts'
import type { PlannedChange } from './plan-steps.ts'
import { compareNodes } from './compare-nodes.ts'
import { findOnlyLabelRule } from './explain-lab-decision.ts'
import { explainGates, explainObstacles, explainStaying, explainVersions, explainWaiting } from './explain-outcome.ts'
import { findPod } from './list-pod-changes.ts'
import { findController, isGated } from './name-pods.ts'
import { createPhrase, describePods, joinSentences, listNames } from './phrases.ts'

/** More don't fit in a caption. */
const MAX_SENTENCES = 3
/** These delete no pod themselves. */
const UPDATE_VERBS = ['scale', 'label', 'apply']

function explainNodes(changes: readonly NodeChange[], isAlone: boolean): Phrase {
  const [{ kind, text = '', effect = '' }] = changes as [NodeChange]
  const nodes = [...new Set(changes.filter(change => change.kind === kind).map(({ node }) => node))]
  const params = { nodes: listNames(nodes, 'nodes'), count: nodes.length, text, effect }

  return createPhrase(`change.${kind}`, { ...params, length: isAlone ? 'long' : 'short' })
}

/** Names the controller, if the command has only changed what that one wants. */
function explainDeletion({ command, rollout, before, after }: PlannedChange, pods: readonly Departure[]): Phrase {
  const params = describePods(pods)
  const controllers = pods.map(({ pod }) => findController(pod))
  const owner = controllers[0]?.kind
  const isUpdate = rollout || UPDATE_VERBS.includes(command?.verb ?? '')
  if (!isUpdate || !owner || controllers.some(controller => controller?.kind !== owner))
    return createPhrase('change.left.deleted', params)

  const nodes = [...new Set(pods.map(({ nodeName }) => nodeName ?? ''))]
  const changed = compareNodes(before.nodes, after.nodes).map(({ node }) => node)
  if (owner !== 'DaemonSet' || !nodes.every(node => changed.includes(node)))
    return createPhrase('change.left.surplus', { ...params, owner })

  const owners = new Set(controllers.map(controller => controller?.uid)).size
  return createPhrase('change.left.unselected', { ...params, owners, nodes: listNames(nodes, 'nodes') })
}

/** One sentence for each cause. */
function explainDepartures(change: PlannedChange, departures: readonly Departure[]): Phrase[] {
  return [...new Set(departures.map(({ cause }) => cause))].map(cause => {
    const pods = departures.filter(departure => departure.cause === cause)
    if (cause === 'deleted') return explainDeletion(change, pods)

    const { detail, nodeName: node = '' } = pods[0]!
    return createPhrase(`change.left.${cause}`, { ...describePods(pods), detail, node })
  })
}

function explainPodLabels({ command, before, after }: PlannedChange): Phrase[] {
  const getLabels = (observed?: ObservedPod) => JSON.stringify(observed?.pod.metadata.labels)
  const relabelled = before.pods.filter(
    pod => findPod(after.pods, pod) && getLabels(findPod(after.pods, pod)) !== getLabels(pod),
  )
  return command && relabelled.length > 0 ? [createPhrase('change.pod-labels', describePods(relabelled))] : []
}

function explainRollout({ rollout }: PlannedChange): Phrase[] {
  if (!rollout) return []

  const { workload, version, direction } = rollout
  return [createPhrase('change.rollout', { workload, version, direction })]
}

/** The field that the author most likely wants to teach. A DaemonSet's pods get rules that the author didn't write. */
function findMainField(pod: SchedulingChart['pod'], owner?: string): Phrase['params'] {
  const written = {
    labels: findOnlyLabelRule(pod),
    tolerations: pod.tolerations?.length === 1 ? pod.tolerations[0]!.replace(' Exists', '') : undefined,
    priority: pod.priority,
  }
  const fields = { ...(owner !== 'DaemonSet' && written), requests: pod.requests }

  const [field, value] = Object.entries(fields).find(([, text]) => text && text !== 'Exists') ?? []
  return field ? { field, value: value! } : undefined
}

function explainCreated({ decisions }: PlannedChange, { created, departures, replaced }: PodChanges): Phrase[] {
  const [first] = created
  if (!first) return []

  const params = describePods(created)
  const chart = decisions.find(({ attempt }) => attempt.subject.uid === first.uid)?.chart
  if (isGated(first.pod)) return [createPhrase('change.gated', params)]
  if (!chart) return [createPhrase(first.nodeName ? 'change.node-name' : 'change.other-scheduler', params)]

  const isReplacing = departures.some(({ isImmediate }) => isImmediate) && created.every(({ uid }) => replaced.has(uid))
  if (isReplacing) return [createPhrase('change.replaced', params)]

  const owners = new Set(created.map(({ pod }) => findController(pod)?.uid))
  const owner = owners.size === 1 ? findController(first.pod)?.kind : undefined
  const sentence = createPhrase('change.created', { ...params, owner: owner ?? 'none' })
  const field = (created.length === 1 || owner) && findMainField(chart.pod, owner)
  return field ? [sentence, createPhrase('change.field', { ...params, ...field })] : [sentence]
}

function explainNoChange({ command, after }: PlannedChange): Phrase {
  if (command) return createPhrase('change.none')

  const count = after.pods.filter(({ nodeName }) => nodeName).length
  return createPhrase('change.start', { count, nodes: after.nodes.length })
}

export function explainChange(change: PlannedChange, pods: PodChanges): Text {
  const isOutcome = change.decisions.length === 0
  const nodeChanges = compareNodes(change.before.nodes, change.after.nodes)
  const departures = pods.departures.filter(({ isImmediate, cause }) => isImmediate || isOutcome || cause === 'expired')

  const effects = [
    ...explainPodLabels(change),
    ...explainGates(pods),
    ...explainRollout(change),
    ...explainDepartures(change, departures),
    ...(change.refused?.length ? explainObstacles(change) : []),
    ...explainStaying(pods),
    ...explainCreated(change, pods),
  ]
  const sentences = nodeChanges.length > 0 ? [explainNodes(nodeChanges, effects.length === 0), ...effects] : effects
  if (sentences.length === 0) sentences.push(explainNoChange(change))
  if (isOutcome && !change.refused?.length) sentences.push(...explainObstacles(change))
  if (isOutcome) sentences.push(...explainVersions(change), ...explainWaiting(change, pods.created))

  return joinSentences(sentences.slice(0, MAX_SENTENCES))
}
