/** Places the replicas of the workloads in `pods`, in the input's order, with the scheduler's own plugins. */
import type { Node, Pod, ReplicaSet } from '#cluster/objects'
import type { RelatedObjects } from '#cluster/scheduler'
import type { InputWarn } from '../input/input-warn.ts'
import type { ListedWorkload } from '../input/listed-workloads-input.ts'
import type { InputPod, SchedulingInput } from '../input/scheduling-input.ts'
import { findPodRejection } from '#cluster/kubelet'
import { buildClusterSnapshot, createPodInfo, schedulePod } from '#cluster/scheduler'
import { listReplicaNames } from '../input/replica-names.ts'
import { MAX_RUNNING_PODS } from '../input/scheduling-fields.ts'
import { buildVolumes } from './bound-volumes.ts'
import { listDaemonNodes, pinPod } from './daemon-pods.ts'

interface ClusterState extends Pick<RelatedObjects, 'namespaces'> {
  nodes: Node[]
  pods: Pod[]
}

interface Replica {
  workload: ListedWorkload
  pod: Pod
}

export function placeWorkloads(input: SchedulingInput, cluster: ClusterState, warn: InputWarn): InputPod[] {
  const waiting = new Set(listReplicas(input, cluster, warn))
  const pods = [...cluster.pods]
  const placed: InputPod[] = []

  // A replica may have an affinity to a later one, so the rest get another try after any progress.
  for (let lastSize = Infinity; waiting.size < lastSize;) {
    lastSize = waiting.size

    for (const replica of waiting) {
      const nodeName = findNode(replica, { ...cluster, pods })
      if (!nodeName) continue

      const object = bindPod(replica.pod, nodeName)
      pods.push(object)
      placed.push({ object, path: replica.workload.path, origin: 'pods' })
      waiting.delete(replica)
    }
  }

  for (const workload of input.workloads) {
    const [first, ...others] = [...waiting].filter(replica => replica.workload === workload)
    if (!first) continue

    const names = `${first.pod.metadata.name}${others.length > 0 ? ` +${others.length}` : ''}`
    const fix = workload.hasUnboundClaim ? 'Add a volume that matches their claim' : 'Add nodes, or lower replicas'
    warn(
      workload.path,
      `replicas that fit on no node are left out, and preempt nothing: ${names}. ${fix}`,
      `Pod ${names}`,
    )
  }
  return placed
}

/** The rules that placed it no longer matter, except for its affinity to other pods and its tolerations. */
function bindPod(pod: Pod, nodeName: string): Pod {
  return { ...pod, spec: { ...pod.spec, nodeName, nodeSelector: undefined } }
}

function listReplicas(input: SchedulingInput, { nodes, pods }: ClusterState, warn: InputWarn): Replica[] {
  const replicas: Replica[] = []

  for (const workload of input.workloads) {
    const { kind, pod, path } = workload
    const targets = kind === 'DaemonSet' ? listDaemonNodes(workload, nodes, pods) : undefined
    const count = targets?.length ?? workload.replicas
    if (count === 0) continue

    if (pods.length + replicas.length + count > MAX_RUNNING_PODS) {
      warn(
        path,
        `the ${kind} is ignored, because more than ${MAX_RUNNING_PODS} pods would run. Lower its replicas`,
        kind,
      )
      continue
    }
    for (const warning of workload.warnings) warn(...warning)

    // Only a StatefulSet reuses the name of an evicted pod.
    const evicted = kind === 'StatefulSet' ? [] : input.evictedPods.map(({ object }) => object)
    const usedNames = [...pods, ...evicted, ...replicas.map(replica => replica.pod)].map(
      ({ metadata }) => metadata.name!,
    )
    const firstName = `${pod.metadata.name}-${kind === 'StatefulSet' ? 0 : 1}`
    for (const [index, name] of listReplicaNames(
      firstName,
      count,
      [...usedNames, ...input.replicaNames],
      false,
    ).entries()) {
      const named = nameReplica(workload, name)
      replicas.push({ workload, pod: targets ? pinPod(named, targets[index]!) : named })
    }
  }
  return replicas
}

function nameReplica({ kind, pod }: ListedWorkload, name: string): Pod {
  const identity = {
    'statefulset.kubernetes.io/pod-name': name,
    'apps.kubernetes.io/pod-index': name.split('-').at(-1)!,
  }
  const labels = { ...pod.metadata.labels, ...(kind === 'StatefulSet' && identity) }
  return { ...pod, metadata: { ...pod.metadata, name, labels } }
}

function findNode({ workload, pod }: Replica, cluster: ClusterState): string | undefined {
  // An owner's selector gives its pods their default spread constraints, whatever its kind.
  const owner = { metadata: workload.pod.metadata, spec: { selector: workload.selector } } as ReplicaSet
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: owner.metadata.name!, uid: '', controller: true },
  ]
  const { sources, ...storage } = buildVolumes(workload)
  const snapshot = buildClusterSnapshot({ ...cluster, ...storage, replicaSets: [owner] })

  if (pod.spec.nodeName) {
    const node = snapshot.byName.get(pod.spec.nodeName)
    return node && !findPodRejection(createPodInfo(pod), node) ? node.name : undefined
  }

  const { chosen, best } = schedulePod(
    { metadata: { ...pod.metadata, ownerReferences }, spec: { ...pod.spec, volumes: sources } },
    snapshot,
  )
  return chosen ?? best[0]
}
