/** Reads a short form, a Pod, or a workload with its pod template. */
import type { LabelSelector, Pod } from '#cluster/objects'
import type { InputDocument } from './document-input.ts'
import type { InputWarn } from './input-warn.ts'
import type { PriorityClass } from './priority-input.ts'
import type { PodVolumes } from './volume-input.ts'
import { createInputError, readInteger, readString } from '#scenes/input'
import { readShortPod } from './cluster-input.ts'
import { getField, readOptional } from './field-input.ts'
import { readIdentity, readPodTemplate, rejectMisplacedFields } from './manifest-input.ts'
import { DEFAULT_POD_NAME } from './replica-names.ts'
import { readStatefulSetFields } from './stateful-set-input.ts'
import { readLabelSelector } from './topology-input.ts'
import { warnAboutUnmodelledFields } from './unmodelled-scheduling.ts'
import { readVolumes } from './volume-input.ts'

export interface Workload extends PodVolumes {
  /** How `pod` was written. */
  kind: 'short' | 'Pod' | 'Deployment' | 'ReplicaSet' | 'StatefulSet' | 'DaemonSet'
  /** The pod, or the template with the workload's name. */
  pod: Pod
  /** Undefined for a Pod, which has no controller. */
  selector?: LabelSelector
  replicas: number
  /** Whether a replica is created only once the one before it runs, as a StatefulSet does by default. */
  isOrdered?: boolean
}

/** What a pod can refer to, from both `pod` and `pods`. */
export interface References {
  classes: readonly PriorityClass[]
  documents: readonly InputDocument[]
}

/** @throws SceneInputError */
export function readWorkload(input: InputDocument, { classes, documents }: References, warn: InputWarn): Workload {
  if (input.kind === undefined) {
    const pod = readShortPod(input, DEFAULT_POD_NAME, warn)
    return { kind: 'short', pod, selector: { matchLabels: pod.metadata.labels }, volumes: [], replicas: 1 }
  }

  rejectMisplacedFields(input)
  const template = input.kind === 'Pod' ? input : getField(input, 'spec', 'template')
  const pod = readPodTemplate(template, readIdentity(input), classes, warn)
  const spec = getField(template, 'spec')
  warnAboutUnmodelledFields(spec, warn)

  const nodeName = getField(spec, 'nodeName')
  if (nodeName.value) pod.spec.nodeName = readString(nodeName)

  const storage = readVolumes(spec, pod.metadata.namespace!, documents, warn)
  if (input.kind === 'Pod') return { kind: 'Pod', pod, ...storage, replicas: 1 }

  const selector = getField(input, 'spec', 'selector')
  if (selector.value === undefined) throw createInputError(selector, "add matchLabels with the template's labels")

  const replicas = readOptional(getField(input, 'spec', 'replicas'), count => readInteger(count, 0, 2 ** 31 - 1)) ?? 1
  const workload = { pod, selector: readLabelSelector(selector), ...storage, replicas }
  if (input.kind !== 'StatefulSet') return { kind: input.kind as Workload['kind'], ...workload }

  return { kind: 'StatefulSet', ...workload, ...readStatefulSetFields(input, pod.metadata.name!, warn) }
}
