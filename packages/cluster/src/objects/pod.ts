// Models staging/src/k8s.io/api/core/v1/types.go
import type { Affinity, Toleration, TopologySpreadConstraint } from './affinity.ts'
import type { ContainerState, EnvFromSource, EnvVar, Lifecycle, Probe, SecurityContext } from './container.ts'
import type { Condition, KubernetesObject, Labels } from './meta.ts'
import type { Volume } from './volume.ts'

/** Resource name → quantity as written (`{ cpu: '500m' }`); YAML may give a bare number. */
export type ResourceList = Record<string, string | number>

interface ResourceRequirements {
  requests?: ResourceList
  limits?: ResourceList
}

export interface ContainerPort {
  name?: string
  containerPort?: number
  hostPort?: number
  hostIP?: string
  protocol?: string
}

export interface Container {
  name: string
  image?: string
  imagePullPolicy?: string
  command?: string[]
  args?: string[]
  env?: EnvVar[]
  envFrom?: EnvFromSource[]
  workingDir?: string
  stdin?: boolean
  startupProbe?: Probe
  readinessProbe?: Probe
  livenessProbe?: Probe
  lifecycle?: Lifecycle
  securityContext?: SecurityContext
  ports?: ContainerPort[]
  resources?: ResourceRequirements
  restartPolicy?: string
  restartPolicyRules?: { action: string; exitCodes?: { operator: string; values?: number[] } }[]
  volumeMounts?: { name: string; mountPath: string; subPath?: string; readOnly?: boolean }[]
  [field: string]: unknown
}

export interface PodSpec {
  containers: Container[]
  initContainers?: Container[]
  nodeName?: string
  nodeSelector?: Labels
  os?: { name: string }
  affinity?: Affinity
  tolerations?: Toleration[]
  topologySpreadConstraints?: TopologySpreadConstraint[]
  overhead?: ResourceList
  resources?: ResourceRequirements
  priority?: number
  priorityClassName?: string
  preemptionPolicy?: 'PreemptLowerPriority' | 'Never'
  runtimeClassName?: string
  schedulerName?: string
  schedulingGates?: { name: string }[]
  hostNetwork?: boolean
  hostname?: string
  restartPolicy?: string
  serviceAccountName?: string
  terminationGracePeriodSeconds?: number
  volumes?: Volume[]
  securityContext?: SecurityContext
  readinessGates?: { conditionType: string }[]
  [field: string]: unknown
}

export interface ContainerStatus {
  name: string
  ready: boolean
  restartCount: number
  image: string
  imageID: string
  started?: boolean
  containerID?: string
  state?: ContainerState
  lastState?: ContainerState
  resources?: ResourceRequirements
  volumeMounts?: { name: string; mountPath: string; readOnly?: boolean; recursiveReadOnly?: string }[]
}

export interface PodStatus {
  phase?: 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Unknown'
  conditions?: Condition[]
  containerStatuses?: ContainerStatus[]
  initContainerStatuses?: ContainerStatus[]
  hostIP?: string
  podIP?: string
  podIPs?: { ip: string }[]
  startTime?: string
  qosClass?: string
  message?: string
  reason?: string
  nominatedNodeName?: string
}

export interface Pod extends KubernetesObject {
  spec: PodSpec
  status?: PodStatus
}
