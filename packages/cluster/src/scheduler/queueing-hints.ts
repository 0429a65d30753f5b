import type { Node, Pod } from '../objects.ts'
import type { PodInfo } from './node-info.ts'
/**
 * Simplified queueing hints: which cluster events justify retrying an unschedulable pod.
 *
 * Models pkg/scheduler/backend/queue/scheduling_queue.go (isPodWorthRequeuing) and the EventsToRegister of the plugins
 */
import type { SchedulerPlugin } from './plugin-interface.ts'
import { createNodeInfo } from './node-info.ts'
import { createCycle } from './scheduling-cycle.ts'
import { createSnapshot, normalizeRelatedObjects } from './snapshot.ts'

/** A change seen by the scheduler's watches. `before` is absent for a new object. */
export type ClusterEvent =
  | { kind: 'node'; node: Node; before?: Node }
  | { kind: 'nodeDeleted'; node: Node }
  | { kind: 'assignedPod'; pod: Pod; before?: Pod }
  | { kind: 'assignedPodDeleted'; pod: Pod }

/** Whether the plugin would accept the pod on this node if it were empty. */
function passesOnEmptyNode(plugin: SchedulerPlugin, pod: PodInfo, node: Node): boolean {
  const info = createNodeInfo(node)
  const cycle = createCycle(pod, createSnapshot([info], normalizeRelatedObjects({})))
  return plugin.preFilter?.(cycle) === 'Skip' || !plugin.filter!(cycle, info)
}

/** Whether any allocatable resource of the node increased. */
function hasGrown(node: Node, before: Node): boolean {
  const now = createNodeInfo(node).allocatable
  const then = createNodeInfo(before).allocatable
  return Object.keys(now).some(name => now[name]! > (then[name] ?? 0))
}

function dependsOnOtherPods({ name }: SchedulerPlugin): boolean {
  return name === 'PodTopologySpread' || name === 'InterPodAffinity'
}

function getQueueingHint(plugin: SchedulerPlugin, pod: PodInfo, event: ClusterEvent): boolean {
  switch (event.kind) {
    case 'node': {
      const { node, before } = event
      if (dependsOnOtherPods(plugin) || plugin.name === 'VolumeBinding') {
        return (
          !before ||
          JSON.stringify([node.metadata.labels, node.spec?.taints]) !==
            JSON.stringify([before.metadata.labels, before.spec?.taints])
        )
      }
      return (
        passesOnEmptyNode(plugin, pod, node) &&
        (!before ||
          !passesOnEmptyNode(plugin, pod, before) ||
          (plugin.name === 'NodeResourcesFit' && hasGrown(node, before)))
      )
    }
    case 'nodeDeleted':
      return plugin.name === 'PodTopologySpread'
    case 'assignedPod':
      return (
        dependsOnOtherPods(plugin) &&
        (!event.before || JSON.stringify(event.pod.metadata.labels) !== JSON.stringify(event.before.metadata.labels))
      )
    case 'assignedPodDeleted':
      return dependsOnOtherPods(plugin) || plugin.name === 'NodeResourcesFit' || plugin.name === 'NodePorts'
  }
}

/**
 * Whether the event may change the result of a plugin that rejected the pod. If no plugin rejected it, any event does.
 */
export function isPodWorthRequeuing(pod: PodInfo, rejectedBy: SchedulerPlugin[], event: ClusterEvent): boolean {
  return !rejectedBy.length || rejectedBy.some(plugin => getQueueingHint(plugin, pod, event))
}
