/**
 * The kubelet checks a new pod against its own node, because `spec.nodeName` bypasses the scheduler.
 * Models pkg/kubelet/lifecycle/predicate.go and pkg/kubelet/preemption/preemption.go
 */
import type { NodeInfo, PodInfo } from '../scheduler/node-info.ts'
import type { InsufficientResource } from '../scheduler/plugins/node-resources-fit.ts'
import type { PodRejection } from './state.ts'
import { addPod, createNodeInfo } from '../scheduler/node-info.ts'
import { getRequiredNodeAffinity } from '../scheduler/node-selector.ts'
import { hasPortConflict } from '../scheduler/plugins/node-ports.ts'
import { findInsufficientResources } from '../scheduler/plugins/node-resources-fit.ts'
import { findUntoleratedTaints } from '../scheduler/tolerations.ts'

interface AdmissionFailure extends PodRejection {
  /** A real kubelet would admit this critical pod by evicting others, which isn't modelled. */
  needsEviction?: boolean
}

const SYSTEM_CRITICAL_PRIORITY = 2_000_000_000

/** The kubelet skips such a resource, because it may belong to the whole cluster. */
export function isMissingExtendedResource(name: string, { allocatable }: NodeInfo): boolean {
  return name.includes('/') && !name.includes('kubernetes.io/') && allocatable[name] === undefined
}

export function findShortages(pod: PodInfo, node: NodeInfo): InsufficientResource[] {
  return findInsufficientResources(pod, node).filter(({ name }) => !isMissingExtendedResource(name, node))
}

function checkOperatingSystem({ pod }: PodInfo, { node }: NodeInfo): PodRejection | undefined {
  const nodeOs = node.status?.nodeInfo?.operatingSystem ?? 'linux'

  // In spite of the reason's name, upstream reads the pod's label and not its node selector.
  const label = pod.metadata.labels?.['kubernetes.io/os']
  if (label !== undefined && label !== nodeOs) {
    return {
      reason: 'PodOSSelectorNodeLabelDoesNotMatch',
      message: "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
    }
  }

  if (pod.spec.os && pod.spec.os.name !== nodeOs)
    return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" }
  return undefined
}

function checkResources(pod: PodInfo, node: NodeInfo): PodRejection | undefined {
  const [shortage] = findShortages(pod, node)
  if (!shortage) return undefined

  const { name, requested, used, capacity } = shortage
  return {
    reason: `OutOf${name}`,
    message: `Node didn't have enough resource: ${name}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
  }
}

/** A critical pod fails only if it wouldn't fit even without the pods of lower priority. */
function checkCriticalPodResources(pod: PodInfo, node: NodeInfo): AdmissionFailure | undefined {
  const rejection = checkResources(pod, node)
  if (!rejection) return undefined

  const afterEviction = createNodeInfo(node.node)
  for (const other of node.pods.filter(({ priority }) => priority >= pod.priority)) addPod(afterEviction, other)

  const shortages = findShortages(pod, afterEviction)
  if (shortages.length === 0) return { ...rejection, needsEviction: true }

  const amounts = shortages.map(
    ({ name, requested, used, capacity }) => `(res: ${name}, q: ${used + requested - capacity}), `,
  )
  return {
    reason: 'UnexpectedAdmissionError',
    message:
      'Unexpected error while attempting to recover from admission failure: preemption: error finding a set of pods ' +
      `to preempt: no set of running pods found to reclaim resources: [${amounts.join('')}]`,
  }
}

function checkPredicates({ pod, ports }: PodInfo, node: NodeInfo): PodRejection | undefined {
  const reject = (reason: string, cause: string) => ({ reason, message: `Predicate ${reason} failed: ${cause}` })
  // The scheduler has checked labels and taints, and its view of the node may be newer than the kubelet's.
  const wasScheduled = pod.status?.conditions?.some(({ type }) => type === 'PodScheduled')
  if (!wasScheduled && !getRequiredNodeAffinity(pod)(node))
    return reject('NodeAffinity', "node(s) didn't match Pod's node affinity/selector")
  if (node.ports.some(used => ports.some(requested => hasPortConflict(requested, used))))
    return reject('NodePorts', "node(s) didn't have free ports for the requested pod ports")
  if (!wasScheduled && findUntoleratedTaints(node.node.spec?.taints, pod.spec.tolerations, ['NoExecute']).length)
    return reject('TaintToleration', "node(s) had taints that the pod didn't tolerate")
  return undefined
}

/** Returns the first reason why a kubelet can't run a new pod beside the node's other pods. */
export function findPodRejection(pod: PodInfo, node: NodeInfo): AdmissionFailure | undefined {
  const mismatch = checkOperatingSystem(pod, node)
  if (mismatch) return mismatch

  return pod.priority >= SYSTEM_CRITICAL_PRIORITY
    ? (checkPredicates(pod, node) ?? checkCriticalPodResources(pod, node))
    : (checkResources(pod, node) ?? checkPredicates(pod, node))
}
