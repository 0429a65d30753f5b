/** Statements about Deployments and the other owners of pods. */
import type { ClusterState } from '../record/cluster-state.ts'
import type { ClickChange, ClickContext, Statement } from './statement.ts'
import { countReadyPods, countReportedPods, findReplicaSets, getRootId, listPodsOf } from '../record/cluster-state.ts'
import { isAutoscaled } from './describe-autoscaling.ts'
import { createStatement, explainOnce } from './statement.ts'

const sumDesired = ({ workloads }: ClusterState, ids: readonly string[]) =>
  ids.reduce((sum, id) => sum + (workloads[id]?.desired ?? 0), 0)

const isByDeploymentController = ({ type, write }: ClickChange) =>
  write?.by === 'deployment-controller' && (type === 'workload-scaled' || type === 'workload-created')

/** Creations, edits and deletions, except the Deployment controller's work on its ReplicaSets. */
export function describeWorkloadChanges({ before, after, changes, record }: ClickContext): Statement[] {
  return changes.flatMap((change): Statement[] => {
    const [old, now] = [before.workloads[change.id], after.workloads[change.id]]
    const workload = now ?? old
    if (!workload || !change.write || isByDeploymentController(change) || isAutoscaled(change)) return []
    const { kind, name, desired, image, schedule } = workload
    const params = { actor: change.write.by, kind, name }
    switch (change.type) {
      case 'workload-created':
        if (schedule) return [createStatement(0, 'create-cronjob', { ...params, schedule })]
        if (workload.owner) return [createStatement(1, 'create-job', params)]
        return [
          /Job|Daemon/.test(kind)
            ? createStatement(0, 'create-object', params)
            : createStatement(0, 'create-workload', { ...params, desired }),
        ]
      case 'workload-scaled':
        return kind === 'Job' ? [] : [createStatement(0, 'scale', { ...params, from: old?.desired, desired })]
      case 'workload-template':
        if (/^\S+ rolled back$/m.test(record.output)) return [createStatement(0, 'undo', { ...params, image })]
        return [
          old?.image === image
            ? createStatement(0, 'template', params)
            : createStatement(0, 'image', { ...params, image }),
        ]
      case 'workload-paused':
        return [createStatement(0, workload.isPaused ? 'pause' : 'resume', params)]
      case 'workload-deleted':
        if (!workload.owner) return [createStatement(0, 'delete-object', params)]
        // The statement about its pods says enough.
        if (
          listPodsOf(before, change.id).length > 0 &&
          listPodsOf(after, change.id).every(({ status }) => status === 'terminating')
        )
          return []
        return [
          kind === 'ReplicaSet'
            ? createStatement(2, 'delete-replicaset', { actor: params.actor })
            : createStatement(2, 'delete-object', params),
        ]
      default:
        return []
    }
  })
}

/** With `--cascade=orphan` or `foreground`, a workload outlasts the request that deletes it. */
export function describeFinalizedWorkloads({ before, after, changes, record }: ClickContext): Statement[] {
  return changes.flatMap(({ type, id, write }) => {
    const workload = before.workloads[id]
    if (type !== 'workload-deleted' || !workload || workload.owner) return []

    const { kind, name } = workload
    const statements = write ? [] : [createStatement(0, 'object-gone', { kind, name })]
    const orphans = Object.entries(after.workloads)
      .filter(([child, { owner }]) => !owner && record.states[0].workloads[child]?.owner === id)
      .map(([, orphan]) => orphan)
    if (!orphans[0]) return statements

    const params = { actor: 'garbage-collector', kind: orphans[0].kind, total: orphans.length }
    return [...statements, createStatement(0, 'orphan', params)]
  })
}

/** Lists the Deployments whose ReplicaSets the Deployment controller created or scaled in this click. */
function findScaledDeployments({ after, changes }: ClickContext): string[] {
  const ids = changes.filter(isByDeploymentController).map(({ id }) => getRootId(after, id))
  return [...new Set(ids)].filter(id => after.workloads[id]?.kind === 'Deployment')
}

/** Whether the click is a round of a rollout, whose pods are too many to name. */
export function isRolloutRound(context: ClickContext): boolean {
  const { before, after } = context
  return findScaledDeployments(context).some(id => sumDesired(before, findReplicaSets(after, id).old) > 0)
}

