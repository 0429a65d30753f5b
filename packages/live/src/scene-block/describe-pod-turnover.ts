/** Statements about pods: what they report, and who deletes, creates and binds them. */
import type { PodState } from './cluster-state.ts'
import type { ClickContext, PodChange, Statement } from './statement.ts'
import { createStatement, describeGroups, findPodChanges, getLabels } from './statement.ts'

const MAX_LISTED_BINDINGS = 4
const MAX_LISTED_ACTIONS = 5
/** Shorter waits are ordinary latency. */
const MIN_DELAY_MS = 5_000

const getOrdinal = ({ name }: PodState) => Number(/\d+$/.exec(name)?.[0])

/** `0/3 nodes are available: 3 Insufficient cpu. preemption: …` without the part about preemption. */
const shortenSchedulerMessage = (message = '') =>
  message.replace(/\.? (?:no new claims|preemption:|(?<=\. )not found).*|\.$/s, '')

function describeExit({ pod }: PodChange, pods: string[], key: string): Statement {
  const { exitCode, reason = 'Failed' } = pod
  return exitCode !== undefined && /^(?:Error|Completed)$/.test(reason)
    ? createStatement(0, `${key}-code`, { pods, code: exitCode })
    : createStatement(0, `${key}-reason`, { pods, reason })
}

export function describePodReports(context: ClickContext): Statement[] {
  const { before, after, isMerged } = context
  const find = (type: PodChange['type']) => findPodChanges(context, type)
  // Reports come first in a caption, so a merged click leaves out those that follow its decisions.
  const ready = find('pod-ready').filter(({ id }) => !isMerged || before.pods[id])
  const restarted = find('pod-restarted')
  const completed = find('pod-completed')
  const hasOtherReady = Object.values(after.pods).filter(({ status }) => status === 'ready').length > ready.length
  const unready = find('pod-unready').filter(
    ({ pod }) => after.nodes[pod.node ?? '']?.isReady && pod.ownerKind !== 'Job',
  )
  const initializing = find('pod-initializing')
  const getExit = ({ pod }: PodChange) => [pod.reason, pod.exitCode]
  return [
    ...describeGroups(
      restarted,
      ({ pod }) => [pod.restarts, pod.killedByProbe],
      ({ pod: { restarts, killedByProbe: probe } }, pods) =>
        probe
          ? createStatement(0, 'probe-restart', { pods, restarts, probe })
          : createStatement(0, 'restart', { pods, restarts }),
    ),
    ...(ready.length > 0
      ? [
          createStatement(isMerged ? 3 : 1, hasOtherReady && ready.length > 4 ? 'more-ready' : 'ready', {
            pods: getLabels(ready),
          }),
        ]
      : []),
    ...describeGroups(
      unready,
      ({ id, pod }) => [pod.failsReadinessProbe, before.pods[id]?.status === 'ready'],
      ({ id, pod }, pods) =>
        createStatement(
          before.pods[id]?.status === 'ready' || context.isLast ? 0 : 3,
          pod.failsReadinessProbe ? 'probe-unready' : 'unready',
          { pods },
        ),
    ),
    ...(initializing.length > 0 ? [createStatement(0, 'initializing', { pods: getLabels(initializing) })] : []),
    ...describeGroups(find('pod-error'), getExit, ({ pod }, pods) =>
      createStatement(0, 'cannot-start', { pods, reason: pod.reason }),
    ),
    ...describeGroups(find('pod-crashed'), getExit, (first, pods) =>
      describeExit(first, pods, String(pods) === String(getLabels(restarted)) ? 'exit-again' : 'exit'),
    ),
    ...describeGroups(find('pod-failed'), getExit, (first, pods) => describeExit(first, pods, 'fail')),
    ...(completed.length > 0 ? [createStatement(0, 'complete', { pods: getLabels(completed) })] : []),
    ...describeGroups(
      find('pod-released'),
      () => '',
      (_, pods) => createStatement(0, 'released', { pods }),
    ),
  ]
}

