/**
 * Calculates how many disruptions each PodDisruptionBudget allows. The eviction API enforces the result.
 * Models pkg/controller/disruption/disruption.go
 */
import type { Pod, PodDisruptionBudget, ReplicaSet } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { getObjectKey, listFromStore } from '../../informer/store.ts'
import { isDeepEqual } from '../../json.ts'
import { compileLabelSelector, matchesSelector } from '../../selectors.ts'
import { findCondition } from '../conditions.ts'
import {
  buildUpdateRequest,
  emitEvent,
  getCached,
  getNow,
  listCached,
  requeueAfter,
  send,
} from '../controller-interface.ts'
import { getControllerOwner } from '../controller-ref.ts'
import { resolveIntOrPercent } from '../deployment/surge-and-unavailable.ts'
import { isPodReady } from '../pod-utils.ts'

/** After this time, an evicted pod that was never deleted counts as healthy again. */
const DELETION_TIMEOUT_MS = 120_000

/** Sums the replicas of the pods' ReplicaSets. A pod without one counts as 1. */
function* getExpectedScale(pods: readonly Pod[]): Sync<number> {
  const sizes = new Map<string, number>()
  for (const pod of pods) {
    const owner = getControllerOwner(pod)
    const replicaSet =
      owner?.kind === 'ReplicaSet'
        ? yield* getCached<ReplicaSet>('replicasets', `${pod.metadata.namespace}/${owner.name}`)
        : undefined
    sizes.set(replicaSet?.metadata.uid ?? pod.metadata.uid!, replicaSet?.spec?.replicas ?? 1)
  }
  return [...sizes.values()].reduce((sum, size) => sum + size, 0)
}

/** Returns the expected number of pods and how many must stay healthy. */
function* getExpectedPodCount(
  { spec = {} }: PodDisruptionBudget,
  pods: readonly Pod[],
): Sync<{ expected: number; healthy: number }> {
  const { minAvailable, maxUnavailable } = spec
  if (typeof minAvailable === 'number') return { expected: pods.length, healthy: minAvailable }
  const expected = yield* getExpectedScale(pods)
  const healthy =
    minAvailable === undefined
      ? expected - resolveIntOrPercent(maxUnavailable ?? 1, expected, Math.ceil)
      : resolveIntOrPercent(minAvailable, expected, Math.ceil)
  return { expected, healthy: Math.max(0, healthy) }
}

function* sync(key: string): Sync {
  const budget = yield* getCached<PodDisruptionBudget>('poddisruptionbudgets', key)
  if (!budget) return
  const {
    metadata: { namespace, generation },
    status,
  } = budget
  const selector = compileLabelSelector(budget.spec?.selector)
  const pods = (yield* listCached<Pod>('pods', 'namespace', namespace)).filter(({ metadata }) =>
    matchesSelector(selector, metadata.labels),
  )
  if (!pods.length) yield* emitEvent(budget, 'Normal', 'NoPods', 'No matching pods found')
  const time = yield* getNow()
  const { expected, healthy } = yield* getExpectedPodCount(budget, pods)
  // Pods whose eviction was granted but that aren't terminating yet.
  const disrupted = Object.entries(status?.disruptedPods ?? {}).filter(
    ([name, since]) =>
      Date.parse(since) + DELETION_TIMEOUT_MS > time &&
      pods.some(({ metadata }) => metadata.name === name && !metadata.deletionTimestamp),
  )
  const disruptedPods = Object.fromEntries(disrupted)
  const currentHealthy = pods.filter(
    pod => isPodReady(pod) && !pod.metadata.deletionTimestamp && !disruptedPods[pod.metadata.name!],
  ).length
  const allowed = expected > 0 ? Math.max(0, currentHealthy - healthy) : 0
  const before = findCondition((status as { conditions?: [] } | undefined)?.conditions, 'DisruptionAllowed')
  const conditionStatus = allowed ? 'True' : 'False'
  const condition = {
    type: 'DisruptionAllowed',
    status: conditionStatus,
    reason: allowed ? 'SufficientPods' : 'InsufficientPods',
    message: '',
    observedGeneration: generation,
    lastTransitionTime: before?.status === conditionStatus ? before.lastTransitionTime : formatTimestamp(time),
  }
  const next = {
    observedGeneration: generation,
    ...(disrupted.length && { disruptedPods }),
    disruptionsAllowed: allowed,
    currentHealthy,
    desiredHealthy: healthy,
    expectedPods: expected,
    conditions: [condition],
  }
  if (disrupted.length) yield* requeueAfter(key, DELETION_TIMEOUT_MS)
  if (!isDeepEqual(next, status))
    yield* send(
      buildUpdateRequest('poddisruptionbudgets', { ...budget, status: next } as PodDisruptionBudget, 'status'),
    )
}

export const disruptionController: Controller = {
  name: 'controllermanager',
  watches: ['poddisruptionbudgets', 'pods', 'replicasets'],
  getKeys({ resource, key, before, object }, stores) {
    if (resource === 'poddisruptionbudgets') return [key]
    if (resource !== 'pods') return []
    const versions = [before, object].filter(version => version !== undefined)
    const budgets = listFromStore<PodDisruptionBudget>(
      stores('poddisruptionbudgets'),
      'namespace',
      versions[0]!.metadata.namespace,
    )
    return budgets
      .filter(({ spec }) =>
        versions.some(({ metadata }) => matchesSelector(compileLabelSelector(spec?.selector), metadata.labels)),
      )
      .map(getObjectKey)
  },
  sync,
}
