/** Names the objects of a timeline. Its columns stay, so each object has one name in all steps. */
import type { Text } from '#scenes/frames'
import type { ObjectLabeller } from './label-objects.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import { groupBy } from './group-by.ts'
import { countObjects, findRollout, findShortName, findSuffix, REVISION_ANNOTATION } from './label-objects.ts'
import { createPhrase, nameInCaption } from './phrases.ts'

/** In characters. A longer subject has kubectl's short name for its kind. */
const MAX_SUBJECT_LENGTH = 17
const RE_GENERATED_PART = /-[^-]+$/

/** The name without what Kubernetes has added to it. */
function getStem({ object }: Revision): string {
  const { name, generateName } = object.metadata
  const isGenerated = object.kind !== 'Pod' && (findSuffix(object) ?? generateName?.endsWith('-'))
  return isGenerated ? name.replace(RE_GENERATED_PART, '') : name
}

/** `objects` has one revision of each object, and `letters` the letter for a pod's name. */
function getName(revision: Revision, objects: readonly Revision[], letters: ReadonlyMap<string, string>): string {
  const { kind, metadata, involvedObject } = revision.object
  if (kind === 'Pod') return letters.get(metadata.name) ?? metadata.name
  if (kind === 'Event' && revision.request.client !== 'kubectl' && involvedObject?.name)
    return `(${letters.get(involvedObject.name) ?? involvedObject.name})`

  const stem = getStem(revision)
  const isUnique = !objects.some(other => other !== revision && other.object.kind === kind && getStem(other) === stem)
  if (isUnique) return stem

  const version = kind === 'ReplicaSet' && Number(metadata.annotations?.[REVISION_ANNOTATION])
  return version ? `${stem} v${version}` : metadata.name
}

function formatSubject({ object, resource }: Revision, name: string, maxLength = Infinity): string {
  const { kind, metadata } = object
  const fullName = (metadata.namespace ?? 'default') === 'default' ? name : `${name} (${metadata.namespace})`
  if (kind === 'Node' && name.startsWith('node')) return name
  if (kind === 'Pod') return `pod ${fullName}`

  const subject = `${kind} ${fullName}`
  const isLong = subject.length > maxLength && kind !== 'Event'
  return isLong ? `${findShortName(resource) ?? kind} ${fullName}` : subject
}

export function createSubjectLabeller(recording: readonly RecordedWrite[], write: RecordedWrite): ObjectLabeller {
  const allRevisions = recording.flatMap(({ revisions }) => revisions)
  const objects = groupBy(allRevisions, ({ key }) => key).map(([first]) => first!)
  const letters = new Map(Array.from(write.podNames ?? [], ([letter, name]) => [name, letter]))
  const names = objects.map(revision => getName(revision, objects, letters))

  // Another command could make the old ReplicaSet the new one.
  const rollout = findRollout(write.revisions)
  const isAgeFixed = recording.every(
    other => other === write || !other.revisions.some(({ key }) => rollout.includes(key)),
  )

  return revisions => {
    const count = new Set(revisions.map(({ key }) => key)).size
    if (count > 1) return countObjects(revisions, count)

    const index = objects.findIndex(({ key }) => key === revisions[0]!.key)
    const name = names[index]!
    const subject = formatSubject(objects[index]!, name, MAX_SUBJECT_LENGTH)
    const age = (['old', 'new'] as const)[rollout.indexOf(revisions[0]!.key)]
    const label: Text = age && isAgeFixed ? createPhrase('replica-set', { age, isShort: 'false' }) : subject

    return { name: nameInCaption(formatSubject(objects[index]!, name)), label, shortLabel: label, age }
  }
}
