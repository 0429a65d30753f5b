/** Converts one of the scheduler's cycles to what the chart of a decision reads. */
import type { Pod } from '#cluster/objects'
import type { RelatedObjects } from '#cluster/scheduler'
import type { CachedPod, SchedulingCycle } from '#live/records'
import type { RunningPod, SchedulingAttempt } from '../../script/record-scheduling.ts'
import type { ObservedPod } from './lab-pods.ts'
import { findController } from './lab-pods.ts'

export interface LabAttempt extends SchedulingAttempt, Pick<SchedulingCycle, 'count' | 'time'> {
  subject: ObservedPod
  pods: ObservedPod[]
  victims: ObservedPod[]
}

/** The chart expects only the pod's own volumes, and only those that restrict its nodes. */
function selectVolumes(
  { spec }: Pod,
  { claims = [], volumes = [] }: Partial<RelatedObjects>,
): RelatedObjects['volumes'] {
  const claimNames = (spec.volumes ?? []).map(volume => volume.persistentVolumeClaim?.claimName)
  const names = claims.filter(({ metadata }) => claimNames.includes(metadata.name)).map(claim => claim.spec?.volumeName)
  return volumes.filter(volume => names.includes(volume.metadata.name) && volume.spec?.nodeAffinity?.required)
}

function listRunningPods(pods: readonly ObservedPod[], subject: CachedPod): RunningPod[] {
  const owner = findController(subject.pod)?.uid

  return pods.flatMap(({ name, nodeName, pod }) => {
    const isReplica = owner !== undefined && findController(pod)?.uid === owner && !pod.metadata.deletionTimestamp
    // The chart compares the pods by their `nodeName`, which an assumed pod lacks.
    const bound = pod.spec.nodeName ? pod : { ...pod, spec: { ...pod.spec, nodeName } }
    return nodeName ? { name, nodeName, isReplica, origin: 'pods', pod: bound } : []
  })
}

export function toAttempt(cycle: SchedulingCycle, addName: (pod: CachedPod) => ObservedPod): LabAttempt {
  const { subject, victims, related } = cycle
  const pods = cycle.pods.map(addName)

  return {
    ...cycle,
    subject: addName(subject),
    pods,
    victims: victims.map(addName),
    runningPods: listRunningPods(pods, subject),
    related: { ...related, volumes: selectVolumes(subject.pod, related) },
  }
}
