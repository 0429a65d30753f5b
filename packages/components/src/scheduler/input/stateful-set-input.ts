/** Reads what a StatefulSet adds to a Deployment: numbered pods, which start in order. */
import type { LabelSelector, Pod } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputWarn } from './input-warn.ts'
import type { Located } from './running-pods-input.ts'
import { compileLabelSelector, matchesSelector } from '#cluster/objects'
import { createInputError, readChoice } from '#scenes/input'
import { getField, readOptional, readOptionalList } from './field-input.ts'

/** The pods' `controller-revision-hash` label has the name, a hyphen and ten characters. */
const MAX_NAME_LENGTH = 52
const RE_ORDINAL = /^(.*)-(0|[1-9]\d*)$/

/** Returns whether each pod waits for the one before it. @throws SceneInputError */
export function readStatefulSetFields(input: InputValue, name: string, warn: InputWarn): { isOrdered: boolean } {
  if (name.length > MAX_NAME_LENGTH || name.includes('.')) {
    const problem = `its pods would be invalid. Use up to ${MAX_NAME_LENGTH} characters, without dots`
    throw createInputError(getField(input, 'metadata', 'name'), problem)
  }

  const claims = getField(input, 'spec', 'volumeClaimTemplates')
  if (readOptionalList(claims, claim => claim)?.length)
    warn(claims.path, "these volumes aren't modelled, so they rule out no node and favour none", 'volumeClaimTemplates')

  const start = getField(input, 'spec', 'ordinals', 'start')
  if (start.value) warn(start.path, "isn't modelled, so the pods are numbered from 0", 'ordinals')

  const policy = getField(input, 'spec', 'podManagementPolicy')
  return { isOrdered: readOptional(policy, field => readChoice(field, ['OrderedReady', 'Parallel'])) !== 'Parallel' }
}

/** Returns a pod's number, if it has the name of one of the StatefulSet's pods. */
export function getOrdinal({ name, namespace }: Pod['metadata'], set: Pod['metadata']): number | undefined {
  const [, prefix, ordinal] = RE_ORDINAL.exec(name!) ?? []
  return prefix === set.name && namespace === set.namespace ? Number(ordinal) : undefined
}

/** Returns the running pods that belong to a StatefulSet. @throws SceneInputError if one only has such a name */
export function listMembers(
  running: readonly Located<Pod>[],
  set: Pod['metadata'],
  selector: LabelSelector,
): Pod['metadata'][] {
  const members = running.filter(({ object }) => getOrdinal(object.metadata, set) !== undefined)

  const stranger = members.find(
    ({ object }) => !matchesSelector(compileLabelSelector(selector), object.metadata.labels),
  )
  if (stranger) {
    const { object, path } = stranger
    const problem = `${object.metadata.name} is the name of a replica, but the StatefulSet's selector doesn't match this pod`
    throw createInputError({ value: object, path }, `${problem}. Give it the template's labels`)
  }
  return members.map(({ object }) => object.metadata)
}
