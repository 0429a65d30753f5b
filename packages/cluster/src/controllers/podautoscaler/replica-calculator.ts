/**
 * Computes how many replicas bring the pods' CPU usage to its target.
 *
 * Models pkg/controller/podautoscaler/replica_calculator.go and metrics/utilization.go. The metrics are instantaneous,
 * so no sample is older than a pod's readiness.
 */
import type { MetricValue, Pod, ResourceList } from '../../objects.ts'
import { formatQuantity, parseQuantity, toMilliValue } from '../../quantity.ts'
import { getPodCondition } from '../pod-utils.ts'

/** `--horizontal-pod-autoscaler-cpu-initialization-period` */
const CPU_INITIALIZATION_MS = 300_000
/** `--horizontal-pod-autoscaler-initial-readiness-delay` */
const INITIAL_READINESS_DELAY_MS = 30_000

export class MetricError extends Error {
  override readonly name = 'MetricError'
}

export interface ReplicaCalculation {
  currentReplicas: number
  pods: readonly Pod[]
  /** MilliCPU by pod name. */
  usages: ReadonlyMap<string, number>
  target: MetricValue
  /** How far the ratio of usage to target may be from 1 without any scaling. */
  tolerances: { scaleUp: number; scaleDown: number }
  /** Unix time in ms. */
  now: number
}

type Sample = readonly [pod: Pod, milliCpu: number]

const toMilliCpu = (cpu: ResourceList[string]) => toMilliValue(parseQuantity(cpu))
const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)

function getCpuRequest({ metadata, spec }: Pod): number {
  if (spec.resources?.requests?.cpu) return toMilliCpu(spec.resources.requests.cpu)

  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? []
  return sum(
    [...spec.containers, ...sidecars].map(({ name, resources }) => {
      const cpu = resources?.requests?.cpu
      if (cpu !== undefined) return toMilliCpu(cpu)
      throw new MetricError(`missing request for cpu in container ${name} of Pod ${metadata.name}`)
    }),
  )
}

/** Whether the pod's usage may still be that of its startup. An older pod counts if it has ever been ready. */
function isStarting(pod: Pod, now: number): boolean {
  const ready = getPodCondition(pod, 'Ready')
  if (!ready || !pod.status?.startTime) return true
  if (ready.status !== 'False') return false

  const started = Date.parse(pod.status.startTime)
  const wasNeverReady = started + INITIAL_READINESS_DELAY_MS > Date.parse(ready.lastTransitionTime!)
  return started + CPU_INITIALIZATION_MS > now || wasNeverReady
}

function groupPods({ pods, usages, now }: ReplicaCalculation) {
  const ready: Sample[] = []
  const unready: Pod[] = []
  const missing: Pod[] = []

  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp || pod.status?.phase === 'Failed') continue

    const usage = usages.get(pod.metadata.name!)
    if (pod.status?.phase === 'Pending') unready.push(pod)
    else if (usage === undefined) missing.push(pod)
    else if (isStarting(pod, now)) unready.push(pod)
    else ready.push([pod, usage])
  }

  return { ready, unready, missing }
}

/** Returns the usage, and its ratio to the target. Like upstream, it rounds the usage down first. */
function measure(samples: readonly Sample[], target: MetricValue): { ratio: number; current: MetricValue } {
  const total = sum(samples.map(([, milliCpu]) => milliCpu))
  const average = Math.floor(total / samples.length)
  const averageValue = formatQuantity(parseQuantity(`${average}m`))
  if (target.averageValue) return { ratio: average / toMilliCpu(target.averageValue), current: { averageValue } }

  const requested = sum(samples.map(([pod]) => getCpuRequest(pod)))
  if (requested === 0) throw new MetricError('no metrics returned matched known pods')

  const averageUtilization = Math.floor((total * 100) / requested)
  return { ratio: averageUtilization / target.averageUtilization!, current: { averageValue, averageUtilization } }
}

/** What a pod without metrics is assumed to use when the others are below the target. */
function getFallbackUsage(pod: Pod, { averageValue, averageUtilization }: MetricValue): number {
  if (averageValue) return toMilliCpu(averageValue)
  return Math.floor((getCpuRequest(pod) * Math.max(100, averageUtilization!)) / 100)
}

/** @throws {MetricError} if the usage can't be compared with the target */
export function calculateReplicas(calculation: ReplicaCalculation): { replicas: number; current: MetricValue } {
  const { currentReplicas, pods, target, tolerances } = calculation
  const { ready, unready, missing } = groupPods(calculation)
  if (ready.length === 0) throw new MetricError('did not receive metrics for targeted pods (pods might be unready)')

  // Even a pod that doesn't count must have a request.
  if (!target.averageValue) pods.forEach(getCpuRequest)
  const { ratio, current } = measure(ready, target)

  // Pods with an unknown usage dampen the change: they count as idle on the way up, and as busy on the way down.
  const assumed: Sample[] = []
  if (ratio > 1) assumed.push(...[...missing, ...unready].map((pod): Sample => [pod, 0]))
  if (ratio < 1) assumed.push(...missing.map((pod): Sample => [pod, getFallbackUsage(pod, target)]))

  const samples = [...ready, ...assumed]
  const dampened = measure(samples, target).ratio
  const replicas = Math.ceil(dampened * samples.length)

  const isTolerated = dampened >= 1 - tolerances.scaleDown && dampened <= 1 + tolerances.scaleUp
  const isReversed = (ratio - 1) * (dampened - 1) < 0 || (dampened - 1) * (replicas - currentReplicas) < 0
  return { replicas: isTolerated || (assumed.length > 0 && isReversed) ? currentReplicas : replicas, current }
}
