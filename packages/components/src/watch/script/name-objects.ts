/** Names the objects of a watch. Rows stay on the slide, so each object has one name in all steps. */
import type { Unstructured } from '#cluster/apiserver'
import type { RecordedWrite } from './recorded-write.ts'
import { groupBy } from './group-by.ts'
import { findSuffix } from './label-objects.ts'

export interface ObjectNames {
  /** `A`, `web v2`. Undefined if it may not be published. */
  getPlainName: (object: Unstructured) => string | undefined
  /** What tells a pod from those of another version: `v2`, `green`. */
  getVariant: (object: Unstructured) => string | undefined
}

const RE_GENERATED_PART = /-[^-]+$/

export function getObjectId({ kind, metadata }: Unstructured): string {
  return `${kind}/${metadata.namespace ?? ''}/${metadata.name}`
}

export const formatKind = ({ kind }: Unstructured): string => (kind === 'Pod' ? 'pod' : kind)

/** A pod's letter is unique, but another namespace may have the same name. */
export function addNamespace(name: string | undefined, object: Unstructured): string | undefined {
  const { namespace = 'default' } = object.metadata
  const isLetter = object.kind === 'Pod' && findSuffix(object)
  return name && !isLetter && namespace !== 'default' ? `${name} (${namespace})` : name
}

/** Every version of every object that the recording has, the oldest object first. */
export function listVersions(recording: readonly RecordedWrite[]): Unstructured[] {
  const versions = recording.flatMap(({ watchers, related, replicaSets, revisions }) => [
    ...related,
    ...watchers.flatMap(({ responses }) => responses.flatMap(({ objects }) => objects)),
    ...[...replicaSets, ...revisions].map(({ object }): Unstructured => object),
  ])

  const getAge = ({ metadata }: Unstructured) => Date.parse(metadata.creationTimestamp)
  return [...new Set(versions)].sort((a, b) => getAge(a) - getAge(b))
}

/** The name without what Kubernetes has added to it. */
function getStem(object: Unstructured): string {
  const { name, generateName } = object.metadata
  const isGenerated = object.kind !== 'Pod' && (findSuffix(object) ?? generateName?.endsWith('-'))
  return isGenerated ? name.replace(RE_GENERATED_PART, '') : name
}

/** `siblings` have the same stem. ReplicaSets are numbered by age, because an undo changes their revision. */
function nameSibling(object: Unstructured, siblings: readonly Unstructured[]): string {
  if (siblings.length === 1) return getStem(object)

  const isVersion = object.kind === 'ReplicaSet' && findSuffix(object)
  return isVersion ? `${getStem(object)} v${siblings.indexOf(object) + 1}` : object.metadata.name
}

/** By the pods' real names. */
export function mapPodLetters({ podNames }: RecordedWrite): Map<string, string> {
  return new Map([...podNames.pods.values()].flatMap(({ name, letter }) => (letter ? [[name, letter]] : [])))
}

/** The labels whose value a command changes in a Service's selector. */
function listSwitchedLabels(recording: readonly RecordedWrite[]): string[] {
  return recording
    .flatMap(({ revisions }) => revisions.filter(({ object }) => object.kind === 'Service'))
    .flatMap(({ object, previous = object }) =>
      Object.keys(object.spec?.selector ?? {}).filter(
        key => object.spec.selector[key] !== previous.spec?.selector?.[key],
      ),
    )
}

/** `isPublic` says whose name may be published. A pod's letter always may, since it isn't from a file. */
export function createObjectNames(
  recording: readonly RecordedWrite[],
  isPublic: (object: Unstructured) => boolean,
): ObjectNames {
  const objects = new Map(listVersions(recording).map(object => [getObjectId(object), object]))
  const letters = mapPodLetters(recording[0]!)
  const switchedLabels = listSwitchedLabels(recording)
  const watchesReplicaSets = recording[0]?.watchers.some(({ kind }) => kind === 'ReplicaSet')
  const names = new Map<string, string>()

  const getFamily = (object: Unstructured) => `${object.kind}/${object.metadata.namespace}/${getStem(object)}`
  for (const siblings of groupBy([...objects.values()], getFamily))
    for (const object of siblings.filter(isPublic)) names.set(getObjectId(object), nameSibling(object, siblings))

  function getPlainName(object: Unstructured): string | undefined {
    const { kind, metadata, involvedObject } = object
    const name = (kind === 'Pod' ? letters.get(metadata.name) : undefined) ?? names.get(getObjectId(object))
    if (!name || kind !== 'Event' || !name.startsWith(`${involvedObject?.name}.`)) return name

    // An Event's name is that of its object, and a timestamp.
    return getPlainName({ kind: involvedObject.kind, metadata: involvedObject }) ?? involvedObject.name
  }

  function getVariant(object: Unstructured): string | undefined {
    if (object.kind !== 'Pod' || !letters.has(object.metadata.name)) return undefined

    const { namespace, labels, generateName = '' } = objects.get(getObjectId(object))?.metadata ?? {}
    const owner = getPlainName({ kind: 'ReplicaSet', metadata: { namespace, name: generateName.slice(0, -1) } })
    const version = watchesReplicaSets ? owner?.split(' ')[1] : undefined
    return switchedLabels.map(key => labels?.[key]).find(Boolean) ?? version
  }

  return { getPlainName, getVariant }
}
