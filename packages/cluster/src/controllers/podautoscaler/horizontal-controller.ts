/**
 * Keeps replicas within a HorizontalPodAutoscaler's bounds. The simulator has no metrics, so it reports that instead of
 * scaling on them.
 *
 * Models pkg/controller/podautoscaler/horizontal.go, in a cluster without metrics
 */
import type { HorizontalPodAutoscaler, KubernetesObject, MetricSpec } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { getResourcePath } from '../../informer/send-api-request.ts'
import { isDeepEqual } from '../../json.ts'
import { setCondition } from '../conditions.ts'
import {
  buildUpdateRequest,
  emitEvent,
  getCached,
  getNow,
  requeueAfter,
  send,
  sendAll,
} from '../controller-interface.ts'

interface Scale extends KubernetesObject {
  spec: { replicas?: number }
}

/** `--horizontal-pod-autoscaler-sync-period`, in ms. */
const period = 15_000

/** Scalable kind → resource. */
const resources: Readonly<Record<string, string>> = {
  Deployment: 'deployments',
  ReplicaSet: 'replicasets',
  StatefulSet: 'statefulsets',
}

/** Returns the reason and message for an unavailable metric. */
function describeMetricError({ type, resource }: MetricSpec): { reason: string; value: string; problem: string } {
  if (type !== 'Resource' || !resource)
    return { reason: `FailedGet${type}Metric`, value: type.toLowerCase(), problem: 'not modelled: this metric' }
  const metricName = `${resource.name} ${resource.target.type === 'Utilization' ? 'utilization' : 'resource metric value'}`
  const cause =
    `unable to get metrics for resource ${resource.name}: unable to fetch metrics from resource metrics API: ` +
    'the server could not find the requested resource (get pods.metrics.k8s.io)'
  return {
    reason: 'FailedGetResourceMetric',
    value: `${resource.name} resource metric value`,
    problem: `failed to get ${metricName}: ${cause}`,
  }
}

/** Returns the replica count and reason if the current count is out of bounds. Otherwise the metrics would decide. */
function clampReplicas(
  { minReplicas = 1, maxReplicas }: HorizontalPodAutoscaler['spec'],
  current: number,
): { size: number; reason: string } | undefined {
  if (current > maxReplicas) return { size: maxReplicas, reason: 'Current number of replicas above Spec.MaxReplicas' }
  return current < minReplicas
    ? { size: minReplicas, reason: 'Current number of replicas below Spec.MinReplicas' }
    : undefined
}

function* reconcile(autoscaler: HorizontalPodAutoscaler): Sync {
  const {
    spec,
    metadata: { namespace },
    status: before = {},
  } = autoscaler
  const { kind, name } = spec.scaleTargetRef
  const time = formatTimestamp(yield* getNow())
  let conditions = before.conditions
  const setStatusCondition = (type: string, status: 'True' | 'False', reason: string, message: string) => {
    conditions = setCondition(conditions, { type, status, reason, message, lastTransitionTime: time })
  }
  function* writeStatus(changes: object = {}): Sync {
    const status = { ...before, ...changes, conditions }
    if (!isDeepEqual(status, autoscaler.status))
      yield* send(
        buildUpdateRequest('horizontalpodautoscalers', { ...autoscaler, status } as HorizontalPodAutoscaler, 'status'),
      )
  }
  const path = getResourcePath(resources[kind] ?? `${kind.toLowerCase()}s`, namespace, name, 'scale')
  const [{ object: scale, error } = {}] = yield* sendAll<Scale>([{ method: 'GET', path }])
  if (!scale) {
    yield* emitEvent(autoscaler, 'Warning', 'FailedGetScale', error!.message)
    setStatusCondition(
      'AbleToScale',
      'False',
      'FailedGetScale',
      `the HPA controller was unable to get the target's current scale: ${error!.message}`,
    )
    return yield* writeStatus()
  }
  setStatusCondition(
    'AbleToScale',
    'True',
    'SucceededGetScale',
    "the HPA controller was able to get the target's current scale",
  )
  const current = scale.spec.replicas ?? 0
  if (current === 0 && spec.minReplicas !== 0) {
    setStatusCondition(
      'ScalingActive',
      'False',
      'ScalingDisabled',
      'scaling is disabled since the replica count of the target is zero',
    )
    return yield* writeStatus({ currentReplicas: 0, desiredReplicas: 0 })
  }
  const desired = clampReplicas(spec, current)
  if (desired) {
    yield* send({ method: 'PUT', path, body: { ...scale, spec: { replicas: desired.size } } })
    setStatusCondition(
      'AbleToScale',
      'True',
      'SucceededRescale',
      `the HPA controller was able to update the target scale to ${desired.size}`,
    )
    yield* emitEvent(autoscaler, 'Normal', 'SuccessfulRescale', `New size: ${desired.size}; reason: ${desired.reason}`)
    return yield* writeStatus({ currentReplicas: current, desiredReplicas: desired.size, lastScaleTime: time })
  }
  const metrics = (spec.metrics ?? []).map(describeMetricError)
  for (const { reason, problem } of metrics) yield* emitEvent(autoscaler, 'Warning', reason, problem)
  const [first] = metrics
  if (first) {
    setStatusCondition(
      'ScalingActive',
      'False',
      first.reason,
      `the HPA was unable to compute the replica count: ${first.problem}`,
    )
    yield* emitEvent(
      autoscaler,
      'Warning',
      'FailedComputeMetricsReplicas',
      `invalid metrics (${metrics.length} invalid out of ${metrics.length}), first error is: ` +
        `failed to get ${first.value}: ${first.problem}`,
    )
  }
  yield* writeStatus({ currentReplicas: current })
}

export const horizontalController: Controller = {
  name: 'horizontal-pod-autoscaler',
  watches: ['horizontalpodautoscalers'],
  getKeys: ({ key, before, object }) => (object && !before ? [key] : []),
  delay: period,
  *sync(key) {
    const autoscaler = yield* getCached<HorizontalPodAutoscaler>('horizontalpodautoscalers', key)
    if (!autoscaler) return
    yield* requeueAfter(key, period)
    yield* reconcile(autoscaler)
  },
}
