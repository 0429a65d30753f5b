/** Says how a command has ended, including what it didn't change. */
import type { Phrase, Text } from '#scenes/frames'
import type { PodChanges } from './list-pod-changes.ts'
import type { ObservedPod } from './observe-scheduler.ts'
import type { LabDecision, PlannedChange } from './plan-steps.ts'
import { findRejectionCause, getUncutName } from '../../script/scheduler-filters.ts'
import { compareNodes } from './compare-nodes.ts'
import { recallMainDecision } from './explain-lab-decision.ts'
import { EVICTIONS, findPod } from './list-pod-changes.ts'
import { createPhrase, describePods, joinSentences } from './phrases.ts'

/** These keep new pods off a node, but evict none. */
const BARRIERS = ['cordoned', 'tainted', 'unlabelled']
/** With more clauses, a decision leaves no room for another sentence. */
const MAX_CAUSES = 2

/** Names the pods that are still Pending after the change. */
export function explainWaiting({ after }: PlannedChange, except: readonly ObservedPod[]): Phrase[] {
  const waiting = after.pods.filter(pod => !pod.nodeName && !findPod(except, pod))
  return waiting.length > 0 ? [createPhrase('change.waiting', describePods(waiting))] : []
}

export function explainStaying({ staying }: PodChanges): Phrase[] {
  return [...new Set(staying.map(({ reason }) => reason))].map(reason =>
    createPhrase(`change.stays.${reason}`, describePods(staying.filter(pod => pod.reason === reason))),
  )
}

export function explainGates({ ungated }: PodChanges): Phrase[] {
  return ungated.length > 0 ? [createPhrase('change.ungated', describePods(ungated))] : []
}

/** Explains one obstacle, on the command's own node if that has one. */
export function explainObstacles({ obstacles, command }: PlannedChange): Phrase[] {
  const obstacle = obstacles.find(({ node }) => command?.line.includes(node)) ?? obstacles[0]
  return obstacle ? [createPhrase(`outcome.${obstacle.kind}`, obstacle.params)] : []
}

/** Names the pods that have stayed on a node since one of the changes closed it to pods like the next one. */
function explainSurvivors(changes: readonly PlannedChange[]): Phrase[] {
  const { after, decisions } = changes.at(-1)!
  const rejected = decisions.at(-1)?.chart.nodes.filter(({ rejection }) => rejection) ?? []
  const hasSurvived = (pod: ObservedPod, change: PlannedChange) =>
    findPod(change.before.pods, pod)?.nodeName &&
    compareNodes(change.before.nodes, change.after.nodes).some(
      ({ node, kind }) => node === pod.nodeName && BARRIERS.includes(kind),
    )

  const survivors = after.pods
    .filter(({ nodeName, pod }) => pod.status?.phase === 'Running' && rejected.some(({ name }) => name === nodeName))
    .filter(pod => changes.some(change => hasSurvived(pod, change)))
  const refused = changes.flatMap(change => change.refused ?? [])
  const cause = survivors.every(({ pod }) => refused.includes(pod.metadata.name!)) ? 'budget' : 'none'
  return survivors.length > 0 ? [createPhrase('outcome.running', { ...describePods(survivors), cause })] : []
}

/** Says whether a rollout has replaced all pods, or which ones still have an earlier version. */
export function explainVersions({ rollout }: PlannedChange): Phrase[] {
  if (!rollout || rollout.running.length === 0) return []

  const { workload, running, runningVersion: version, direction, isComplete } = rollout
  const state = version === rollout.version ? 'new' : 'old'
  const params = { ...describePods(running), workload, version, direction, state }
  return [createPhrase(isComplete ? 'outcome.rolled-out' : 'outcome.version', params)]
}

/** The decision without its reasons, which are above the jars. */
function summarizeDecision({ attempt, alike, chart }: LabDecision): Phrase {
  const chosen = chart.nodes.find(({ name }) => name === chart.chosen)
  const params = describePods([attempt.subject, ...alike])
  return chosen
    ? createPhrase('outcome.placed', { ...params, node: getUncutName(chosen) })
    : createPhrase('outcome.pending', params)
}

/**
 * The PDF prints only a command's last step, so its caption adds what the earlier ones would have said.
 * `sentence` explains the last decision of the last of `changes`.
 */
export function explainOutcome(changes: readonly PlannedChange[], pods: PodChanges, sentence: Phrase): Text {
  const change = changes.at(-1)!
  const last = change.decisions.findLast(({ hasStep }) => hasStep)!
  // Beside another sentence, there is no room to say which pod it replaces.
  const pod = sentence.params!.pod as Text
  const withSubject = (subject: Text) => ({ ...sentence, params: { ...sentence.params, subject } })
  const short = withSubject(pod)
  if (pods.ungated.length === 1 && findPod(pods.ungated, last.attempt.subject))
    return withSubject(createPhrase('ungated', { pod }))

  const main = recallMainDecision(change.decisions, last) ?? explainGates(pods)[0]
  if (main) return joinSentences([main, short])

  const causes = new Set(last.chart.nodes.flatMap(node => findRejectionCause(last.chart, node)?.id ?? []))
  const isLong = causes.size > MAX_CAUSES
  const results = [...explainObstacles(change), ...explainVersions(change)]
  const isSummary = isLong || last.chart.chosen !== undefined || change.obstacles.length > 0
  if (results.length > 0) return joinSentences([isSummary ? summarizeDecision(last) : short, ...results])

  const [waiting] = explainWaiting(change, [last.attempt.subject, ...last.alike])
  if (waiting) return joinSentences([sentence, waiting])

  const [staying] = explainStaying(pods)
  const evicted = pods.departures.filter(({ cause }) => EVICTIONS.includes(cause))
  if (staying && evicted.length > 0) {
    const eviction = createPhrase('outcome.evicted', { ...describePods(evicted), cause: evicted[0]!.cause })
    return joinSentences([eviction, staying, summarizeDecision(last)])
  }

  const unchanged = staying ?? explainSurvivors(changes)[0]
  return unchanged && !isLong ? joinSentences([short, unchanged]) : sentence
}
