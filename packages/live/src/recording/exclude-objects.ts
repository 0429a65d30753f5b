/** Implements `without`: removes objects from a recording, along with what other objects say about them. */
import type { Unstructured } from '#cluster/apiserver'
import type { Exclusions, RecordedChange, RecordingHeader } from './file-format.ts'

interface ObjectRef {
  kind?: string
  name?: string
  namespace?: string
}

const getRef = ({ kind, metadata }: Unstructured): ObjectRef => ({
  kind,
  name: metadata.name,
  namespace: metadata.namespace,
})
const formatRef = ({ kind, name }: ObjectRef) => `${kind}/${name}`

const RE_NAME = /[a-z\d]+(?:[.-]+[a-z\d]+)*/g
/** What a controller appends to its own name: an optional template hash, then a random suffix or an ordinal. */
const RE_GENERATED_SUFFIX = /(?:-[b-df-hj-np-tv-xz24-9]{5,10}|-\d+)$/

/** Adds everything that the excluded objects own, directly or not. */
function addDependents(entries: readonly RecordedChange[], without: Exclusions): Set<string> {
  const excluded = new Set(without)
  // A dependent can appear before its owner, so repeat until nothing is added.
  for (let size = -1; size !== excluded.size;) {
    size = excluded.size
    for (const { object } of entries) {
      if (object.metadata.ownerReferences?.some((owner: ObjectRef) => excluded.has(formatRef(owner))))
        excluded.add(formatRef(getRef(object)))
    }
  }
  return excluded
}

function isNamespaceExcluded(namespace: string | undefined, excluded: ReadonlySet<string>): boolean {
  return excluded.has(`${namespace}/`) || excluded.has(`Namespace/${namespace}`)
}

function createMatcher(entries: readonly RecordedChange[], without: Exclusions): (ref: ObjectRef) => boolean {
  const excluded = addDependents(entries, without)
  const recorded = new Set(entries.map(({ object }) => formatRef(getRef(object))))
  // Events outlive their pods. For a pod that the recording doesn't have, only the name shows the owner.
  const hasExcludedOwner = (name: string): boolean => {
    const owner = name.replace(RE_GENERATED_SUFFIX, '')
    return (
      owner !== name &&
      (['ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'].some(kind =>
        excluded.has(`${kind}/${owner}`),
      ) ||
        hasExcludedOwner(owner))
    )
  }
  return ref =>
    excluded.has(ref.kind ?? '') ||
    excluded.has(formatRef(ref)) ||
    isNamespaceExcluded(ref.kind === 'Namespace' ? ref.name : ref.namespace, excluded) ||
    (!recorded.has(formatRef(ref)) && hasExcludedOwner(ref.name ?? ''))
}

/** Removes the excluded objects, the events that are about them or name their pods, and endpoint references to them. */
export function excludeObjects(entries: readonly RecordedChange[], without: Exclusions): RecordedChange[] {
  if (without.length === 0) return [...entries]
  const isExcluded = createMatcher(entries, without)
  const podNames = new Set(
    entries
      .map(({ object }) => getRef(object))
      .filter(ref => ref.kind === 'Pod' && isExcluded(ref))
      .map(({ name }) => name),
  )
  const isExcludedEvent = ({ kind, involvedObject = {}, message = '' }: Unstructured) =>
    kind === 'Event' &&
    (isExcluded(involvedObject) ||
      String(message)
        .match(RE_NAME)
        ?.some(word => podNames.has(word)))
  // The endpoint stays, so that the Service still shows how many are ready.
  const removeTargets = (object: Unstructured): Unstructured =>
    Array.isArray(object.endpoints)
      ? {
          ...object,
          endpoints: object.endpoints.map((endpoint: Unstructured | null) =>
            endpoint?.targetRef && isExcluded(endpoint.targetRef)
              ? { ...endpoint, targetRef: { kind: endpoint.targetRef.kind } }
              : endpoint,
          ),
        }
      : object
  return entries
    .filter(({ object }) => !isExcluded(getRef(object)) && !isExcludedEvent(object))
    .map(entry => ({
      ...entry,
      object: removeTargets(entry.object),
      ...(entry.before && { before: removeTargets(entry.before) }),
    }))
}

/** The header names the recording's main namespace, which may be excluded too. */
export function excludeFromHead(head: RecordingHeader, without: Exclusions): RecordingHeader {
  return isNamespaceExcluded(head.home, new Set(without)) ? { ...head, home: 'default' } : head
}
