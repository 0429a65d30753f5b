/** Reads the `pods` prop, and selects the pods that occupy one of the input's nodes. */
import type { Node, Pod } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputDocument } from './document-input.ts'
import type { InputWarn } from './input-warn.ts'
import type { PriorityClass } from './priority-input.ts'
import { createInputError, readString } from '#scenes/input'
import { readShortRunningPod } from './cluster-input.ts'
import { getField, readOptional } from './field-input.ts'
import { matchTolerations } from './listed-tolerations.ts'
import { readIdentity, readPodTemplate } from './manifest-input.ts'
import { isFinishedPod, MAX_RUNNING_PODS } from './scheduling-fields.ts'
import { omitSpecFields } from './strip-scheduler-prop.ts'

/** An object with the path of the input that describes it. */
export interface Located<T> {
  object: T
  path: string
}

export interface ListedPod extends Located<Pod> {
  /** Whether its node has a NoExecute taint that it doesn't tolerate. A short form has no tolerations, and stays. */
  isEvicted?: boolean
}

/** @throws SceneInputError */
export function readRunningPods(
  documents: readonly InputDocument[],
  nodes: readonly Node[],
  classes: readonly PriorityClass[],
  warn: InputWarn,
): ListedPod[] {
  const findNode = (pod: InputDocument) => nodes.find(({ metadata }) => metadata.name === readNodeName(pod))
  const active = documents.filter(pod => !isFinishedPod(pod.value))

  const pending = active.filter(pod => !readNodeName(pod))
  const running = active.filter(findNode)
  const elsewhere = active.filter(pod => readNodeName(pod) && !findNode(pod))

  if (running.length > MAX_RUNNING_PODS) {
    const problem = `expected at most ${MAX_RUNNING_PODS} running pods, but got ${running.length}`
    throw createInputError({ value: running, path: 'pods' }, `${problem}. Sum up the others in a node's "requested"`)
  }
  warnAboutOmitted(pending, () => 'it has no node yet', warn)
  warnAboutOmitted(elsewhere, pod => `its node ${readNodeName(pod)} is not in "nodes"`, warn)

  return running.map(input =>
    input.kind
      ? readPodManifest(input, findNode(input)!, classes, warn)
      : { object: readShortRunningPod(input, warn), path: input.path },
  )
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

function readPodManifest(
  input: InputDocument,
  node: Node,
  classes: readonly PriorityClass[],
  warn: InputWarn,
): ListedPod {
  // The API server has already merged a running pod's matchLabelKeys into its selectors.
  const warnUnlessMerged: InputWarn = (path, message, ignored) => {
    if (!path.endsWith('LabelKeys')) warn(path, message, ignored)
  }

  // Hashed tolerations would fail the template's validation.
  const { tolerations, isEvicted } = matchTolerations(input, node)
  const template = { ...input, value: omitSpecFields(input.value, ['tolerations']) }
  const pod = readPodTemplate(template, readIdentity(input), classes, warnUnlessMerged)

  const deletion = getField(input, 'metadata', 'deletionTimestamp')
  if (deletion.value && !isEvicted)
    warn(deletion.path, `the pod ${pod.metadata.name} is terminating, but counts as running here`, 'deletionTimestamp')

  const object = {
    ...pod,
    spec: { ...pod.spec, nodeName: readNodeName(input), tolerations },
    status: { startTime: readOptional(getField(input, 'status', 'startTime'), readTime) },
  }
  return { object, path: input.path, isEvicted }
}

function readTime(input: InputValue): string {
  const time = new Date(readString(input))
  if (Number.isNaN(time.getTime())) throw createInputError(input, 'expected a time such as 2026-01-31T12:00:00Z')
  return time.toISOString().replace(/\.\d+Z$/, 'Z')
}
