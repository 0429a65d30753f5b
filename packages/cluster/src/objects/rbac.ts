// Models staging/src/k8s.io/api/rbac/v1/types.go
import type { KubernetesObject } from './meta.ts'

export interface PolicyRule {
  verbs: string[]
  apiGroups?: string[]
  resources?: string[]
  resourceNames?: string[]
  nonResourceURLs?: string[]
}

/** A Role or a ClusterRole. */
export interface Role extends KubernetesObject {
  rules?: PolicyRule[] | null
}

export interface Subject {
  kind: string
  name: string
  namespace?: string
}

/** A RoleBinding or a ClusterRoleBinding. */
export interface RoleBinding extends KubernetesObject {
  roleRef: { apiGroup?: string; kind: string; name: string }
  subjects?: Subject[]
}
