/** Runs the kubelet's admission check for a pod with `nodeName`, since the scene's kubelets are paused. */
import type { Node, Pod } from '#cluster/objects'
import type { NodeInfo, NodeVerdict, PodInfo, SchedulingDecision } from '#cluster/scheduler'
import { findPodRejection } from '#cluster/kubelet'
import { buildClusterSnapshot, createPodInfo, schedulePod } from '#cluster/scheduler'
import { SYSTEM_PRIORITY_CLASSES } from '../input/priority-input.ts'
import { RESOURCES_FIT } from './scheduler-plugins.ts'

interface Admission {
  /** The kubelet's verdict, in the form that the chart reads. */
  decision: SchedulingDecision
  /** Such as `OutOfcpu`. */
  failureReason?: string
  /** What a real kubelet would also act on. */
  ignored: string[]
}

const RE_OUT_OF = /^OutOf(.+)/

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
      firstFailure: rejection && name === node?.name ? describeFailure(rejection.reason) : undefined,
    })),
  }
  return { decision, failureReason: rejection?.reason, ignored: node ? listIgnored(info, node, rejection?.reason) : [] }
}

/** The kubelet's other reasons are the names of the scheduler's plugins. */
function describeFailure(reason: string): NodeVerdict['firstFailure'] {
  const resource = RE_OUT_OF.exec(reason)?.[1]
  return {
    plugin: resource ? RESOURCES_FIT : reason,
    code: 'Unschedulable',
    reasons: [resource ? `Insufficient ${resource}` : reason],
  }
}

/** A real kubelet refuses pods under pressure, allocates devices, and evicts others for a critical pod. */
function listIgnored({ priority, requests }: PodInfo, { node, allocatable }: NodeInfo, reason = ''): string[] {
  const conditions = (node.status?.conditions ?? []).filter(({ type, status }) =>
    type === 'Ready'
      ? status !== 'True'
      : status === 'True' && (type.endsWith('Pressure') || type === 'NetworkUnavailable'),
  )
  const mayEvict = RE_OUT_OF.test(reason) && SYSTEM_PRIORITY_CLASSES.some(({ value }) => value === priority)

  return [
    ...conditions.map(({ type, status }) => `${type}=${status}`),
    ...Object.keys(requests.real).filter(name => allocatable[name] === undefined),
    ...(mayEvict ? ['priority'] : []),
  ]
}
