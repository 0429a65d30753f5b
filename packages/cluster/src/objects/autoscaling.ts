// Models staging/src/k8s.io/api/autoscaling/v2/types.go
import type { Condition, KubernetesObject, ObjectMeta } from './meta.ts'

export interface MetricValue {
  averageUtilization?: number
  averageValue?: string
}

interface CustomMetricSource {
  target: MetricValue & { type: string; value?: string }
}

export interface MetricSpec {
  type: string
  pods?: CustomMetricSource
  object?: CustomMetricSource
  external?: CustomMetricSource
  containerResource?: { name: string; target: MetricValue & { type: string } }
  resource?: { name: string; target: MetricValue & { type: string } }
}

export interface MetricStatus {
  type: string
  resource?: { name: string; current: MetricValue }
}

export interface ScalingPolicy {
  type: string
  value: number
  periodSeconds: number
}

export interface ScalingRules {
  stabilizationWindowSeconds?: number
  selectPolicy?: string
  policies?: ScalingPolicy[]
  tolerance?: string
}

export interface ScalingBehavior {
  scaleUp?: ScalingRules
  scaleDown?: ScalingRules
}

/** From metrics.k8s.io. */
export interface PodMetrics {
  metadata: Pick<ObjectMeta, 'name' | 'namespace'>
  timestamp: string
  containers: { name: string; usage: { cpu: string } }[]
}

export interface HorizontalPodAutoscaler extends KubernetesObject {
  spec: {
    minReplicas?: number
    maxReplicas: number
    scaleTargetRef: { kind: string; name: string }
    metrics?: MetricSpec[]
    behavior?: ScalingBehavior
  }
  status?: {
    conditions?: Condition[]
    currentMetrics?: MetricStatus[] | null
    currentReplicas?: number
    desiredReplicas?: number
    lastScaleTime?: string
  }
}
