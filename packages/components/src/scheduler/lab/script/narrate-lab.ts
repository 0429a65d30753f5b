/** Selects the narrator's statements for a command's first and last step, and adds the reasons of its decisions. */
import type { Statement } from '#live/narrate'
import type { ClusterState, PodNames } from '#live/records'
import type { Phrase, Text } from '#scenes/frames'
import type { ObservedPod } from './lab-pods.ts'
import type { PodChanges } from './list-pod-changes.ts'
import type { GetVersion } from './number-versions.ts'
import type { PlannedChange } from './plan-steps.ts'
import { createStatement, describeState, narrate, omitPrivate, toCaption } from '#live/narrate'
import { dropHash } from '#scenes/frames'
import { findRejectionCause } from '../../script/scheduler-filters.ts'
import { compareNodes } from './compare-nodes.ts'
import { explainMainField, findPinnedNode, recallMainDecision, summarizeDecision } from './explain-lab-decision.ts'
import { describePods, findPod, getWorkloadId } from './lab-pods.ts'

export interface Narration {
  /** Up to the one that is being shown. */
  changes: PlannedChange[]
  names: PodNames
  getVersion: GetVersion
}

/** Scheduling fields, and Kubernetes' own words. */
const PUBLIC_PARAMS = ['node', 'taints', 'labels', 'effect', 'kind', 'reason']
const RE_RESULT = /^(?:budget|rollout-complete|rollout-unfinished|then-fails)/
const RE_EVICTION = /^(?:evict|taint-evict|toleration)$/
/** The command line or the picture says much of these, so they give way to what neither shows. */
const REACTION_PRIORITIES: Readonly<Record<string, number>> = {
  'create-workload': 2,
  'scale': 2,
  'node-cordoned': 2,
  'node-tainted': 2,
  'rollout-up': 2,
  'replace': 1,
  'toleration': 0,
}
/** A lab draws no ReplicaSets. */
const RE_REPLICA_SET = /^(?:create|scale)-replicaset$/
const RE_STAYING = /^(?:stays|tolerates)$/
/** These keep new pods off a node, but evict none. */
const BARRIERS = ['cordoned', 'tainted', 'unlabelled']
/** With more clauses, a decision leaves no room for another sentence. */
const MAX_CAUSES = 2

const toStatement = (priority: number, text: Phrase) => createStatement(priority, 'captions.decision', { text })

function select(statements: readonly Statement[], pattern: RegExp): Statement[] {
  return statements.filter(({ key }) => pattern.test(key)).map(statement => ({ ...statement, priority: 1 }))
}

/** A lab shows a template's version, where the narrator names its image. */
function addVersion({ changes, getVersion }: Narration, statement: Statement): Statement {
  const { key, params } = statement
  const { before, after } = changes.at(-1)!
  const newest = after.pods.findLast(pod => getWorkloadId(pod)?.endsWith(`/${params.name}`))
  const version = newest && getVersion(newest).version
  if (!version) return statement

  const image = { key: 'version', params: { version } }
  if (key === 'template' && !findPod(before.pods, newest))
    return { ...statement, key: 'image', params: { ...params, image } }
  return params.image === newest.pod.spec.containers[0]!.image
    ? { ...statement, params: { ...params, image } }
    : statement
}

/** Describes the last of the changes, between two of its states. */
function narrateBetween(narration: Narration, before: ClusterState, after: ClusterState): Statement[] {
  const { record, line = '' } = narration.changes.at(-1)!
  const getLabel = (uid: string) => dropHash(narration.names.pods.get(uid)?.numbered ?? '')

  const shownNames = [before, after].flatMap(({ nodes, workloads, pods }) => [
    ...Object.keys(nodes),
    ...Object.values(workloads).map(({ name }) => name),
    ...Object.keys(pods).map(getLabel),
  ])
  const isPublic = (text: string, param: string) =>
    PUBLIC_PARAMS.includes(param) || shownNames.includes(text) || line.includes(text)

  const statements = narrate({ record, before, after, getLabel }).map(statement => addVersion(narration, statement))
  return omitPrivate(statements, isPublic)
}

/** Outside a rollout, a failing container is beside the point: labs often have placeholder images. */
function narrateCommand(narration: Narration): Statement[] {
  const { record, obstacles } = narration.changes.at(-1)!
  const isStuck = obstacles.some(({ kind }) => kind === 'stuck')
  return narrateBetween(narration, record.states[0], record.states.at(-1)!).filter(
    ({ key }) => key !== 'cannot-start' || isStuck,
  )
}

/** Says why a pod is replaced long after its node has failed. */
function narrateLostNode(narration: Narration): Statement[] {
  const { facts, states } = narration.changes.at(-1)!.record
  const loss = facts.find(({ type }) => type === 'node-lost')
  if (!loss) return []

  const since = states.find(({ time }) => time >= loss.time)!
  const later = narrateBetween(narration, since, states.at(-1)!)
  return [createStatement(2, 'node-not-ready', { node: loss.id }), ...select(later, RE_EVICTION)]
}

/** One sentence for all evicted pods leaves room for those that stay. */
function mergeEvictions(statements: readonly Statement[]): Statement[] {
  const evictions = select(statements, RE_EVICTION)
  const pods = evictions.flatMap(({ params }) => params.pods ?? [])
  const main = evictions.find(({ key }) => key !== 'toleration') ?? evictions[0]
  return main ? [{ ...main, params: { ...main.params, pods } }] : []
}

