/** The part of a cluster that a scene block draws and captions, as plain data. */
import type { ComponentSwitch } from '../switches.ts'

export type PodStatus =
  | 'pending'
  | 'unschedulable'
  | 'starting'
  /** An init container is running. */
  | 'initializing'
  | 'unready'
  | 'ready'
  /** A container can't be created, for example without its image. */
  | 'error'
  /** A container has exited and will be restarted. */
  | 'crashed'
  | 'failed'
  | 'completed'
  | 'terminating'

export interface PodState {
  name: string
  namespace?: string
  /** The prefix of a generated name. */
  generateName?: string
  /** The part of that prefix that tells a Deployment's ReplicaSets apart. */
  templateHash?: string
  /** UID of its controller. */
  owner?: string
  ownerKind?: string
  node?: string
  image: string
  status: PodStatus
  /** Why it is unschedulable, can't start, crashed or failed, in the cluster's words. */
  reason?: string
  /** Why the scheduler doesn't look at it. */
  waitsFor?: 'gates' | 'other-scheduler'
  exitCode?: number
  restarts: number
  /** The kind of probe that made the kubelet kill a container since the last restart. */
  killedByProbe?: string
  failsReadinessProbe?: boolean
  /** Unix time in ms. */
  createdAt: number
  finishedAt?: number
}

export interface WorkloadState {
  kind: string
  name: string
  namespace?: string
  /** UID of its controller. */
  owner?: string
  image: string
  /** Replicas, completions or nodes. A CronJob has none. */
  desired: number
  /** The Ready pods according to its status, which only its controller updates. */
  reportedReady: number
  /** Equal for a Deployment and its current ReplicaSet. */
  template: string
  /** Bounds of a rolling update, in pods. */
  limits?: { minAvailable: number; maxTotal: number }
  isOrdered?: boolean
  isPaused?: boolean
  schedule?: string
  /** Counters of a Job. */
  succeeded?: number
  backoffLimit?: number
  /** `Complete`, or the reason why a Job or a rollout failed. */
  result?: string
}

export interface NodeState {
  isReady: boolean
  isCordoned: boolean
  /** As in `key=value:NoSchedule`, without those that Kubernetes adds itself. */
  taints: string[]
  /** As in `key=value`, without those that the kubelet sets. */
  labels: string[]
}

export interface LoadState {
  /** The Deployment's. */
  name: string
  milliCpu: number
}

export interface AutoscalerState {
  name: string
  namespace?: string
  target: { kind: string; name: string }
  minReplicas: number
  maxReplicas: number
  /** The CPU usage that it aims for and that it last measured, as in `50%` or `200m`. Unset if it has other metrics. */
  goal?: string
  usage?: string
  /** The replicas at its last measurement, and its decision. */
  currentReplicas?: number
  desiredReplicas?: number
  /** Why it wants no more replicas, in its own words: `TooManyReplicas` or `ScaleUpLimit`. */
  limit?: string
  /** Its window for scaling down in ms, while only that window keeps it from doing so. */
  wait?: number
}

export interface WarningEvent {
  kind: string
  /** UID and name of the object. */
  uid: string
  name: string
  reason: string
  message: string
}

export interface ClusterState {
  /** Simulation time in ms. */
  time: number
  switches: Record<string, ComponentSwitch['state']>
  nodes: Record<string, NodeState>
  /** By UID, in order of creation. */
  workloads: Record<string, WorkloadState>
  pods: Record<string, PodState>
  autoscalers: Record<string, AutoscalerState>
  /** By namespace and name, without those of zero. */
  loads: Record<string, LoadState>
  /** By object and reason. */
  warnings: Record<string, WarningEvent>
  /** The UIDs of each Service's ready pods, by its name. */
  services: Record<string, string[]>
  /** For each pod that the visitors' Service selects, whether it answers. Undefined without that Service. */
  endpoints?: Record<string, boolean>
}

const CONTROL_PLANE_SWITCHES = new Set(['controllers', 'scheduler', 'api-server'])

export function listStoppedComponents({ switches }: ClusterState): string[] {
  return [...CONTROL_PLANE_SWITCHES].filter(id => switches[id] === 'off')
}

/** Lists the machines, including those whose Node is deleted, and the Nodes without one. */
export function listNodeNames({ switches, nodes }: ClusterState): string[] {
  const machines = Object.keys(switches).filter(id => !CONTROL_PLANE_SWITCHES.has(id))
  return [...new Set([...machines, ...Object.keys(nodes)])]
}

/** Returns the UID of the workload at the top of an ownership chain. */
export function getRootId({ workloads }: Pick<ClusterState, 'workloads'>, id: string): string {
  const owner = workloads[id]?.owner
  return owner && workloads[owner] ? owner : id
}

/** Lists the pods of a workload and of the workloads that it owns. */
export function listPodsOf(state: ClusterState, id: string): PodState[] {
  return Object.values(state.pods).filter(({ owner = '' }) => owner === id || state.workloads[owner]?.owner === id)
}

export function countReadyPods(state: ClusterState, id: string): number {
  return listPodsOf(state, id).filter(({ status }) => status === 'ready').length
}

/** What the API server says. A running controller lags only for a moment, so that is ignored. */
export function countReportedPods(state: ClusterState, id: string): number {
  return state.switches.controllers === 'off' ? state.workloads[id]!.reportedReady : countReadyPods(state, id)
}

/** Splits a Deployment's ReplicaSets into the one with its template and the others. */
export function findReplicaSets({ workloads }: ClusterState, id: string): { current?: string; old: string[] } {
  const all = Object.keys(workloads).filter(set => workloads[set]?.owner === id)
  const current = all.find(set => workloads[set]?.template === workloads[id]?.template)
  return { current, old: all.filter(set => set !== current) }
}

/** The share of visitors who get an error, from 0 to 1. Without endpoints, all are refused. */
export function getErrorRate({ endpoints }: ClusterState): number {
  const answers = Object.values(endpoints ?? { none: true })
  return answers.length > 0 ? answers.filter(isServed => !isServed).length / answers.length : 1
}
