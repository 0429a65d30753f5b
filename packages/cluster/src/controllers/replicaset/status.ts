/** Calculates a ReplicaSet's status. Models pkg/controller/replicaset/replica_set_utils.go */
import type { Pod, ReplicaSet } from '../../objects.ts'
import type { RequestError, Sync } from '../controller-interface.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { isDeepEqual } from '../../json.ts'
import { compileLabelSelector, matchesSelector } from '../../selectors.ts'
import { findCondition, removeCondition, setCondition } from '../conditions.ts'
import { buildGetRequest, buildUpdateRequest, getNow, send, sendAll } from '../controller-interface.ts'
import { getAvailableTime, isPodReady } from '../pod-utils.ts'

type ReplicaSetStatus = NonNullable<ReplicaSet['status']>

function calculateStatus(
  { spec, status, metadata }: ReplicaSet,
  active: readonly Pod[],
  terminating: number,
  error: RequestError | undefined,
  time: number,
): ReplicaSetStatus {
  const { template, minReadySeconds, replicas: desired = 1 } = spec!
  const labels = compileLabelSelector({ matchLabels: template?.metadata?.labels })
  // Go omits zero counts, except replicas and terminatingReplicas.
  const count = (name: string, pods: readonly Pod[]) => (pods.length ? { [name]: pods.length } : {})
  const failure = findCondition(status?.conditions, 'ReplicaFailure')
  const conditions =
    error && !failure
      ? setCondition(status?.conditions, {
          type: 'ReplicaFailure',
          status: 'True',
          reason: active.length < desired ? 'FailedCreate' : 'FailedDelete',
          message: error.message,
          lastTransitionTime: formatTimestamp(time),
        })
      : error
        ? status!.conditions!
        : removeCondition(status?.conditions, 'ReplicaFailure')
  return {
    replicas: active.length,
    ...count(
      'fullyLabeledReplicas',
      active.filter(pod => matchesSelector(labels, pod.metadata.labels)),
    ),
    ...count('readyReplicas', active.filter(isPodReady)),
    ...count(
      'availableReplicas',
      active.filter(pod => (getAvailableTime(pod, minReadySeconds) ?? Infinity) <= time),
    ),
    terminatingReplicas: terminating,
    observedGeneration: metadata.generation,
    ...(conditions.length && { conditions }),
  }
}

/** Writes the status if it changed. Retries once with the latest version if the write fails. */
export function* updateReplicaSetStatus(
  replicaSet: ReplicaSet,
  active: readonly Pod[],
  terminating: number,
  failure: RequestError | undefined,
): Sync {
  const status = calculateStatus(replicaSet, active, terminating, failure, yield* getNow())
  if (isDeepEqual(status, replicaSet.status)) return
  const [{ error } = {}] = yield* sendAll([
    buildUpdateRequest('replicasets', { ...replicaSet, status } as ReplicaSet, 'status'),
  ])
  if (!error) return
  const latest = yield* send<ReplicaSet>(buildGetRequest('replicasets', replicaSet))
  yield* send(buildUpdateRequest('replicasets', { ...latest, status } as ReplicaSet, 'status'))
}
