/** Gives each version of each owner a colour, numbers the versions of a workload, and finds its rollouts. */
import type { LabPod } from '#scenes/frames'
import type { ObservedPod } from './observe-scheduler.ts'
import type { RecordedChange, RecordedLab } from './record-lab.ts'
import { LOAD_PREFIX } from '../input/lab-input.ts'
import { getWorkloadId } from './list-pod-changes.ts'

export type GetVersion = (pod: ObservedPod) => Pick<LabPod, 'colour' | 'version'>

export interface Rollout {
  workload: string
  /** The one that it rolls out, or back to. */
  version: number
  direction: 'out' | 'back'
  /** The pods that run the earlier version afterwards, or else those that run this one. */
  running: ObservedPod[]
  runningVersion: number
  isComplete: boolean
}

const RE_LOAD = new RegExp(`^${LOAD_PREFIX}\\d+$`)

/** A bare pod is its own owner. */
function getOwnerId(observed: ObservedPod): string {
  return getWorkloadId(observed) ?? observed.name
}

/** A rollback restores the template, and so its hash. */
function getTemplateId(observed: ObservedPod): string {
  const { labels = {} } = observed.pod.metadata
  return `${getOwnerId(observed)}#${labels['pod-template-hash'] ?? labels['controller-revision-hash']}`
}

export function numberVersions({ setup, changes }: RecordedLab): GetVersion {
  const pods = [setup, ...changes].flatMap(({ attempts, after }) => [
    ...attempts.map(({ subject }) => subject),
    ...after.pods,
    ...after.finished,
  ])

  // An owner's versions are neighbours, so that they differ even if the colours repeat.
  const owners = [...Map.groupBy(pods, getOwnerId).values()]
  const all = [...new Set(owners.flat().map(getTemplateId))]

  return pod => {
    if (RE_LOAD.test(getOwnerId(pod))) return {}

    const templates = all.filter(id => id.startsWith(`${getOwnerId(pod)}#`))
    const version = templates.indexOf(getTemplateId(pod)) + 1
    return { colour: all.indexOf(getTemplateId(pod)), version: templates.length > 1 ? version : undefined }
  }
}

/** Finds the first workload that a change has given a version that it didn't have, or that it has rolled back. */
export function findRollout({ before, after, command }: RecordedChange, getVersion: GetVersion): Rollout | undefined {
  const getNumber = (pod: ObservedPod) => getVersion(pod).version ?? 1

  for (const id of new Set(before.pods.flatMap(pod => getWorkloadId(pod) ?? []))) {
    const earlier = before.pods.filter(pod => getWorkloadId(pod) === id).map(getNumber)
    const pods = after.pods.filter(pod => getWorkloadId(pod) === id)
    const versions = [...new Set(pods.map(getNumber))]
    const isUndone = command?.verb === 'rollout' && versions.length < new Set(earlier).size
    const version = versions.find(other => !earlier.includes(other)) ?? (isUndone ? versions[0] : undefined)
    if (!version) continue

    const runningVersion = versions.find(other => other !== version) ?? version
    const running = pods.filter(pod => pod.pod.status?.phase === 'Running' && getNumber(pod) === runningVersion)

    return {
      workload: id.split('/').at(-1)!,
      version,
      direction: version > Math.max(...earlier) ? 'out' : 'back',
      running,
      runningVersion,
      isComplete: running.length === pods.length,
    }
  }
  return undefined
}
