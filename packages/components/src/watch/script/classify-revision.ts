/** Tells what a revision does, so that revisions that do the same can share a step. */
import type { Unstructured } from '#cluster/apiserver'
import type { Condition, Node, Pod } from '#cluster/objects'
import type { Revision } from '#live/records'
import { isKind } from './is-kind.ts'
import { listChangedFields } from './list-changed-fields.ts'

const RESULTS = ['Succeeded', 'Complete', 'Failed']
/** The rest of such a message may quote a file. */
const RE_ADMISSION_ERROR = /(?:exceeded|failed) quota|violates PodSecurity/

export function isStatusUpdate({ type, request }: Revision): boolean {
  return type === 'MODIFIED' && request.resource.endsWith('/status') && request.client !== 'kubectl'
}

export function isScaleDown({ object, previous }: Revision): boolean {
  return object.spec?.replicas < previous?.spec?.replicas
}

/** Negative if a node loses taints. */
export function countAddedTaints({ object, previous = object }: Revision): number {
  return object.kind === 'Node' ? (object.spec?.taints?.length ?? 0) - (previous.spec?.taints?.length ?? 0) : 0
}

function hasCondition(status: { conditions?: Condition[] } | undefined, type: string): boolean {
  const conditions = status?.conditions ?? []
  return conditions.some(condition => condition.type === type && condition.status === 'True')
}

export const isReady = (pod?: Partial<Pod | Node>): boolean => hasCondition(pod?.status, 'Ready')

/** Whether a pod or a node starts or stops being Ready. A pod that ends does too, but that says less than its end. */
export function changesReadiness(revision: Revision): boolean {
  const { object, previous } = revision
  if (!['Pod', 'Node'].includes(object.kind) || !isStatusUpdate(revision)) return false

  return isReady(object) !== isReady(previous) && !object.metadata.deletionTimestamp && !findResult(object)
}

export function startsTerminating({ object, previous = object }: Revision): boolean {
  return Boolean(object.metadata.deletionTimestamp) && !previous.metadata.deletionTimestamp
}

/** Before the API server deletes a terminating pod, it sets its grace period to 0. */
export function endsGracePeriod(revision: Revision): boolean {
  return revision.type === 'MODIFIED' && revision.request.verb === 'delete' && !startsTerminating(revision)
}

export function gainsReadyPods({ object, previous }: Revision): boolean {
  return object.kind === 'ReplicaSet' && object.status?.readyReplicas > (previous?.status?.readyReplicas ?? 0)
}

/** Whether a ReplicaSet gets its first size, or another. */
export function isResize({ type, object, previous }: Revision): boolean {
  return isKind(object, 'ReplicaSet') && type !== 'DELETED' && object.spec.replicas !== previous?.spec.replicas
}

/** A kubelet reports its node's status every five minutes, even if it is the same. */
export function isHeartbeat(revision: Revision): boolean {
  const { object, previous } = revision
  return object.kind === 'Node' && isStatusUpdate(revision) && listChangedFields(previous!, object).length === 0
}

/** A timer causes it, not a command. */
export function isPeriodic(revision: Revision): boolean {
  const { type, object, request } = revision
  return isHeartbeat(revision) || (object.kind === 'Lease' && type === 'MODIFIED' && request.client !== 'kubectl')
}

export function gainsNoExecuteTaint({ object, previous }: Revision): boolean {
  const hasTaint = (node?: Partial<Node>) => JSON.stringify(node?.spec?.taints ?? []).includes('NoExecute')
  return hasTaint(object) && !hasTaint(previous)
}

/** The scheduler's message, if no node fits the pod. */
export function findFitError(pod?: Partial<Pod>): string | undefined {
  return pod?.status?.conditions?.find(({ reason }) => reason === 'Unschedulable')?.message
}

export function isUnschedulable({ request, object }: Revision): boolean {
  return request.client === 'kube-scheduler' && findFitError(object) !== undefined
}

export function becomesUnschedulable(revision: Revision): boolean {
  return isUnschedulable(revision) && findFitError(revision.previous) === undefined
}

/** Why the kubelet hasn't admitted a pod: `OutOfcpu`. */
export function findRejection({ kind, status }: Partial<Pod>): string | undefined {
  return kind === 'Pod' && status?.message?.startsWith('Pod was rejected') ? status.reason : undefined
}

/** Why a ReplicaSet or a Deployment can't create a pod: `exceeded quota`. */
export function findReplicaFailure(owner?: Unstructured): string | undefined {
  if (!isKind(owner, 'ReplicaSet') && !isKind(owner, 'Deployment')) return undefined

  const conditions = owner.status?.conditions ?? []
  const failure = conditions.find(({ type, reason }) => type === 'ReplicaFailure' && reason === 'FailedCreate')
  return RE_ADMISSION_ERROR.exec(failure?.message ?? '')?.[0] ?? failure?.reason
}

export function gainsReplicaFailure({ object, previous = object }: Revision): boolean {
  return findReplicaFailure(object) !== undefined && findReplicaFailure(previous) === undefined
}

export const becomesReady = (revision: Revision): boolean => changesReadiness(revision) && isReady(revision.object)

/** How a pod or a Job has ended: `Succeeded`, `Complete` or `Failed`. */
export function findResult({ kind, status }: Unstructured): string | undefined {
  if (kind === 'Pod') return RESULTS.find(result => result === status?.phase)
  return kind === 'Job' ? RESULTS.find(result => hasCondition(status, result)) : undefined
}

/** A pod that is being deleted ends too, but that is no result of its work. */
export function finishes({ object, previous = object }: Revision): boolean {
  return !object.metadata.deletionTimestamp && findResult(object) !== findResult(previous)
}

/** Revisions have the same action if one kind of client does the same thing, to any object. */
export function getAction(revision: Revision): string {
  const { type, previous, object, request } = revision
  const [program] = request.client.split('/')
  // The objects of one manifest count as one action.
  const target = program === 'kubectl' ? request.resource.split('/')[1] : request.resource
  const action = `${request.by ?? program} ${request.verb} ${target}`
  if (request.verb !== 'update' && request.verb !== 'patch') return action

  const [field] = type === 'MODIFIED' ? listChangedFields(previous!, object) : []
  // In a rollout, scaling the old ReplicaSet down doesn't repeat scaling the new one up.
  return `${action} ${type} ${field?.path} ${isScaleDown(revision)}`
}
