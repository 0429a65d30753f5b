/** Reads the `pods` prop, and selects the pods that occupy one of the input's nodes. */
import type { Pod } from '#cluster/objects'
import type { InputValue } from '../../scenes/input.ts'
import type { InputDocument } from './document-input.ts'
import type { InputWarn } from './input-warn.ts'
import type { PriorityClass } from './priority-input.ts'
import { createInputError, readString } from '../../scenes/input.ts'
import { readShortRunningPod } from './cluster-input.ts'
import { getField, readOptional } from './field-input.ts'
import { readIdentity, readPodTemplate } from './manifest-input.ts'
import { isFinishedPod, MAX_RUNNING_PODS } from './scheduling-fields.ts'

/** An object with the path of the input that describes it. */
export interface Located<T> {
  object: T
  path: string
}

/** @throws SceneInputError */
export function readRunningPods(
  documents: readonly InputDocument[],
  nodeNames: readonly string[],
  classes: readonly PriorityClass[],
  warn: InputWarn,
): Located<Pod>[] {
  const active = documents.filter(pod => !isFinishedPod(pod.value))

  const pending = active.filter(pod => !readNodeName(pod))
  const running = active.filter(pod => nodeNames.includes(readNodeName(pod)))
  const elsewhere = active.filter(pod => readNodeName(pod) && !nodeNames.includes(readNodeName(pod)))

  if (running.length > MAX_RUNNING_PODS) {
    const problem = `expected at most ${MAX_RUNNING_PODS} running pods, but got ${running.length}`
    throw createInputError({ value: running, path: 'pods' }, `${problem}. Sum up the others in a node's "requested"`)
  }
  warnAboutOmitted(pending, () => 'it has no node yet', warn)
  warnAboutOmitted(elsewhere, pod => `its node ${readNodeName(pod)} is not in "nodes"`, warn)

  return running.map(input => ({
    object: input.kind ? readPodManifest(input, classes, warn) : readShortRunningPod(input, warn),
    path: input.path,
  }))
}

/** Returns `''` for a pod that has no node. */
function readNodeName(pod: InputDocument): string {
  const field = pod.kind ? getField(pod, 'spec', 'nodeName') : getField(pod, 'node')
  if (!pod.kind && !field.value) throw createInputError(field, 'name the node that this pod runs on')
  return field.value ? readString(field) : ''
}

/** One warning for all, since a cluster's list of pods can have hundreds. */
function warnAboutOmitted(
  [first, ...others]: InputDocument[],
  getReason: (pod: InputDocument) => string,
  warn: InputWarn,
): void {
  if (!first) return

  const name = first.kind ? readIdentity(first).name : readString(getField(first, 'name'))
  const rest = others.length > 0 ? `. The same goes for ${others.length} more` : ''
  warn(
    first.path,
    `the pod ${name} is left out, because ${getReason(first)}${rest}`,
    `Pod ${name}${others.length > 0 ? ` +${others.length}` : ''}`,
  )
}

function readPodManifest(input: InputDocument, classes: readonly PriorityClass[], warn: InputWarn): Pod {
  // The API server has already merged a running pod's matchLabelKeys into its selectors.
  const warnUnlessMerged: InputWarn = (path, message, ignored) => {
    if (!path.endsWith('LabelKeys')) warn(path, message, ignored)
  }
  const pod = readPodTemplate(input, readIdentity(input), classes, warnUnlessMerged)

  const deletion = getField(input, 'metadata', 'deletionTimestamp')
  if (deletion.value)
    warn(deletion.path, `the pod ${pod.metadata.name} is terminating, but counts as running here`, 'deletionTimestamp')

  return {
    ...pod,
    spec: { ...pod.spec, nodeName: readNodeName(input) },
    status: { startTime: readOptional(getField(input, 'status', 'startTime'), readTime) },
  }
}

function readTime(input: InputValue): string {
  const time = new Date(readString(input))
  if (Number.isNaN(time.getTime())) throw createInputError(input, 'expected a time such as 2026-01-31T12:00:00Z')
  return time.toISOString().replace(/\.\d+Z$/, 'Z')
}
