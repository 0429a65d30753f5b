/** Statements about who deletes and creates pods, and why. */
import type { ClusterState, PodState } from '../record/cluster-state.ts'
import type { ClickContext, PodChange, Statement } from './statement.ts'
import { createStatement, describeAll, describeGroups, findPodChanges, getLabels } from './statement.ts'

const MAX_LISTED_ACTIONS = 5
/** Shorter waits are ordinary latency. */
const MIN_DELAY_MS = 5_000
const RE_BUDGET_NEEDS = /needs (\d+) healthy pods and has (\d+)/
const RE_ORDINAL = /\d+$/

/** Why a controller creates a pod now. */
interface CreationCause {
  key: string
  delay?: number
}

/** Deletions and creations, in the order in which they happened. */
export function describePodTurnover(context: ClickContext): Statement[] {
  const deletions = describeDeletions(context)
  const creations = describeCreations(context)
  const changes = [...findPodChanges(context, 'pod-terminating'), ...findPodChanges(context, 'pod-created')]
    .filter(({ write }) => write?.by !== 'kubectl')
    .sort((a, b) => a.time - b.time)

  // Two sentences can't give the order if one controller alternates between deleting and creating.
  const alternation = describeAlternation(changes)
  if (alternation) {
    const byUser = [...deletions, ...creations].filter(({ params }) => params.actor === 'kubectl')
    return [...byUser, alternation]
  }

  return changes[0]?.type === 'pod-created' ? [...creations, ...deletions] : [...deletions, ...creations]
}

/** Refused evictions change nothing, so only the output of `kubectl drain` reports them. */
export function describeBlockedEvictions({ after, record, isFirst, getLabel }: ClickContext): Statement[] {
  if (!isFirst) return []

  const refusals = record.output.split('\n').filter(line => line.includes('disruption budget'))
  const isRefused = ({ name }: PodState) => refusals.some(line => line.includes(`"${name}"`))
  const pods = Object.entries(after.pods)
    .filter(([, pod]) => pod.status !== 'terminating' && isRefused(pod))
    .map(([id]) => getLabel(id))
  if (pods.length === 0) return []

  // With several budgets, no pair of numbers is true of all the pods.
  const causes = new Map(
    record.requests.filter(({ resource }) => resource === 'pods/eviction').map(({ name, cause }) => [name, cause]),
  )
  const [cause = '', ...others] = new Set([...causes.values()].filter(Boolean))
  const [, needed, healthy] = (others.length === 0 && RE_BUDGET_NEEDS.exec(cause)) || []
  if (!needed) return [createStatement(0, 'budget', { pods })]

  return [createStatement(0, 'budget-needs', { pods, needed: Number(needed), healthy: Number(healthy) })]
}

function describeAlternation(changes: PodChange[]): Statement | undefined {
  const actor = changes[0]?.write?.by
  if (!actor || changes.some(({ write }) => write?.by !== actor)) return undefined

  const runs = splitIntoRuns(changes)
  if (runs.length <= 2) return undefined
  if (runs.length > MAX_LISTED_ACTIONS) return createStatement(0, 'in-turns', { actor })

  const actions = runs.map(run => {
    const key = run[0]?.type === 'pod-created' ? 'creates' : 'deletes'
    return createStatement(0, key, { pods: getLabels(run).sort() })
  })
  return createStatement(0, 'in-order', { actor, actions })
}

/** Groups consecutive changes of the same type. */
function splitIntoRuns(changes: PodChange[]): PodChange[][] {
  const runs: PodChange[][] = []
  for (const change of changes) {
    const run = runs.at(-1)
    if (run?.[0]?.type === change.type) run.push(change)
    else runs.push([change])
  }
  return runs
}

function describeDeletions(context: ClickContext): Statement[] {
  const { after } = context
  // In a merged click, a StatefulSet's pod may already be back under the same name.
  const isBack = ({ id, pod }: PodChange) =>
    !after.pods[id] && Object.values(after.pods).some(({ name }) => name === pod.name)
  const deleted = findPodChanges(context, 'pod-terminating').filter(change => !isBack(change))

  return describeGroups(
    deleted,
    change => [change.write?.by, change.write?.resource, findTolerationSeconds(change, context)],
    (first, _, group) => describeDeletion(first, group, context),
  )
}

/** How long a pod has stayed under a taint that the command has added. 0 if it left at once. */
function findTolerationSeconds({ pod, time, write }: PodChange, { record }: ClickContext): number {
  const taint = record.facts.find(({ type, id }) => type === 'node-tainted' && id === pod.node)
  const delay = taint && write?.by === 'taint-eviction-controller' ? time - taint.time : 0
  return delay > MIN_DELAY_MS ? Math.round(delay / 1_000) : 0
}

function describeDeletion(
  { pod, write }: PodChange,
  group: PodChange[],
  context: ClickContext,
): Statement | Statement[] {
  const pods = getLabels(group)
  if (!write) return createStatement(0, 'deleted', { pods })

  const actor = write.by
  if (actor === 'kube-scheduler') return createStatement(0, 'preempt', { pods })
  if (actor === 'taint-eviction-controller')
    return [describeTaintEviction(group, write.time, context), ...describeBarePods(group)]
  if (write.resource === 'pods/eviction')
    return [
      createStatement(0, 'evict', { actor, pods }),
      ...describeBarePods(group),
      ...describeStayingPods(pod.node, context),
    ]
  if (actor === 'garbage-collector' && isCascade(pod, group, context))
    return createStatement(0, 'delete-cascade', { actor, pods })

  // A StatefulSet starts with its highest ordinal, both when it scales down and in a rolling update.
  const isSingleStatefulPod = actor === 'statefulset-controller' && group.length === 1
  if (isSingleStatefulPod && hasHighestOrdinal(pod, context.before))
    return createStatement(0, 'delete-highest', { actor, pods })

  return createStatement(0, 'delete', { actor, pods })
}

