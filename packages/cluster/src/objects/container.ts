// Models the container fields in staging/src/k8s.io/api/core/v1/types.go

export interface ObjectFieldSelector {
  apiVersion?: string
  fieldPath: string
}
export interface ResourceFieldSelector {
  containerName?: string
  resource: string
  divisor?: string | number
}
interface KeySelector {
  name?: string
  key: string
  optional?: boolean
}

export interface EnvVarSource {
  configMapKeyRef?: KeySelector
  secretKeyRef?: KeySelector
  fieldRef?: ObjectFieldSelector
  resourceFieldRef?: ResourceFieldSelector
}

export interface EnvVar {
  name: string
  value?: string
  valueFrom?: EnvVarSource
}

export interface EnvFromSource {
  prefix?: string
  configMapRef?: { name?: string; optional?: boolean }
  secretRef?: { name?: string; optional?: boolean }
}

export interface Probe {
  httpGet?: { scheme?: string; host?: string; path?: string; port: number | string }
  tcpSocket?: { host?: string; port: number | string }
  grpc?: { port: number; service?: string }
  exec?: { command: string[] }
  initialDelaySeconds?: number
  periodSeconds?: number
  timeoutSeconds?: number
  successThreshold?: number
  failureThreshold?: number
  terminationGracePeriodSeconds?: number
}

interface LifecycleHandler extends Pick<Probe, 'exec' | 'httpGet' | 'tcpSocket'> {
  sleep?: { seconds: number }
}
export interface Lifecycle {
  postStart?: LifecycleHandler
  preStop?: LifecycleHandler
}

export interface SecurityContext {
  runAsUser?: number
  runAsNonRoot?: boolean
  seccompProfile?: { type: string }
  [field: string]: unknown
}

export interface ContainerStateDetails {
  reason?: string
  message?: string
  exitCode?: number
  signal?: number
  startedAt?: string
  finishedAt?: string
  containerID?: string
}

export type ContainerState = Partial<Record<'waiting' | 'running' | 'terminated', ContainerStateDetails>>
