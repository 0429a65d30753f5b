/** Reads the workloads in `pods`. `kubectl get all` lists a Deployment, its ReplicaSets and its pods, which count once. */
import type { Pod } from '#cluster/objects'
import type { InputDocument } from './document-input.ts'
import type { InputWarn } from './input-warn.ts'
import type { References, Workload } from './workload-input.ts'
import { compileLabelSelector, matchesSelector } from '#cluster/objects'
import { readShortRunningPod } from './cluster-input.ts'
import { readOrIgnore } from './document-input.ts'
import { isFinishedPod, isScaledToZero, WORKLOAD_KINDS } from './scheduling-fields.ts'
import { readWorkload } from './workload-input.ts'

/** Its `replicas` are those that `pods` doesn't list. */
export interface ListedWorkload extends Workload {
  path: string
  /** They apply only if a replica has to be placed. */
  warnings: Parameters<InputWarn>[]
}

export function selectsPod(
  { pod, selector }: Pick<Workload, 'pod' | 'selector'>,
  { namespace = 'default', labels }: Pod['metadata'] = {},
): boolean {
  return namespace === pod.metadata.namespace && matchesSelector(compileLabelSelector(selector), labels)
}

function isCoveredBy({ kind, pod: { metadata } }: Workload, other: Workload): boolean {
  const { name, namespace } = other.pod.metadata
  if (kind === other.kind) return metadata.name === name && metadata.namespace === namespace

  return kind === 'ReplicaSet' && other.kind === 'Deployment' && selectsPod(other, metadata)
}

/** Leaves out the workload in `pod`, whose replicas the scene itself schedules. */
export function readListedWorkloads(
  documents: readonly InputDocument[],
  scheduled: Workload,
  references: References,
  warn: InputWarn,
): ListedWorkload[] {
  const workloads = documents
    .filter(({ kind, value }) => WORKLOAD_KINDS.includes(kind!) && !isScaledToZero(value))
    .flatMap(document => {
      const warnings: ListedWorkload['warnings'] = []
      const workload = readOrIgnore(document, warn, () =>
        readWorkload(document, references, (...warning) => warnings.push(warning)),
      )
      return workload ? [{ ...workload, path: document.path, warnings }] : []
    })
  if (workloads.length === 0) return []

  // A pod counts even if it is Pending, or on a node that isn't in the input.
  const pods = documents
    .filter(({ kind = 'Pod', value }) => kind === 'Pod' && !isFinishedPod(value))
    .map(document => (document.kind ? (document.value as Pod) : readShortRunningPod(document, () => {})))

  const isRepeated = (workload: Workload, index: number): boolean =>
    isCoveredBy(workload, scheduled) ||
    isCoveredBy(scheduled, workload) ||
    workloads.some(
      (other, otherIndex) => (other.kind !== workload.kind || otherIndex < index) && isCoveredBy(workload, other),
    )

  return workloads
    .filter((workload, index) => !isRepeated(workload, index))
    .map(workload => {
      const listed = pods.filter(({ metadata }) => selectsPod(workload, metadata))
      return { ...workload, replicas: Math.max(0, workload.replicas - listed.length) }
    })
}
