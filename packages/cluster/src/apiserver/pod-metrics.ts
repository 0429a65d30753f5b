/**
 * The pods' CPU usage in metrics.k8s.io, computed from the loads at the time of the request. Discovery doesn't list the
 * group, because a real `kubectl top` would show the missing memory as 0Mi.
 */
import type { Node, Pod, PodMetrics, ReplicaSet } from '../objects.ts'
import type { CpuLoad, RequestContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse } from './status-errors.ts'
import { parseQuantity, toMilliValue } from '../quantity.ts'
import { matchesSelector } from '../selectors.ts'
import { formatTimestamp } from './request-context.ts'
import { listCached, readLoads } from './request-effects.ts'
import { parseLabelSelector } from './selectors/label-selector.ts'
import { throwNotModelled } from './status-errors.ts'

export const metricsGroup = 'metrics.k8s.io'

/** A running pod of a Deployment. */
interface MeasuredPod {
  pod: Pod
  node: Node
  load?: CpuLoad
}

const isReady = ({ status }: Pod | Node) =>
  status?.conditions?.some(condition => condition.type === 'Ready' && condition.status === 'True')

const toMilliCpuLimit = (cpu?: string | number) => (cpu && toMilliValue(parseQuantity(cpu))) || Infinity

function* listMeasuredPods(): Flow<MeasuredPod[]> {
  const loads = yield* readLoads()
  const nodes = new Map((yield* listCached<Node>('nodes')).map(({ object }) => [object.metadata.name, object]))
  const sets = new Map(
    (yield* listCached<ReplicaSet>('replicasets')).map(({ object }) => [object.metadata.uid, object]),
  )

  return (yield* listCached<Pod>('pods')).flatMap(({ object: pod }) => {
    const { namespace, ownerReferences } = pod.metadata
    const set = sets.get(ownerReferences?.find(owner => owner.controller)?.uid)
    const deployment = set?.metadata.ownerReferences?.find(owner => owner.kind === 'Deployment')
    const node = nodes.get(pod.spec.nodeName ?? '')
    if (!deployment || pod.status?.phase !== 'Running' || !node || !isReady(node)) return []

    const isServing = isReady(pod) && !pod.metadata.deletionTimestamp
    const load = loads.find(each => isServing && each.namespace === namespace && each.name === deployment.name)
    return [{ pod, node, load }]
  })
}

function sumBy<K>(entries: readonly (readonly [key: K, amount: number])[]): Map<K, number> {
  const sums = new Map<K, number>()
  for (const [key, amount] of entries) sums.set(key, (sums.get(key) ?? 0) + amount)
  return sums
}

/** Returns each pod's usage in milliCPU: an equal share of its load, throttled by its limit and by its node. */
function shareLoads(measured: readonly MeasuredPod[]): number[] {
  const podCounts = sumBy(measured.map(({ load }) => [load, 1]))
  const demands = measured.map(({ pod: { spec }, load }) => {
    const limits = [spec, spec.containers[0]!].map(({ resources }) => toMilliCpuLimit(resources?.limits?.cpu))
    return load ? Math.min(load.milliCpu / podCounts.get(load)!, ...limits) : 0
  })

  const nodeDemands = sumBy(measured.map(({ node }, index) => [node, demands[index]!]))
  return measured.map(({ node }, index) => {
    const granted = Math.min(1, toMilliCpuLimit(node.status?.allocatable?.cpu) / nodeDemands.get(node)!)
    return Math.round(demands[index]! * granted)
  })
}

/** The first container does all the work. */
function toPodMetrics({ metadata: { name, namespace }, spec }: Pod, milliCpu: number, now: number): PodMetrics {
  return {
    metadata: { name, namespace },
    timestamp: formatTimestamp(now),
    containers: spec.containers.map((container, index) => ({
      name: container.name,
      usage: { cpu: `${index === 0 ? milliCpu : 0}m` },
    })),
  }
}

export function* handlePodMetrics({ info, now }: RequestContext): Flow<ApiResponse> {
  if (info.resource !== 'pods' || info.verb !== 'list' || info.query.fieldSelector)
    throwNotModelled('metrics other than the CPU usage in kubectl top pods')

  const selector = parseLabelSelector(info.query.labelSelector)
  const isSelected = ({ metadata }: Pod) =>
    (!info.namespace || metadata.namespace === info.namespace) && matchesSelector(selector, metadata.labels)

  const measured = yield* listMeasuredPods()
  const usages = shareLoads(measured)
  const items = measured.flatMap(({ pod }, index) => (isSelected(pod) ? [toPodMetrics(pod, usages[index]!, now)] : []))
  return { status: 200, body: { kind: 'PodMetricsList', apiVersion: `${metricsGroup}/v1beta1`, metadata: {}, items } }
}

export function getPodMetricsPath(namespace: string, labelSelector = ''): string {
  const scope = namespace && `/namespaces/${namespace}`
  return `/apis/${metricsGroup}/v1beta1${scope}/pods?labelSelector=${encodeURIComponent(labelSelector)}`
}

export function sumMilliCpu({ containers }: Pick<PodMetrics, 'containers'>): number {
  return containers.reduce((sum, { usage }) => sum + toMilliValue(parseQuantity(usage.cpu)), 0)
}
