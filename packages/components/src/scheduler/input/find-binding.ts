/** Finds a claim and its PersistentVolume among stripped manifests, in which their names are hashes. */
import { isObject, keepDigest } from '#scenes/input'

export interface StrippedDocument {
  kind?: unknown
  value: unknown
}

export interface ClaimBinding<T = StrippedDocument> {
  claim?: T
  volume?: T
}

/** Unlike `getField`, this accepts any shape, since the manifest may have nothing to do with the pod. */
export function findValue({ value }: StrippedDocument, ...names: string[]): unknown {
  return names.reduce((parent, name) => (isObject(parent) ? parent[name] : undefined), value)
}

/** Either side can name the other. */
export function findBinding<T extends StrippedDocument>(
  name: unknown,
  namespace: unknown,
  documents: readonly T[],
): ClaimBinding<T> {
  const isClaim = (reference: unknown): boolean =>
    isObject(reference) &&
    reference.name === name &&
    keepDigest(reference.namespace ?? 'default') === keepDigest(namespace)

  const claim = documents.find(
    document => document.kind === 'PersistentVolumeClaim' && isClaim(findValue(document, 'metadata')),
  )
  const volumeName = claim && findValue(claim, 'spec', 'volumeName')

  const volume = documents
    .filter(({ kind }) => kind === 'PersistentVolume')
    .find(document => {
      const claimRef = findValue(document, 'spec', 'claimRef')
      if (!volumeName) return isClaim(claimRef)
      return findValue(document, 'metadata', 'name') === volumeName && (!claimRef || isClaim(claimRef))
    })
  return { claim, volume }
}
