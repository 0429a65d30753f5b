/**
 * The kubelet checks a new pod against its own node, because `spec.nodeName` bypasses the scheduler.
 * Models pkg/kubelet/lifecycle/predicate.go and rejectPod in pkg/kubelet/kubelet.go
 */
import type { Node, Pod } from '../objects.ts'
import type { NodeInfo, PodInfo } from '../scheduler/node-info.ts'
import type { ActorContext } from '../simulation.ts'
import type { Kubelet, PodRejection, PodWorker } from './state.ts'
import { addPod, createNodeInfo, createPodInfo } from '../scheduler/node-info.ts'
import { getRequiredNodeAffinity } from '../scheduler/node-selector.ts'
import { hasPortConflict } from '../scheduler/plugins/node-ports.ts'
import { findUntoleratedTaints } from '../scheduler/tolerations.ts'
import { isPodFinished } from './pod-status.ts'
import { recordPodEvent } from './runtime-client.ts'
import { updatePodStatus } from './status-manager.ts'

/** A controller replaces each rejected pod at once, without end. One more than a Job's default number of attempts. */
const MAX_REJECTIONS_PER_OWNER = 8
const RETRY_DELAY_MS = 10_000

/** A pod's requests and ports never change. */
const podInfos = new WeakMap<PodWorker, PodInfo>()

function getPodInfo(worker: PodWorker): PodInfo {
  const info = podInfos.get(worker) ?? createPodInfo(worker.pod)
  podInfos.set(worker, info)
  return info
}

const wasAdmitted = ({ rejection, status, sandbox, pod }: PodWorker) =>
  !rejection && Boolean(status ?? sandbox ?? pod.status?.startTime)

/** Returns the node with the admitted pods that haven't finished or been removed from the API. */
function getNodeInfo({ informers, workers }: Kubelet, node: Node): NodeInfo {
  const info = createNodeInfo(node)
  for (const { metadata, status } of informers.pods!.store.objects.values() as Iterable<Pod>) {
    const worker = workers[metadata.uid!]
    const isTerminal = status?.phase === 'Succeeded' || status?.phase === 'Failed'
    if (worker && wasAdmitted(worker) && !isTerminal && !isPodFinished(worker)) addPod(info, getPodInfo(worker))
  }
  return info
}

function checkResources({ requests }: PodInfo, node: NodeInfo): PodRejection | undefined {
  const amounts = { pods: 1, cpu: 0, memory: 0, ...requests.real }
  for (const [name, requested] of Object.entries(amounts)) {
    const used = name === 'pods' ? node.pods.length : (node.requested[name] ?? 0)
    // Like upstream, ignore resources that the node doesn't report.
    const capacity = node.allocatable[name] ?? Infinity
    if (requested > 0 && used + requested > capacity) {
      return {
        reason: `OutOf${name}`,
        message: `Node didn't have enough resource: ${name}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
      }
    }
  }
  return undefined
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

/** Returns the first reason why a kubelet refuses a new pod. */
export function findPodRejection(pod: PodInfo, node: NodeInfo): PodRejection | undefined {
  return checkResources(pod, node) ?? checkPredicates(pod, node)
}

/** Returns whether a pod may run. A new pod that may not is reported as Failed. */
export function admitPod(kubelet: Kubelet, worker: PodWorker, context: ActorContext): boolean {
  if (worker.rejection) return false
  const [node] = kubelet.informers.nodes!.store.objects.values()
  if (wasAdmitted(worker) || !node) return true
  const nodeInfo = getNodeInfo(kubelet, node as Node)
  const rejection = findPodRejection(getPodInfo(worker), nodeInfo)
  if (!rejection) return true
  const { pod, uid } = worker
  const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller)
  const count = owner ? (kubelet.rejections?.[owner.uid] ?? 0) : 0
  if (owner && count >= MAX_REJECTIONS_PER_OWNER) {
    const message =
      `not modelled: a real ${owner.kind} keeps creating pods that fail with ${rejection.reason}. ` +
      `After ${count}, this one waits instead`
    recordPodEvent(kubelet, pod, 'Warning', 'NotModelled', message, context)
    context.setTimer(`sync ${uid}`, RETRY_DELAY_MS, uid)
    return false
  }
  if (owner) kubelet.rejections = { ...kubelet.rejections, [owner.uid]: count + 1 }
  recordPodEvent(kubelet, pod, 'Warning', rejection.reason, rejection.message, context)
  worker.rejection = { ...rejection, message: `Pod was rejected: ${rejection.message}` }
  updatePodStatus(kubelet, worker, context)
  return false
}