function describeTaintEviction(group: PodChange[], time: number, context: ClickContext): Statement {
  const { before } = context
  const pods = getLabels(group)
  const delay = time - before.time

  // Pods tolerate a lost node for a while, which explains the wait.
  const wereOnLostNodes = group.every(({ pod }) => before.nodes[pod.node ?? '']?.isReady === false)
  const hasWaited = wereOnLostNodes || findTolerationSeconds(group[0]!, context) > 0
  if (hasWaited && delay > MIN_DELAY_MS) return createStatement(0, 'toleration', { pods, delay })
  return createStatement(0, 'taint-evict', { pods })
}

/** An eviction looks like a move, but only an owner makes a new pod. */
function describeBarePods(evicted: PodChange[]): Statement[] {
  const bare = evicted.filter(({ pod }) => !pod.owner)
  return describeAll(bare, 1, 'not-replaced')
}

/** A drain leaves the pods of DaemonSets on their node. */
function describeStayingPods(node: string | undefined, { after, getLabel }: ClickContext): Statement[] {
  const pods = Object.entries(after.pods)
    .filter(([, pod]) => pod.node === node && pod.ownerKind === 'DaemonSet' && pod.status === 'ready')
    .map(([id]) => getLabel(id))
  return pods.length > 0 ? [createStatement(2, 'stays', { pods })] : []
}

/** Whether all the pods belonged to one ReplicaSet, which had an owner and is now gone. */
function isCascade({ owner }: PodState, group: PodChange[], { before, after }: ClickContext): boolean {
  if (!owner || after.workloads[owner]) return false

  const workload = before.workloads[owner]
  if (workload?.kind !== 'ReplicaSet' || !workload.owner) return false
  return group.every(({ pod }) => pod.owner === owner)
}

function hasHighestOrdinal(pod: PodState, { pods }: ClusterState): boolean {
  const siblings = Object.values(pods).filter(({ owner, status }) => owner === pod.owner && status !== 'terminating')
  return siblings.length > 1 && siblings.every(other => getOrdinal(other) <= getOrdinal(pod))
}

function describeCreations(context: ClickContext): Statement[] {
  const created = findPodChanges(context, 'pod-created')
  const creations = describeGroups(
    created,
    change => [change.write?.by, findCreationCause(change, context)],
    (first, pods) => describeCreation(first, pods, context),
  )

  const areAllWaiting = created.every(({ pod }) => pod.status === 'pending')
  return areAllWaiting ? [...creations, ...describeAll(created, 3, 'no-node')] : creations
}

function describeCreation(first: PodChange, pods: string[], context: ClickContext): Statement {
  const actor = first.write?.by
  if (!actor) return createStatement(0, 'created', { pods })

  const { key, delay } = findCreationCause(first, context)
  return createStatement(0, actor === 'kubectl' ? 'create-pod' : key, { actor, pods, delay })
}

function findCreationCause(change: PodChange, context: ClickContext): CreationCause {
  const { pod } = change
  const owner = context.after.workloads[pod.owner ?? '']

  switch (owner?.kind) {
    case 'Job':
      return findJobCause(pod, context.after)
    case 'StatefulSet':
      if (reusesName(change, context)) return { key: 'recreate' }
      return { key: owner.isOrdered && followsPredecessor(pod, context) ? 'create-next' : 'create' }
    case 'ReplicaSet':
      return { key: isReplacement(pod, owner.desired, context) ? 'replace' : 'create' }
    default:
      return { key: 'create' }
  }
}

/** A Job backs off after a failed pod. */
function findJobCause(pod: PodState, { pods }: ClusterState): CreationCause {
  const [latest] = Object.values(pods)
    .filter(({ owner, finishedAt = Infinity }) => owner === pod.owner && finishedAt <= pod.createdAt)
    .sort((a, b) => (b.finishedAt ?? 0) - (a.finishedAt ?? 0))
  if (latest?.status !== 'failed' || latest.finishedAt === undefined) return { key: 'create' }

  const delay = pod.createdAt - latest.finishedAt
  return delay >= MIN_DELAY_MS ? { key: 'retry', delay } : { key: 'create' }
}

/** Whether another pod had this name before the command. */
function reusesName({ id, pod }: PodChange, { record }: ClickContext): boolean {
  const [start] = record.states
  return Object.entries(start.pods).some(([otherId, { name }]) => otherId !== id && name === pod.name)
}

/** Whether the pod with the previous ordinal was there before this click, and has now become ready. */
function followsPredecessor(pod: PodState, context: ClickContext): boolean {
  const ready = findPodChanges(context, 'pod-ready').filter(({ id }) => context.before.pods[id])
  return ready.some(({ pod: other }) => other.owner === pod.owner && getOrdinal(other) === getOrdinal(pod) - 1)
}

/** Whether the pod's owner has lost a pod since the command started, without being scaled. */
function isReplacement(pod: PodState, desired: number, { after, record }: ClickContext): boolean {
  const [start] = record.states
  if (desired !== start.workloads[pod.owner ?? '']?.desired) return false

  const isLiveSibling = (other?: PodState) => other?.owner === pod.owner && other?.status !== 'terminating'
  return Object.entries(start.pods).some(([id, other]) => isLiveSibling(other) && !isLiveSibling(after.pods[id]))
}

/** Returns NaN if the name doesn't end in a number. */
function getOrdinal({ name }: PodState): number {
  return Number(RE_ORDINAL.exec(name)?.[0])
}