/** Names the pods that are still Pending after the change. */
function listWaiting({ after }: PlannedChange, except: readonly ObservedPod[]): Statement[] {
  const pods = after.pods.filter(pod => !pod.nodeName && !findPod(except, pod)).map(({ name }) => dropHash(name))
  return pods.length > 0 ? [createStatement(2, 'still-waits', { pods })] : []
}

/** Names the pods that have stayed on a node since one of the changes closed it to pods like the next one. */
function listSurvivors(changes: readonly PlannedChange[]): Statement[] {
  const { after, decisions } = changes.at(-1)!
  const last = decisions.at(-1)!
  const rejected = findPinnedNode(last) ? [] : last.chart.nodes.filter(({ rejection }) => rejection)
  const hasSurvived = (pod: ObservedPod, change: PlannedChange) =>
    findPod(change.before.pods, pod)?.nodeName &&
    compareNodes(change.before.nodes, change.after.nodes).some(
      ({ node, kind }) => node === pod.nodeName && BARRIERS.includes(kind),
    )

  const survivors = after.pods
    .filter(({ nodeName, pod }) => pod.status?.phase === 'Running' && rejected.some(({ name }) => name === nodeName))
    .filter(pod => !pod.pod.metadata.deletionTimestamp && changes.some(change => hasSurvived(pod, change)))
  if (survivors.length === 0) return []

  const refused = changes.flatMap(change => change.refused)
  const cause = survivors.every(({ pod }) => refused.includes(pod.metadata.name!)) ? 'budget' : 'none'
  return [toStatement(1, { key: 'outcome.running', params: { ...describePods(survivors), cause } })]
}

function narrateReaction(narration: Narration, pods: PodChanges): Statement[] {
  const { record, decisions } = narration.changes.at(-1)!
  const rank = (statement: Statement) => ({
    ...statement,
    priority: REACTION_PRIORITIES[statement.key] ?? statement.priority,
  })

  const reaction = narrateBetween(narration, record.states[0], pods.reaction).filter(
    ({ key }) => !RE_REPLICA_SET.test(key),
  )
  // A pod that leaves later has no step of its own.
  const expiries = narrateCommand(narration).filter(({ key }) => key === 'toleration')
  const field = explainMainField(decisions, pods)

  return [...[...reaction, ...expiries].map(rank), ...(field ? [toStatement(1, field)] : [])]
}

/** The caption of a command's first step. Without a decision, it is the only one. */
export function narrateChange(narration: Narration, pods: PodChanges): Text {
  const change = narration.changes.at(-1)!
  if (change.decisions.length > 0) {
    const statements = narrateReaction(narration, pods)
    return toCaption(statements.length > 0 ? statements : describeState(pods.reaction))
  }

  const statements = narrateCommand(narration)
  const told = statements.length > 0 ? statements : describeState(change.record.states.at(-1)!)
  return toCaption([...told, ...listWaiting(change, pods.created)])
}

/**
 * The PDF prints only a command's last step, so its caption adds what the earlier ones would have said.
 * `sentence` explains the command's last decision.
 */
export function narrateOutcome(narration: Narration, pods: PodChanges, sentence: Phrase): Text {
  const change = narration.changes.at(-1)!
  const last = change.decisions.findLast(({ hasStep }) => hasStep)!
  // Beside another sentence, there is no room to say which pod it replaces.
  const pod = sentence.params!.pod as Text
  const withSubject = (subject: Text) => ({ ...sentence, params: { ...sentence.params, subject } })
  if (pods.ungated.length === 1 && findPod(pods.ungated, last.attempt.subject))
    return withSubject({ key: 'ungated', params: { pod } })

  const statements = narrateCommand(narration)
  const causes = new Set(last.chart.nodes.flatMap(node => findRejectionCause(last.chart, node)?.id ?? []))
  const isLong = causes.size > MAX_CAUSES
  const summary = toStatement(0, summarizeDecision(last))
  const short = isLong ? summary : toStatement(0, withSubject(pod))

  const main = recallMainDecision(change.decisions, last)
  const earlier = main ? [toStatement(1, main)] : select(statements, /^ungated$/)
  if (earlier.length > 0) return toCaption([...earlier, short])

  const loss = narrateLostNode(narration)
  if (loss.length > 0) return toCaption([...loss, summary])

  const scalings = select(statements, /^autoscale/)
  const results = [...select(statements, /^cannot-start$/), ...select(statements, RE_RESULT)]
  const isSummary = last.chart.chosen !== undefined || change.obstacles.length > 0
  if (scalings.length + results.length > 0) return toCaption([...scalings, isSummary ? summary : short, ...results])

  const waiting = listWaiting(change, [last.attempt.subject, ...last.alike])
  if (waiting.length > 0) return toCaption([toStatement(0, sentence), ...waiting])

  const staying = select(statements, RE_STAYING)
  if (staying.length > 0) return toCaption([...mergeEvictions(statements), staying[0]!, summary])

  const survivors = listSurvivors(narration.changes)
  if (survivors.length === 0 || isLong) return sentence

  // The reasons of a retry are those of an earlier step.
  return toCaption([last.previous && !last.chart.chosen ? summary : short, ...survivors])
}
