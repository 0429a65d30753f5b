/** Runs the kubelet's admission check for a pod with `nodeName`, since the scene's kubelets are paused. */
import type { Node, Pod } from '#cluster/objects'
import type { NodeInfo, NodeVerdict, PodInfo, SchedulingDecision } from '#cluster/scheduler'
import { findPodRejection, findShortages, isMissingExtendedResource } from '#cluster/kubelet'
import { buildClusterSnapshot, createPodInfo, schedulePod } from '#cluster/scheduler'
import { RESOURCES_FIT } from './scheduler-plugins.ts'

interface Admission {
  /** The kubelet's verdict, in the form that the chart reads. */
  decision: SchedulingDecision
  /** Such as `OutOfcpu`. */
  failureReason?: string
  needsEviction?: boolean
  /** What a real kubelet would also act on. */
  ignored: string[]
}

export function checkAdmission(pod: Pod, nodes: Node[], pods: Pod[]): Admission {
  const snapshot = buildClusterSnapshot({ nodes, pods })
  const info = createPodInfo(pod)
  const node = snapshot.byName.get(pod.spec.nodeName!)
  const rejection = node && findPodRejection(info, node)
  const chosen = rejection ? undefined : node?.name

  const decision: SchedulingDecision = {
    // For the pod's requests and the nodes' amounts.
    ...schedulePod(info, snapshot),
    preFilter: { skipped: [] },
    preemption: undefined,
    scoringSkipped: true,
    schedulable: chosen !== undefined,
    chosen,
    message: rejection && `Pod was rejected: ${rejection.message}`,
    nodes: [...snapshot.byName.keys()].map(name => ({
      name,
      feasible: name === chosen,
      firstFailure: node && rejection && name === node.name ? describeFailure(info, node, rejection.reason) : undefined,
    })),
  }

  const ignored = node ? listIgnored(info, node) : []
  if (rejection?.needsEviction) ignored.push('priority')

  return { decision, failureReason: rejection?.reason, needsEviction: rejection?.needsEviction, ignored }
}

/** The chart's first row is for resources, so it shows a shortage whichever reason the kubelet reports. */
function describeFailure(pod: PodInfo, node: NodeInfo, reason: string): NodeVerdict['firstFailure'] {
  const resource = findShortages(pod, node)[0]?.name
  return {
    plugin: resource ? RESOURCES_FIT : reason,
    code: 'Unschedulable',
    reasons: [resource ? `Insufficient ${resource}` : reason],
  }
}

/** A real kubelet refuses pods under pressure, and allocates devices. */
function listIgnored({ requests }: PodInfo, nodeInfo: NodeInfo): string[] {
  const conditions = (nodeInfo.node.status?.conditions ?? []).filter(({ type, status }) =>
    type === 'Ready'
      ? status !== 'True'
      : status === 'True' && (type.endsWith('Pressure') || type === 'NetworkUnavailable'),
  )

  return [
    ...conditions.map(({ type, status }) => `${type}=${status}`),
    ...Object.keys(requests.real).filter(name => isMissingExtendedResource(name, nodeInfo)),
  ]
}
