/** Reads the `pod` prop: a short form, a Pod, a Deployment or a StatefulSet. */
import type { LabelSelector, Pod } from '#cluster/objects'
import type { Warn } from '../../scenes/scene.ts'
import type { InputDocument } from './document-input.ts'
import type { PriorityClass } from './priority-input.ts'
import { createInputError, readInteger } from '../../scenes/input.ts'
import { readShortPod } from './cluster-input.ts'
import { getField, readOptional } from './field-input.ts'
import { readIdentity, readPodTemplate } from './manifest-input.ts'
import { DEFAULT_POD_NAME } from './replica-names.ts'
import { readStatefulSetFields } from './stateful-set-input.ts'
import { readLabelSelector } from './topology-input.ts'
import { warnAboutUnmodelledFields } from './unmodelled-scheduling.ts'

export interface Workload {
  /** How `pod` was written. The short form has a second replica, which only illustrates the first one's effect. */
  kind: 'short' | 'Pod' | 'Deployment' | 'StatefulSet'
  /** The pod, or the template with the workload's name. */
  pod: Pod
  /** Undefined for a Pod, which has no controller. */
  selector?: LabelSelector
  replicas: number
  /** Whether a replica is created only once the one before it runs, as a StatefulSet does by default. */
  isOrdered?: boolean
}

/** @throws SceneInputError */
export function readWorkload(input: InputDocument, classes: readonly PriorityClass[], warn: Warn): Workload {
  if (input.kind === undefined) {
    const pod = readShortPod(input, DEFAULT_POD_NAME, warn)
    return { kind: 'short', pod, selector: { matchLabels: pod.metadata.labels }, replicas: 2 }
  }

  const template = input.kind === 'Pod' ? input : getField(input, 'spec', 'template')
  const pod = readPodTemplate(template, readIdentity(input), classes, warn)
  warnAboutUnmodelledFields(getField(template, 'spec'), warn)
  if (input.kind === 'Pod') return { kind: 'Pod', pod, replicas: 1 }

  const selector = getField(input, 'spec', 'selector')
  if (selector.value === undefined) throw createInputError(selector, "add matchLabels with the template's labels")

  const replicas = readOptional(getField(input, 'spec', 'replicas'), count => readInteger(count, 0, 2 ** 31 - 1)) ?? 1
  const workload = { pod, selector: readLabelSelector(selector), replicas }
  if (input.kind === 'Deployment') return { kind: 'Deployment', ...workload }

  return { kind: 'StatefulSet', ...workload, ...readStatefulSetFields(input, pod.metadata.name!, warn) }
}
