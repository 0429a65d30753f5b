/** Short, distinct labels for the objects of a custom watch. */
import type { Unstructured } from '#cluster/apiserver'
import type { Text } from '#scenes/frames'
import type { Revision } from './list-revisions.ts'
import { resourceTypes } from '#cluster/apiserver'
import { getPodLetter, shortenNames } from '#scenes/frames'
import { groupBy } from './group-by.ts'
import { createPhrase, nameInCaption } from './phrases.ts'

export interface ObjectLabels {
  /** For a caption: `pod/web`, `pod vrmsb`, `3 pods`. */
  name: Text
  /** For the chart. In a rollout, it tells the old ReplicaSet from the new one. */
  label: Text
  /** With kubectl's short name for the kind: `deploy/web`. */
  shortLabel: Text
  age?: 'old' | 'new'
}

/** Labels the revisions' object, or counts their objects. */
export type ObjectLabeller = (revisions: readonly Revision[]) => ObjectLabels

/** In characters. */
const MAX_LENGTH = { shortName: 14, resource: 14 }
const RANDOM_SUFFIX_LENGTH = 5
export const REVISION_ANNOTATION = 'deployment.kubernetes.io/revision'

export const findShortName = (resource: string): string | undefined =>
  resourceTypes.find(type => type.resource === resource)?.shortNames?.[0]

/** `pdb` for `poddisruptionbudgets`. */
export function shortenResource(resource: string): string {
  return resource.length > MAX_LENGTH.resource ? (findShortName(resource) ?? resource) : resource
}

/** What Kubernetes has added to the name of a pod or a ReplicaSet. A StatefulSet's pods have no random part. */
export function findSuffix({ kind, metadata: { name, generateName, labels } }: Unstructured): string | undefined {
  const hash = labels?.['pod-template-hash']
  if (kind === 'ReplicaSet' && name.endsWith(`-${hash}`)) return hash

  const isRandom = kind === 'Pod' && generateName && !labels?.['statefulset.kubernetes.io/pod-name']
  return isRandom ? name.slice(-RANDOM_SUFFIX_LENGTH) : undefined
}

/** Returns what follows each object's kind: `/web`, ` vrmsb`, `/web (dev)`. */
function listNames(objects: readonly Unstructured[], maxLength: number): string[] {
  const suffixes = objects.map(findSuffix)
  const isUnique = (suffix?: string) => suffix && suffixes.indexOf(suffix) === suffixes.lastIndexOf(suffix)

  const names = objects.map(({ metadata: { name, namespace = 'default' } }, index) => {
    const shortName = isUnique(suffixes[index]) ? suffixes[index] : name
    return namespace === 'default' ? shortName : `${shortName} (${namespace})`
  })

  return shortenNames(names, maxLength).map((name, index) => {
    if (!isUnique(suffixes[index])) return `/${name}`
    return getPodLetter(name) !== name ? `/${getPodLetter(name)}` : ` ${name}`
  })
}

/** The keys of the old and the new ReplicaSet, if a command changes just these two of one Deployment. */
export function findRollout(revisions: readonly Revision[]): string[] {
  const replicaSets = groupBy(revisions, ({ key }) => key)
    .map(group => group.at(-1)!)
    .filter(({ type, object }) => object.kind === 'ReplicaSet' && type !== 'DELETED')
  const [owner, ...otherOwners] = new Set(replicaSets.map(({ object }) => object.metadata.ownerReferences?.[0]?.uid))
  if (replicaSets.length !== 2 || !owner || otherOwners.length > 0) return []

  const getNumber = ({ object }: Revision) => Number(object.metadata.annotations?.[REVISION_ANNOTATION])
  return replicaSets.sort((a, b) => getNumber(a) - getNumber(b)).map(({ key }) => key)
}

export function countObjects(revisions: readonly Revision[], count: number): ObjectLabels {
  const [resource, ...others] = new Set(revisions.map(revision => revision.resource))
  if (others.length > 0) {
    const name = createPhrase('objects', { count })
    return { name, label: name, shortLabel: name }
  }

  const name = `${count} ${resource}`
  return { name, label: name, shortLabel: `${count} ${findShortName(resource!) ?? resource}` }
}

/** For the talk's controls, whose pods have the talk's letters. */
export function createObjectLabeller(
  allRevisions: readonly Revision[],
  commandRevisions: readonly Revision[],
): ObjectLabeller {
  const firstRevisions = groupBy(allRevisions, ({ key }) => key).map(([first]) => first!)
  const objects = firstRevisions.map(({ object }) => object)
  const names = listNames(objects, Infinity)
  const shortNames = listNames(objects, MAX_LENGTH.shortName)
  const rollout = findRollout(commandRevisions)

  return revisions => {
    const count = new Set(revisions.map(({ key }) => key)).size
    if (count > 1) return countObjects(revisions, count)

    const { key, object, resource } = revisions[0]!
    const index = firstRevisions.findIndex(revision => revision.key === key)
    const kind = object.kind.toLowerCase()
    const label = kind + names[index]
    const name = nameInCaption(label)
    const shortKind = kind === 'pod' ? kind : (findShortName(resource) ?? kind)
    if (!rollout.includes(key)) return { name, label, shortLabel: shortKind + shortNames[index] }

    const age = key === rollout[0] ? 'old' : 'new'
    const createLabel = (isShort: boolean) => createPhrase('replica-set', { age, isShort: String(isShort) })
    return { name, label: createLabel(false), shortLabel: createLabel(true), age }
  }
}
