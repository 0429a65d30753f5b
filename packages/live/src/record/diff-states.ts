import type { ClusterState, PodStatus } from './cluster-state.ts'

export type ChangeType =
  | 'switched'
  | `node-${'ready' | 'lost' | 'cordoned' | 'uncordoned' | 'tainted' | 'untainted' | 'deleted'}`
  | `workload-${'created' | 'scaled' | 'template' | 'paused' | 'finished' | 'deleted'}`
  /** A status means that the pod has just got it. A pod that vanishes at once is both `terminating` and `gone`. */
  | `pod-${'created' | 'bound' | 'restarted' | 'released' | 'gone' | PodStatus}`
  | `endpoint-${'added' | 'removed'}`
  | 'load-set'
  | `autoscaler-${'created' | 'waiting'}`
  | 'warning'

/** A difference between two states. `id` is the key in the state's nodes, workloads, pods or another of its records. */
export interface Change {
  type: ChangeType
  id: string
}

/** Warning Events that only repeat what the status of a pod or node says. */
const RE_REDUNDANT_WARNING =
  /^(?:FailedScheduling|Unhealthy|BackOff|Failed|NodeNotReady|Rebooted|OutOf\w+|BackoffLimitExceeded|DeadlineExceeded|FailedToUpdateEndpoint\w*|FailedDaemonPod|FailedComputeMetricsReplicas)$/

const listIds = (...records: (object | undefined)[]) => [
  ...new Set(records.flatMap(record => Object.keys(record ?? {}))),
]

/** Lists the differences between two states. */
export function diffStates(before: ClusterState, after: ClusterState): Change[] {
  const changes: Change[] = []
  const add = (id: string, conditions: Partial<Record<ChangeType, unknown>>) => {
    for (const [type, isMet] of Object.entries(conditions)) if (isMet) changes.push({ type: type as ChangeType, id })
  }
  for (const id of listIds(after.switches)) add(id, { switched: before.switches[id] !== after.switches[id] })
  for (const id of listIds(before.nodes, after.nodes).filter(id => before.nodes[id] !== after.nodes[id])) {
    const [old, node] = [before.nodes[id], after.nodes[id]]
    add(id, { 'node-deleted': !node, 'node-ready': node?.isReady && !old?.isReady })
    if (!old || !node) continue
    add(id, {
      'node-lost': old.isReady && !node.isReady,
      'node-cordoned': node.isCordoned && !old.isCordoned,
      'node-uncordoned': old.isCordoned && !node.isCordoned,
      'node-tainted': node.taints.some(taint => !old.taints.includes(taint)),
      'node-untainted': old.taints.some(taint => !node.taints.includes(taint)),
    })
  }
  for (const id of listIds(before.workloads, after.workloads)) {
    const [old, workload] = [before.workloads[id], after.workloads[id]]
    add(id, { 'workload-created': !old, 'workload-deleted': !workload })
    if (old && workload) {
      add(id, {
        'workload-template': old.template !== workload.template,
        'workload-scaled': old.desired !== workload.desired && workload.kind !== 'DaemonSet',
        'workload-paused': old.isPaused !== workload.isPaused,
      })
    }
    add(id, { 'workload-finished': workload?.result && workload.result !== old?.result })
  }
  for (const id of listIds(before.pods, after.pods).filter(id => before.pods[id] !== after.pods[id])) {
    const [old, pod] = [before.pods[id], after.pods[id]]
    if (!pod) {
      add(id, { 'pod-terminating': old?.status !== 'terminating', 'pod-gone': true })
      continue
    }
    add(id, {
      'pod-created': !old,
      'pod-bound': old && !old.node && pod.node,
      'pod-restarted': pod.restarts > (old?.restarts ?? 0),
      'pod-released': old?.owner && !pod.owner,
      [`pod-${pod.status}`]: pod.status !== old?.status || (pod.status === 'crashed' && pod.restarts > old.restarts),
    })
  }
  for (const id of listIds(before.loads, after.loads))
    add(id, { 'load-set': before.loads[id]?.milliCpu !== after.loads[id]?.milliCpu })
  for (const [id, { wait }] of Object.entries(after.autoscalers)) {
    const old = before.autoscalers[id]
    add(id, { 'autoscaler-created': !old, 'autoscaler-waiting': wait && !old?.wait })
  }
  for (const id of listIds(before.endpoints, after.endpoints)) {
    const [was, is] = [before, after].map(({ endpoints = {} }) => id in endpoints)
    add(id, { 'endpoint-added': is && !was, 'endpoint-removed': was && !is })
  }
  for (const [id, { reason }] of Object.entries(after.warnings))
    add(id, { warning: !before.warnings[id] && !RE_REDUNDANT_WARNING.test(reason) })
  return changes
}
