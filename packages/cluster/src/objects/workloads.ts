// Models staging/src/k8s.io/api/apps/v1/types.go and policy/v1/types.go
import type { Condition, KubernetesObject, Labels, LabelSelector, ObjectMeta } from './meta.ts'
import type { PodSpec } from './pod.ts'

export interface PodTemplateSpec {
  metadata?: ObjectMeta
  spec: PodSpec
}

export interface ReplicaSet extends KubernetesObject {
  spec?: { replicas?: number; minReadySeconds?: number; selector?: LabelSelector; template?: PodTemplateSpec }
  status?: {
    replicas: number
    fullyLabeledReplicas?: number
    readyReplicas?: number
    availableReplicas?: number
    terminatingReplicas?: number
    observedGeneration?: number
    conditions?: Condition[]
  }
}

export interface Deployment extends KubernetesObject {
  spec: {
    replicas?: number
    selector: LabelSelector
    template: PodTemplateSpec
    strategy?: {
      type?: 'RollingUpdate' | 'Recreate'
      rollingUpdate?: { maxSurge?: number | string; maxUnavailable?: number | string }
    }
    minReadySeconds?: number
    revisionHistoryLimit?: number
    progressDeadlineSeconds?: number
    paused?: boolean
  }
  status?: {
    observedGeneration?: number
    replicas?: number
    updatedReplicas?: number
    readyReplicas?: number
    availableReplicas?: number
    unavailableReplicas?: number
    terminatingReplicas?: number
    /** Number of ReplicaSet name collisions. */
    collisionCount?: number
    conditions?: Condition[]
  }
}

export interface StatefulSet extends KubernetesObject {
  spec: {
    replicas?: number
    selector?: LabelSelector
    serviceName?: string
    template: PodTemplateSpec
    podManagementPolicy?: 'OrderedReady' | 'Parallel'
    updateStrategy?: { type?: 'RollingUpdate' | 'OnDelete'; rollingUpdate?: { partition?: number } }
    volumeClaimTemplates?: (KubernetesObject & { spec?: unknown })[]
    revisionHistoryLimit?: number
  }
  status?: { replicas?: number; readyReplicas?: number; currentRevision?: string }
}

export interface ReplicationController extends KubernetesObject {
  spec?: { replicas?: number; selector?: Labels; template?: PodTemplateSpec }
}

export interface PodDisruptionBudget extends KubernetesObject {
  spec?: { minAvailable?: number | string; maxUnavailable?: number | string; selector?: LabelSelector }
  status?: {
    currentHealthy?: number
    desiredHealthy?: number
    expectedPods?: number
    disruptionsAllowed?: number
    disruptedPods?: Record<string, string>
  }
}

export interface Job extends KubernetesObject {
  spec: {
    parallelism?: number
    completions?: number
    activeDeadlineSeconds?: number
    backoffLimit?: number
    ttlSecondsAfterFinished?: number
    suspend?: boolean
    completionMode?: 'NonIndexed' | 'Indexed'
    podReplacementPolicy?: 'TerminatingOrFailed' | 'Failed'
    selector?: LabelSelector
    template: PodTemplateSpec
  }
  status?: {
    conditions?: Condition[]
    startTime?: string
    completionTime?: string
    active?: number
    ready?: number
    terminating?: number
    succeeded?: number
    failed?: number
    /** Indexed Jobs only, e.g. `0-2,5`. */
    completedIndexes?: string
    /** UIDs of terminated pods that aren't counted yet. */
    uncountedTerminatedPods?: { succeeded?: string[]; failed?: string[] }
  }
}

export interface CronJob extends KubernetesObject {
  spec: {
    schedule: string
    timeZone?: string
    suspend?: boolean
    concurrencyPolicy?: 'Allow' | 'Forbid' | 'Replace'
    startingDeadlineSeconds?: number
    successfulJobsHistoryLimit?: number
    failedJobsHistoryLimit?: number
    jobTemplate: { metadata?: ObjectMeta; spec: Job['spec'] }
  }
  status?: { active?: { name?: string }[]; lastScheduleTime?: string; lastSuccessfulTime?: string }
}

export interface DaemonSet extends KubernetesObject {
  spec: {
    selector: LabelSelector
    template: PodTemplateSpec
    updateStrategy?: { type?: 'RollingUpdate' | 'OnDelete'; rollingUpdate?: { maxUnavailable?: number | string } }
    minReadySeconds?: number
    revisionHistoryLimit?: number
  }
  status?: {
    observedGeneration?: number
    desiredNumberScheduled?: number
    currentNumberScheduled?: number
    updatedNumberScheduled?: number
    numberReady?: number
    numberAvailable?: number
    conditions?: Condition[]
  }
}

/** A past template of a DaemonSet or StatefulSet. */
export interface ControllerRevision extends KubernetesObject {
  data?: unknown
  revision: number
}
