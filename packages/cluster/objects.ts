export type {
  CoreEvent,
  Deployment,
  EndpointSlice,
  KubernetesObject,
  Node,
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  Pod,
  PodTemplateSpec,
  ReplicaSet,
  Service,
  Taint,
  TaintEffect,
  Toleration,
} from './src/objects.ts'
/** Kubernetes object types and the manifest parser. */
export { readManifests } from './src/read-manifests.ts'
