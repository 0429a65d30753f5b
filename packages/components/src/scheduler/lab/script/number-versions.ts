/** Gives each version of each owner a colour, and numbers the versions of a workload. */
import type { LabPod } from '#scenes/frames'
import type { ObservedPod } from './lab-pods.ts'
import type { RecordedLab } from './record-lab.ts'
import { LOAD_PREFIX } from '../input/lab-input.ts'
import { getWorkloadId } from './lab-pods.ts'

export type GetVersion = (pod: ObservedPod) => Pick<LabPod, 'colour' | 'version'>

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
