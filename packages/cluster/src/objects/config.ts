// Models staging/src/k8s.io/api/core/v1/types.go and scheduling/v1/types.go
import type { KubernetesObject } from './meta.ts'
import type { PodSpec } from './pod.ts'

export interface ConfigMap extends KubernetesObject {
  data?: Record<string, string>
  /** In base64. */
  binaryData?: Record<string, string>
}

export interface Secret extends KubernetesObject {
  type?: string
  /** In base64. */
  data?: Record<string, string>
}

/** Resource name → quantity in canonical form. */
export type QuotaAmounts = Record<string, string>

export interface ResourceQuota extends KubernetesObject {
  spec: { hard?: QuotaAmounts }
  status?: { hard?: QuotaAmounts; used?: QuotaAmounts }
}

export interface PriorityClass extends KubernetesObject {
  value: number
  globalDefault?: boolean
  preemptionPolicy?: PodSpec['preemptionPolicy']
}