export function describeReplicaSets(context: ClickContext): Statement[] {
  const { before, after, record, isMerged } = context
  return findScaledDeployments(context).flatMap(id => {
    const { current = '', old } = findReplicaSets(after, id)
    const [up, down] = [sumDesired(after, [current]), sumDesired(after, old)]
    const [upBefore, downBefore] = [sumDesired(before, [current]), sumDesired(before, old)]
    if (downBefore === 0 && down === 0) {
      if (!before.workloads[current]) return [createStatement(1, 'create-replicaset')]
      // An autoscaler's measurement and the pods need the room.
      const isImplied = up === upBefore || context.changes.some(isAutoscaled)
      return isImplied ? [] : [createStatement(1, 'scale-replicaset', { desired: up })]
    }
    if (up < upBefore || down > downBefore) return [createStatement(0, 'rollout-share', { up, down })]
    const params = {
      up,
      down,
      target: record.states[0].workloads[current] ? 'existing' : 'new',
      sets: old.filter(set => sumDesired(before, [set]) > 0).length,
    }
    const key =
      up > upBefore ? (down < downBefore ? 'rollout-both' : 'rollout-up') : down < downBefore && 'rollout-down'
    const limits = after.workloads[id]?.limits
    return [
      ...(isMerged ? [createStatement(1, 'rollout-repeats')] : []),
      ...(key ? [createStatement(0, key, params)] : []),
      ...(limits ? explainOnce(context, 'limits', createStatement(2, 'rollout-limits', limits)) : []),
    ]
  })
}

export function describeResults({ after, changes }: ClickContext): Statement[] {
  return changes.flatMap(({ type, id }) => {
    const workload = type === 'workload-finished' ? after.workloads[id] : undefined
    if (!workload) return []
    const { kind, name, result, backoffLimit } = workload
    if (result === 'BackoffLimitExceeded') return [createStatement(0, 'job-backoff', { name, backoffLimit })]
    return [
      result === 'Complete'
        ? createStatement(0, 'job-complete', { name })
        : createStatement(0, 'result', { kind, name, reason: result }),
    ]
  })
}

/** A StatefulSet or a DaemonSet rolls out without ReplicaSets. */
function hasReplacedAllPods(id: string, { after, record }: ClickContext): boolean {
  const hasNewTemplate = record.facts.some(fact => fact.id === id && fact.type === 'workload-template')
  const pods = Object.entries(after.pods).filter(([, { owner }]) => owner === id)
  const areAllNew = pods.every(([uid, { status }]) => !record.states[0].pods[uid] && status === 'ready')

  return hasNewTemplate && areAllNew && pods.length > 0 && pods.length === after.workloads[id]?.desired
}

const hasStaleStatus = (state: ClusterState, id: string) => countReportedPods(state, id) !== countReadyPods(state, id)

/** Explains why a workload's status contradicts its pods, also beside a command that prints that status. */
export function describeStaleStatuses({ after, record }: ClickContext): Statement[] {
  if (record.shown.isIdle) return []

  return Object.entries(after.workloads)
    .filter(([id, { owner, kind }]) => !owner && !kind.endsWith('Job') && hasStaleStatus(after, id))
    .map(([id, { kind, name, reportedReady }]) =>
      createStatement(1, 'stale-status', { kind, name, reported: reportedReady, ready: countReadyPods(after, id) }),
    )
}

/** How the workloads that the command affected stand at its end. */
export function describeOutcome(context: ClickContext): Statement[] {
  const { after, record } = context
  const [start] = record.states
  const affected = record.facts
    .filter(({ isRepeat }) => !isRepeat)
    .map(({ id }) => getRootId(after, (after.pods[id] ?? start.pods[id])?.owner ?? id))
  return [...new Set(affected)].flatMap((id): Statement[] => {
    const workload = after.workloads[id]
    if (!workload || workload.kind.endsWith('Job') || hasStaleStatus(after, id)) return []
    const { kind, name, desired, image } = workload
    const ready = countReadyPods(after, id)
    const { current = '', old } = findReplicaSets(after, id)
    const oldReady = old.reduce((sum, set) => sum + countReadyPods(after, set), 0)
    const isRollout = old.some(set => listPodsOf(start, set).length > 0)
    if (isRollout && workload.isPaused) return [createStatement(1, 'rollout-paused', { ready: oldReady })]
    if (
      isRollout &&
      desired > 0 &&
      countReadyPods(after, current) === desired &&
      listPodsOf(after, id).length === desired
    )
      return [
        createStatement(0, 'rollout-complete', { name, desired, image }),
        // After an undo, the emptied ReplicaSet is the newer one.
        ...(start.workloads[current] ? [] : explainOnce(context, 'rollback', createStatement(2, 'rollback'))),
      ]
    if (hasReplacedAllPods(id, context)) return [createStatement(0, 'rollout-complete', { name, desired, image })]
    if (isRollout && oldReady > 0) return [createStatement(1, 'rollout-unfinished', { name, ready: oldReady })]
    return [createStatement(3, 'tally', { kind, name, ready, desired })]
  })
}
