import type { Unstructured } from '#cluster/apiserver'
import type { Deployment, Endpoints, EndpointSlice, Pod, ReplicaSet, Stored } from '#cluster/objects'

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
