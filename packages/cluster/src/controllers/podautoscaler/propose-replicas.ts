/** Reads one of an autoscaler's metrics. Models computeReplicasForMetric of pkg/controller/podautoscaler/horizontal.go */
import type { HorizontalPodAutoscaler, MetricSpec, MetricStatus, Pod, PodMetrics, ScalingRules } from '../../objects.ts'
import type { Sync } from '../controller-interface.ts'
import { getPodMetricsPath, sumMilliCpu } from '../../apiserver/pod-metrics.ts'
import { parseLabelSelector } from '../../apiserver/selectors/label-selector.ts'
import { parseQuantity, toMilliValue } from '../../quantity.ts'
import { matchesSelector } from '../../selectors.ts'
import { getNow, listCached, sendAll } from '../controller-interface.ts'
import { calculateReplicas, MetricError } from './replica-calculator.ts'

/** `--horizontal-pod-autoscaler-tolerance` */
const DEFAULT_TOLERANCE = 0.1

export interface Scale {
  metadata: { name: string; namespace: string }
  spec: { replicas?: number }
  status: { selector?: string }
}

export interface ReplicaProposal {
  replicas: number
  /** The metric, as events and conditions name it. */
  description: string
  status: MetricStatus
}

export interface MetricFailure {
  reason: string
  /** What couldn't be read. */
  subject: string
  problem: string
}

const getTolerance = ({ tolerance }: ScalingRules = {}) =>
  tolerance === undefined ? DEFAULT_TOLERANCE : toMilliValue(parseQuantity(tolerance)) / 1000

function* fetchUsages({ metadata, status }: Scale): Sync<Map<string, number>> {
  const path = getPodMetricsPath(metadata.namespace, status.selector)
  const [{ object, error } = {}] = yield* sendAll<{ items: PodMetrics[] }>([{ method: 'GET', path }])
  if (object?.items.length) return new Map(object.items.map(item => [item.metadata.name!, sumMilliCpu(item)]))

  const cause = error
    ? `unable to fetch metrics from resource metrics API: ${error.message}`
    : 'no metrics returned from resource metrics API'
  throw new MetricError(`unable to get metrics for resource cpu: ${cause}`)
}

export function* proposeReplicas(
  { spec }: HorizontalPodAutoscaler,
  scale: Scale,
  { type, resource }: MetricSpec,
): Sync<ReplicaProposal | MetricFailure> {
  const subject = resource ? `${resource.name} resource metric value` : `${type.toLowerCase()} metric value`
  const fail = (problem: string) => ({ reason: `FailedGet${type}Metric`, subject, problem })
  if (type !== 'Resource' || resource?.name !== 'cpu') return fail("not modelled: metrics other than the pods' CPU")
  if (spec.scaleTargetRef.kind !== 'Deployment') return fail('not modelled: CPU usage outside Deployments')

  const { target } = resource
  if (target.averageValue === '0' || !(target.averageValue || target.averageUtilization))
    return fail('invalid resource metric source: the target must be above zero')

  try {
    const usages = yield* fetchUsages(scale)
    const selector = parseLabelSelector(scale.status.selector)
    const pods = yield* listCached<Pod>('pods', 'namespace', scale.metadata.namespace)
    const { replicas, current } = calculateReplicas({
      currentReplicas: scale.spec.replicas ?? 0,
      pods: pods.filter(({ metadata }) => matchesSelector(selector, metadata.labels)),
      usages,
      target,
      tolerances: { scaleUp: getTolerance(spec.behavior?.scaleUp), scaleDown: getTolerance(spec.behavior?.scaleDown) },
      now: yield* getNow(),
    })

    const description = target.averageValue ? 'cpu resource' : 'cpu resource utilization (percentage of request)'
    return { replicas, description, status: { type, resource: { name: 'cpu', current } } }
  } catch (error) {
    if (!(error instanceof MetricError)) throw error
    return fail(`failed to get cpu ${target.averageValue ? 'usage' : 'utilization'}: ${error.message}`)
  }
}
