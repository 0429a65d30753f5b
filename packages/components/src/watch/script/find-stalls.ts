/** Finds where a story stops because the simulator lacks a component that a real cluster has. */
import type { Service } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { UnmodelledFeature } from '#live/record'
import type { WatchInput } from '../input/watch-input.ts'
import type { Stall } from '../input/watch-notices.ts'
import type { RecordedWrite } from './recorded-write.ts'
import { list } from '#cluster/simulation'
import { ALL_NAMESPACES } from '../input/watch-input.ts'

const RECORDER_STALLS = ['provisioner', 'admission', 'metrics'] as const

/** `cluster` has run all writes, because a later one may end the wait. */
export function findStalls(
  cluster: Simulation,
  { watchers }: WatchInput,
  { record, revisions, action }: RecordedWrite,
  unmodelled: readonly UnmodelledFeature[],
): Stall[] {
  const isWritten = (uid?: string) => revisions.some(({ object }) => object.metadata.uid === uid)
  const features = unmodelled.filter(feature => feature.record === record || feature.uids?.some(isWritten))
  const stalls: Stall[] = RECORDER_STALLS.filter(stall => features.some(({ type }) => type === stall))

  const watchesLeaders = watchers.some(
    ({ resource, namespace }) => resource === 'leases' && [ALL_NAMESPACES, 'kube-system'].includes(namespace),
  )
  const switchesLeader = ['scheduler', 'controllers'].includes(action?.target ?? '')
  const awaitsRenewal =
    action?.verb === 'sleep' && list(cluster, 'leases').every(({ metadata }) => metadata.namespace !== 'kube-system')
  if (watchesLeaders && (switchesLeader || awaitsRenewal)) stalls.push('election')

  const watchesServices = watchers.some(({ resource }) => resource === 'services')
  const lacksAddress = ({ metadata, spec, status }: Service) =>
    isWritten(metadata.uid) && spec?.type === 'LoadBalancer' && !status?.loadBalancer?.ingress
  if (watchesServices && list<Service>(cluster, 'services').some(lacksAddress)) stalls.push('cloud')

  return stalls
}
