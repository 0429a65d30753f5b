/** Tells why one of the cluster's components has made a write. */
import type { EndpointSlice, PodStatus } from '#cluster/objects'
import type { StepSummary } from './describe-revisions.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import {
  becomesReady,
  countAddedTaints,
  findRejection,
  isReady,
  isScaleDown,
  isUnschedulable,
} from './classify-revision.ts'
import { findTrigger } from './find-trigger.ts'

/** Each pattern matches `WRITER OUTCOME KIND FIELD VALUE`. */
const CAUSES: readonly [write: RegExp, cause: string][] = [
  [/^(?:replica|stateful|daemon)set-controller created Pod /, 'too-few'],
  [/^replicaset-controller (?:terminating|deleted) Pod /, 'too-many'],
  [/^replicaset-controller changed Pod metadata\.ownerReferences/, 'ownership'],
  [/^\S+ status \w+ status\.readyReplicas/, 'ready-count'],
  [/^deployment-controller created ReplicaSet /, 'template'],
  [/^deployment-controller scaled /, 'deployment'],
  [/^job-controller created Pod /, 'job'],
  [/^cronjob-controller created Job /, 'schedule'],
  [/^kube-scheduler bound /, 'no-node'],
  [/^kubelet ready Pod /, 'running'],
  [/^kubelet ready Node /, 'node-back'],
  [/^kubelet unready Pod /, 'stopped'],
  [/^kubelet (?:deleted|finished) Pod |^kubelet status Pod status\.phase (?:Succeeded|Failed)/, 'ended'],
  [/^kubelet status Pod \S+ ContainerCreating/, 'starting'],
  [/^kubelet status Pod \S+ CrashLoopBackOff/, 'crash'],
  [/^kubelet status Pod \S+ (?:ErrImagePull|ImagePullBackOff)/, 'image'],
  [/^node-controller unready /, 'silent'],
  [/^node-controller changed Node spec\.taints/, 'node-state'],
  [/^taint-eviction-controller \w+ Pod /, 'taint'],
  [/^garbage-collector (?:terminating|deleted) /, 'owner'],
  [/^namespace-controller (?:terminating|deleted) (?!Namespace)/, 'namespace'],
  [/^endpoint(?:-slice)?-controller created Endpoint/, 'service'],
  [/^endpoint(?:-slice)?-controller changed \w+ (?:endpoints|subsets)(?!.*ports)/, 'endpoints'],
]

function findRolloutCause({ write, label }: CommandContext, revision: Revision): string {
  const earlier = write.revisions.filter(({ number }) => number < revision.number)
  if (!isScaleDown(revision)) return earlier.some(isScaleDown) ? 'room' : 'deployment'

  const newSet = earlier.findLast(other => label([other]).age === 'new')
  return newSet?.object.status?.readyReplicas > 0 ? 'replaced' : 'deployment'
}

/** Unlike an endpoint's `ready`, `serving` always follows its pod's readiness. */
function countServing({ endpoints }: Partial<EndpointSlice>): number {
  return (endpoints ?? []).filter(({ conditions }) => conditions?.serving).length
}

/** Returns a key below `scene.watch.causes`. */
export function findCause(
  context: CommandContext,
  revision: Revision,
  { outcome, fields }: StepSummary,
): string | undefined {
  const { request, object, previous = object } = revision
  const writer = request.by ?? request.client.split('/')[0]
  if (isUnschedulable(revision)) return 'no-fit'
  if (writer === 'kubelet' && findRejection(object)) return 'rejected'
  if (writer === 'endpoint-slice-controller' && countServing(object) > countServing(previous)) return 'endpoint-ready'
  if (writer === 'deployment-controller' && outcome === 'scaled' && context.label([revision]).age)
    return findRolloutCause(context, revision)

  if (writer === 'statefulset-controller') {
    const trigger = findTrigger(revision, context.write.revisions)
    if (trigger && becomesReady(trigger)) return 'in-order'
  }

  if (writer === 'kubelet' && outcome === 'unready') {
    const { containerStatuses }: PodStatus = object.status
    const isRunning = containerStatuses?.every(({ state }) => state?.running)
    // Until a container has started, it is the startup probe that fails.
    const isReadiness = containerStatuses?.some(({ started, ready }) => started && !ready)
    if (isRunning) return isReadiness ? 'readiness' : 'probe'
  }

  if (writer === 'node-controller' && countAddedTaints(revision) > 0 && !isReady(object)) return 'node-unready'

  const write = `${writer} ${outcome} ${object.kind} ${fields[0]?.path} ${fields[0]?.value}`
  return CAUSES.find(([pattern]) => pattern.test(write))?.[1]
}
