/** Names the objects of a timeline. Its columns stay, so each object has one name in all steps. */
import type { Unstructured } from '#cluster/apiserver'
import type { Text } from '#scenes/frames'
import type { WatchInput } from '../input/watch-input.ts'
import type { ObjectLabeller } from './label-objects.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import { groupBy } from './group-by.ts'
import { countObjects, findRollout, findShortName, findSuffix, REVISION_ANNOTATION } from './label-objects.ts'
import { createPhrase, nameInCaption } from './phrases.ts'

/** Returns undefined if the name may not be published. */
export type ObjectNamer = (object: Unstructured) => string | undefined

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

/** A pod's letter is unique, but another namespace may have the same name. */
export function addNamespace(name: string | undefined, { kind, metadata }: Unstructured): string | undefined {
  const isLetter = kind === 'Pod' && name !== metadata.name
  return name && !isLetter && (metadata.namespace ?? 'default') !== 'default' ? `${name} (${metadata.namespace})` : name
}

export function getObjectId({ kind, metadata }: Unstructured): string {
  return `${kind}/${metadata.namespace ?? ''}/${metadata.name}`
}

function mapLetters({ podNames }: RecordedWrite): Map<string, string> {
  return new Map(Array.from(podNames ?? [], ([letter, name]) => [name, letter]))
}

/**
 * Names objects as their cards do, without the kind. A file may be private, so with `files`, an object that is on no
 * card has at most its letter. `shown` has the revisions that are on a card.
 */
export function createObjectNamer(
  { files }: WatchInput,
  recording: readonly RecordedWrite[],
  shown: ReadonlySet<number>,
): ObjectNamer {
  const revisions = recording.flatMap(write => write.revisions)
  const written = groupBy(revisions, ({ key }) => key).map(([first]) => first!)
  const letters = mapLetters(recording[0]!)
  const names = new Map(written.map(first => [getObjectId(first.object), getName(first, written, letters)]))
  const publicIds = new Set(
    revisions.filter(({ number }) => shown.has(number)).map(({ object }) => getObjectId(object)),
  )

  return object => {
    const id = getObjectId(object)
    const letter = object.kind === 'Pod' ? letters.get(object.metadata.name) : undefined
    if (letter || (Object.keys(files).length > 0 && !publicIds.has(id))) return letter

    return names.get(id) ?? object.metadata.name
  }
}

export function createSubjectLabeller(recording: readonly RecordedWrite[], write: RecordedWrite): ObjectLabeller {
  const allRevisions = recording.flatMap(({ revisions }) => revisions)
  const objects = groupBy(allRevisions, ({ key }) => key).map(([first]) => first!)
  const letters = mapLetters(write)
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
