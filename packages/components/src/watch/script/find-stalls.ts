/** Finds where a story stops because the simulator lacks a component that a real cluster has. */
import type { CoreEvent, KubernetesObject, PersistentVolumeClaim, Pod, Service, StorageClass } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { WatchInput } from '../input/watch-input.ts'
import type { Stall } from '../input/watch-notices.ts'
import type { WatchAction } from './cluster-actions.ts'
import type { Revision } from './list-revisions.ts'
import { list } from '#cluster/simulation'
import { ALL_NAMESPACES } from '../input/watch-input.ts'

const NO_PROVISIONER = 'kubernetes.io/no-provisioner'

function mountsClaim(pod: Pod, { metadata }: PersistentVolumeClaim): boolean {
  if (pod.kind !== 'Pod' || pod.metadata.namespace !== metadata.namespace) return false

  const volumes = pod.spec.volumes ?? []
  return volumes.some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === metadata.name)
}

/** Most clusters have a default class. A claim of a missing class stays Pending in a real cluster too. */
function needsProvisioner(cluster: Simulation, claim: PersistentVolumeClaim): boolean {
  const { storageClassName, volumeName } = claim.spec
  if (volumeName) return false
  if (storageClassName === undefined) return true

  const storageClass = list<StorageClass>(cluster, 'storageclasses').find(
    ({ metadata }) => metadata.name === storageClassName,
  )
  if (!storageClass || storageClass.provisioner === NO_PROVISIONER) return false

  const waitsForPod = storageClass.volumeBindingMode === 'WaitForFirstConsumer'
  return !waitsForPod || list<Pod>(cluster, 'pods').some(pod => mountsClaim(pod, claim))
}

/** The kubelet has neither admitted nor rejected it. */
function isDeferred(cluster: Simulation, { metadata, status }: Pod): boolean {
  if (status?.phase !== 'Pending' || status.startTime) return false

  return list<CoreEvent>(cluster, 'events').some(
    ({ reason, involvedObject }) => reason === 'NotModelled' && involvedObject?.uid === metadata.uid,
  )
}

/** `cluster` has run all writes, because a later one may end the wait. */
export function findStalls(
  cluster: Simulation,
  { watchers }: WatchInput,
  { revisions, action }: { revisions: readonly Revision[]; action?: WatchAction },
): Stall[] {
  const isWritten = ({ metadata }: KubernetesObject) =>
    revisions.some(({ object }) => object.metadata.uid === metadata.uid)
  const isWrittenOrOwned = (item: KubernetesObject) =>
    isWritten(item) || item.metadata.ownerReferences?.some(metadata => isWritten({ metadata }))
  const stalls: Stall[] = []

  const pods = list<Pod>(cluster, 'pods').filter(isWrittenOrOwned)
  const claims = list<PersistentVolumeClaim>(cluster, 'persistentvolumeclaims').filter(
    claim => isWritten(claim) || pods.some(pod => mountsClaim(pod, claim)),
  )
  if (claims.some(claim => needsProvisioner(cluster, claim))) stalls.push('provisioner')
  if (pods.some(pod => isDeferred(cluster, pod))) stalls.push('admission')

  const watchesLeaders = watchers.some(
    ({ resource, namespace }) => resource === 'leases' && [ALL_NAMESPACES, 'kube-system'].includes(namespace),
  )
  const switchesLeader = ['scheduler', 'controllers'].includes(action?.target ?? '')
  const awaitsRenewal =
    action?.verb === 'sleep' && list(cluster, 'leases').every(({ metadata }) => metadata.namespace !== 'kube-system')
  if (watchesLeaders && (switchesLeader || awaitsRenewal)) stalls.push('election')

  const watchesServices = watchers.some(({ resource }) => resource === 'services')
  const lacksAddress = ({ spec, status }: Service) => spec?.type === 'LoadBalancer' && !status?.loadBalancer?.ingress
  if (watchesServices && list<Service>(cluster, 'services').filter(isWritten).some(lacksAddress)) stalls.push('cloud')

  if (list(cluster, 'horizontalpodautoscalers').some(isWritten)) stalls.push('metrics')
  return stalls
}