function describePodDeletions(context: ClickContext): Statement[] {
  const { before, after, getLabel } = context
  return describeGroups(
    // In a merged click, a StatefulSet's pod may already be back under the same name.
    findPodChanges(context, 'pod-terminating').filter(
      ({ id, pod }) => after.pods[id] ?? !Object.values(after.pods).some(({ name }) => name === pod.name),
    ),
    ({ write }) => [write?.by, write?.resource],
    ({ pod, write }, pods, group) => {
      if (!write) return createStatement(0, 'deleted', { pods })
      const actor = write.by
      if (actor === 'kube-scheduler') return createStatement(0, 'preempt', { pods })
      if (actor === 'taint-eviction-controller') {
        const delay = write.time - before.time
        const wasLost = group.every(({ pod }) => before.nodes[pod.node ?? '']?.isReady === false)
        return wasLost && delay > MIN_DELAY_MS
          ? createStatement(0, 'toleration', { pods, delay })
          : createStatement(0, 'taint-evict', { pods })
      }
      if (write.resource === 'pods/eviction') {
        const staying = Object.entries(after.pods)
          .filter(
            ([, { node, ownerKind, status }]) => node === pod.node && ownerKind === 'DaemonSet' && status === 'ready',
          )
          .map(([id]) => getLabel(id))
        return [
          createStatement(0, 'evict', { actor, pods }),
          ...(staying.length > 0 ? [createStatement(2, 'stays', { pods: staying })] : []),
        ]
      }
      const isCascade = group.every(
        ({ pod: { owner = '' } }) =>
          before.workloads[owner]?.kind === 'ReplicaSet' && !after.workloads[owner] && owner === pod.owner,
      )
      if (actor === 'garbage-collector' && isCascade && before.workloads[pod.owner ?? '']?.owner)
        return createStatement(0, 'delete-cascade', { actor, pods })
      const siblings = Object.values(before.pods).filter(
        ({ owner, status }) => owner === pod.owner && status !== 'terminating',
      )
      const isHighest =
        pods.length === 1 && siblings.length > 1 && siblings.every(other => getOrdinal(other) <= getOrdinal(pod))
      return createStatement(0, actor === 'statefulset-controller' && isHighest ? 'delete-highest' : 'delete', {
        actor,
        pods,
      })
    },
  )
}

/** Refused evictions change nothing, so only the output of `kubectl drain` reports them. */
export function describeBlockedEvictions({ before, after, record, getLabel }: ClickContext): Statement[] {
  const refusals = record.output.split('\n').filter(line => line.includes('disruption budget'))
  const pods = Object.entries(after.pods)
    .filter(([, { name, status }]) => status !== 'terminating' && refusals.some(line => line.includes(`"${name}"`)))
    .map(([id]) => getLabel(id))
  return before === record.states[0] && pods.length > 0 ? [createStatement(0, 'budget', { pods })] : []
}

/** Why a controller creates a pod now, as a message key and its parameters. */
function findCreationCause({ id, pod }: PodChange, context: ClickContext): [key: string, delay?: number] {
  const { before, after, record } = context
  const [start] = record.states
  const [owner, ownerAtStart] = [after, start].map(({ workloads }) => workloads[pod.owner ?? ''])
  if (owner?.kind === 'Job') {
    const [latest] = Object.values(after.pods)
      .filter(other => other.owner === pod.owner && (other.finishedAt ?? Infinity) <= pod.createdAt)
      .sort((a, b) => (b.finishedAt ?? 0) - (a.finishedAt ?? 0))
    const delay = pod.createdAt - (latest?.finishedAt ?? Infinity)
    return latest?.status === 'failed' && delay >= MIN_DELAY_MS ? ['retry', delay] : ['create']
  }
  if (owner?.kind === 'StatefulSet') {
    if (Object.entries(start.pods).some(([other, { name }]) => other !== id && name === pod.name)) return ['recreate']
    const predecessor = findPodChanges(context, 'pod-ready').some(
      ready => ready.pod.owner === pod.owner && getOrdinal(ready.pod) === getOrdinal(pod) - 1 && before.pods[ready.id],
    )
    return [owner.isOrdered && predecessor ? 'create-next' : 'create']
  }
  const hasLostPod = Object.entries(start.pods).some(([other, { owner, status }]) => {
    const now = after.pods[other]
    return owner === pod.owner && status !== 'terminating' && (now?.owner !== owner || now?.status === 'terminating')
  })
  return [owner?.kind === 'ReplicaSet' && owner.desired === ownerAtStart?.desired && hasLostPod ? 'replace' : 'create']
}

