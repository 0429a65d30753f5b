/** Reads the `pod` prop: a short form, a Pod or a Deployment. */
import type { LabelSelector, Pod } from '#cluster/objects'
import type { InputValue } from '../../../../src/kubernetes/scenes/input.ts'
import type { Warn } from '../../../../src/kubernetes/scenes/scene.ts'
import type { InputDocument } from './document-input.ts'
import type { PriorityClass } from './priority-input.ts'
import { createInputError, readInteger } from '../../../../src/kubernetes/scenes/input.ts'
import { readShortPod } from './cluster-input.ts'
import { getField, readOptional } from './field-input.ts'
import { readIdentity, readPodTemplate } from './manifest-input.ts'
import { DEFAULT_POD_NAME } from './replica-names.ts'
import { readLabelSelector } from './topology-input.ts'
import { warnAboutUnmodelledFields } from './unmodelled-scheduling.ts'

export interface Workload {
  /** How `pod` was written. The short form has a second replica, which only illustrates the first one's effect. */
  kind: 'short' | 'Pod' | 'Deployment'
  /** The pod, or the template with the Deployment's name. */
  pod: Pod
  /** Undefined for a Pod, which has no controller. */
  selector?: LabelSelector
  replicas: number
}

const MAX_REPLICAS = 5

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

  const replicas = readOptional(getField(input, 'spec', 'replicas'), count => readReplicas(count, warn)) ?? 1
  return { kind: 'Deployment', pod, selector: readLabelSelector(selector), replicas }
}

function readReplicas(input: InputValue, warn: Warn): number {
  const count = readInteger(input, 0, 2 ** 31 - 1)

  if (count === 0) warn(input.path, 'with 0 replicas there is nothing to schedule, so one is shown')
  if (count > MAX_REPLICAS) warn(input.path, `only the first ${MAX_REPLICAS} of ${count} replicas are scheduled`)
  return Math.min(Math.max(count, 1), MAX_REPLICAS)
}
