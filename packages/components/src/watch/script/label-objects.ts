/** Short names for resources and objects. */
import type { Unstructured } from '#cluster/apiserver'
import { resourceTypes } from '#cluster/apiserver'

/** In characters. */
const MAX_RESOURCE_LENGTH = 14
const RANDOM_SUFFIX_LENGTH = 5

export const findShortName = (resource: string): string | undefined =>
  resourceTypes.find(type => type.resource === resource)?.shortNames?.[0]

/** `pdb` for `poddisruptionbudgets`. */
export function shortenResource(resource: string): string {
  return resource.length > MAX_RESOURCE_LENGTH ? (findShortName(resource) ?? resource) : resource
}

/** What Kubernetes has added to the name of a pod or a ReplicaSet. A StatefulSet's pods have no random part. */
export function findSuffix({ kind, metadata: { name, generateName, labels } }: Unstructured): string | undefined {
  const hash = labels?.['pod-template-hash']
  if (kind === 'ReplicaSet' && name.endsWith(`-${hash}`)) return hash

  const isRandom = kind === 'Pod' && generateName && !labels?.['statefulset.kubernetes.io/pod-name']
  return isRandom ? name.slice(-RANDOM_SUFFIX_LENGTH) : undefined
}