function describePodCreations(context: ClickContext): Statement[] {
  const created = findPodChanges(context, 'pod-created')
  const creations = describeGroups(
    created,
    change => [change.write?.by, findCreationCause(change, context)],
    (first, pods) => {
      const [key, delay] = findCreationCause(first, context)
      const actor = first.write?.by
      return actor
        ? createStatement(0, actor === 'kubectl' ? 'create-pod' : key, { actor, pods, delay })
        : createStatement(0, 'created', { pods })
    },
  )
  const isWaiting = created.length > 0 && created.every(({ pod }) => pod.status === 'pending')
  return [...creations, ...(isWaiting ? [createStatement(3, 'no-node', { pods: getLabels(created) })] : [])]
}

/** Deletions and creations, in the order in which they happened. */
export function describePodTurnover(context: ClickContext): Statement[] {
  const deletions = describePodDeletions(context)
  const creations = describePodCreations(context)
  const changes = [...findPodChanges(context, 'pod-terminating'), ...findPodChanges(context, 'pod-created')]
    .filter(({ write }) => write?.by !== 'kubectl')
    .sort((a, b) => a.time - b.time)
  const runs: PodChange[][] = []
  for (const change of changes) {
    if (runs.at(-1)?.[0]?.type === change.type) runs.at(-1)!.push(change)
    else runs.push([change])
  }
  const actor = changes[0]?.write?.by
  if (runs.length <= 2 || !actor || changes.some(({ write }) => write?.by !== actor))
    return changes[0]?.type === 'pod-created' ? [...creations, ...deletions] : [...deletions, ...creations]
  const actions = runs.map(run =>
    createStatement(0, run[0]!.type === 'pod-created' ? 'creates' : 'deletes', { pods: getLabels(run).sort() }),
  )
  return [
    ...[...deletions, ...creations].filter(({ params }) => params.actor === 'kubectl'),
    runs.length > MAX_LISTED_ACTIONS
      ? createStatement(0, 'in-turns', { actor })
      : createStatement(0, 'in-order', { actor, actions }),
  ]
}

export function describeScheduling(context: ClickContext): Statement[] {
  const isBoundByScheduler = ({ id }: PodChange) =>
    context.record.facts.some(
      fact =>
        fact.id === id &&
        fact.type === 'pod-bound' &&
        fact.time <= context.after.time &&
        fact.write?.by === 'kube-scheduler',
    )
  const waited = findPodChanges(context, 'pod-bound')
  const bound = [...waited, ...findPodChanges(context, 'pod-created')].filter(isBoundByScheduler)
  const bindings = bound.map(({ label, pod }) => createStatement(0, 'binding', { pods: [label], node: pod.node }))
  const priority = waited.length > 0 ? 0 : 3
  return [
    ...(bound.length > MAX_LISTED_BINDINGS
      ? [createStatement(priority, 'bind-many', { pods: getLabels(bound) })]
      : bound.length > 0
        ? [createStatement(priority, 'bind', { bindings })]
        : []),
    ...describeGroups(
      findPodChanges(context, 'pod-unschedulable'),
      ({ pod }) => shortenSchedulerMessage(pod.reason),
      ({ pod }, pods) => createStatement(0, 'unschedulable', { pods, message: shortenSchedulerMessage(pod.reason) }),
    ),
  ]
}
