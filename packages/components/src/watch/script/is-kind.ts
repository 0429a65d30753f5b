import type { Unstructured } from '#cluster/apiserver'
import type { Deployment, Endpoints, EndpointSlice, Pod, ReplicaSet, Stored } from '#cluster/objects'
import type { PodRevision, Revision } from './list-revisions.ts'

interface ObjectsByKind {
  Deployment: Deployment
  Endpoints: Endpoints
  EndpointSlice: EndpointSlice
  Pod: Pod
  ReplicaSet: ReplicaSet
}

export function isKind<K extends keyof ObjectsByKind>(
  object: Unstructured | undefined,
  kind: K,
): object is Stored<ObjectsByKind[K]> {
  return object?.kind === kind
}

export function isPodRevision(revision: Revision): revision is PodRevision {
  return isKind(revision.object, 'Pod')
}
