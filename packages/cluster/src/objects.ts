/**
 * Types of the Kubernetes objects that components share, limited to the fields that the simulator reads or writes.
 * Models staging/src/k8s.io/api/core/v1/types.go and the same file of the other API groups
 */
export type * from './objects/affinity.ts'
export type * from './objects/autoscaling.ts'
export type * from './objects/config.ts'
export type * from './objects/container.ts'
export type * from './objects/meta.ts'
export type * from './objects/networking.ts'
export type * from './objects/node.ts'
export type * from './objects/pod.ts'
export type * from './objects/rbac.ts'
export type * from './objects/services.ts'
export type * from './objects/storage.ts'
export type * from './objects/volume.ts'
export type * from './objects/workloads.ts'
