/** The kubelet's in-memory state: plain data that is lost on restart. */
import type { EventRecorder } from '../informer/event-recorder.ts'
import type { Informers } from '../informer/informer.ts'
import type { ApiConnection } from '../informer/send-api-request.ts'
import type { Lease, Pod, PodStatus, ResourceList, Taint } from '../objects.ts'
import type { CriMethod, CriMethods, RuntimeContainer, Sandbox } from './cri.ts'

export interface KubeletOptions {
  node: string
  /** The node's IP. */
  address: string
  /** Unix time in ms at simulation time 0. */
  epoch: number
  /** Name of the API server actor. Defaults to `kube-apiserver`. */
  server?: string
  /** 4 CPUs, 8 GiB and 110 pods by default. */
  capacity?: ResourceList
  /** Resources available to pods. Defaults to the capacity. */
  allocatable?: ResourceList
  /** The node's pod subnet. If absent, the controller manager assigns one. */
  podCIDR?: string
  labels?: Readonly<Record<string, string>>
  taints?: readonly Taint[]
  /** With an external cloud provider, the node waits for the cloud-controller-manager to initialize it. */
  cloudProvider?: 'external'
  /** Its Node exists already, with nothing but what a manifest has given it. */
  adoptsNode?: boolean
}

/** The kubelet's view of one container of a pod. */
export interface ContainerRecord {
  /** The current run. `last` is the previous one. */
  current?: RuntimeContainer
  last?: RuntimeContainer
  restarts: number
  /** Why it isn't running. Reported by the next sync. */
  waiting?: { reason: string; message?: string }
  /** The restart backoff in ms, and when it was set. */
  backOff?: { delay: number; at: number }
  /** The image pull backoff, and the error that caused it. */
  pullBackOff?: { delay: number; at: number; image: string; error: string }
  /** Consecutive results of each probe, from which `ready` and `started` are derived. */
  probes: Record<string, { ok: boolean; times: number }>
  ready: boolean
  started: boolean
  /** The probe that failed. The container is killed and restarted. */
  unhealthy?: 'liveness' | 'startup'
  /** The image in its spec changed. It is killed and restarted regardless of its restart policy. */
  changed?: boolean
}

/** State of a pod sync in progress. */
interface SyncState {
  /** Containers already handled in this sync. */
  tried: string[]
  /** Whether a container was started. */
  did: boolean
  /** Delay in ms before a retry, if something failed. */
  retry?: number
  /** Whether it created the sandbox or stopped a container, which the next relist will detect. */
  noticed?: boolean
  /** Whether the pod changed during the sync. */
  again?: boolean
  /** Number of referenced objects requested. `found` holds the responses, keyed like `configmaps/NAME`. */
  asked?: number
  found?: ReferencedData
  /** A PersistentVolume of the pod whose node affinity excludes this node. */
  unreachableVolume?: string
}

/** Data of the ConfigMaps, Secrets and claims that a pod references, by `resource/name`. Null if missing. */
export type ReferencedData = Record<string, Readonly<Record<string, string>> | null>

/** Why the kubelet refused to run a pod. */
export interface PodRejection {
  reason: string
  message: string
}

/** Per-pod state. Models podWorker in pkg/kubelet/pod_workers.go */
export interface PodWorker {
  uid: string
  /** `namespace/name`. */
  key: string
  /** The latest known version of the pod. */
  pod: Pod
  /** Whether it was deleted from the API. */
  gone?: boolean
  startTime: string
  rejection?: PodRejection
  sandbox?: Sandbox
  /** The pod IP, once a sync has observed it. */
  ip?: string
  containers: Record<string, ContainerRecord>
  sync?: SyncState
  /** ID of the CRI call that the sync is waiting for. */
  call?: number
  /** Consecutive volume mount failures. */
  mountFailures?: number
  /** Termination stage. */
  ending?: 'containers' | 'over'
  /** The sidecar being stopped. */
  sidecar?: string
  isDeleteScheduled?: boolean
  /** The most recently computed status. */
  status?: PodStatus
  /** The status patch in flight. `again` means that another one must follow. */
  patching?: { request: number; again?: boolean }
}

/** A CRI call that awaits its response. */
export interface PendingCall {
  call: CriMethod
  uid: string
  container?: string
  at: number
  probe?: 'startup' | 'readiness' | 'liveness'
  exec?: { to: string; id: number | string }
  forward?: { to: string; id: number }
  logs?: { to: string; id: number | string; timestamps?: boolean; since?: number }
}

export interface Kubelet {
  options: KubeletOptions
  connection: ApiConnection
  informers: Informers
  recorder: EventRecorder
  workers: Record<string, PodWorker>
  calls: Record<number, PendingCall>
  /** Pending API requests, with their purpose and start time. */
  requests: Record<number, { about: string; at: number }>
  /** Sizes of the images on the node, by name. */
  images: Record<string, number>
  /** The image pull queue. Pulls run one at a time, in FIFO order. */
  pulls: { uid: string; container: string; asked: number; started?: number }[]
  /** Whether the runtime has listed its containers. */
  runtimeKnown: boolean
  /** When the runtime stopped responding, in ms. */
  runtimeLost?: number
  /** The runtime's list, held until the pod informer has synced. */
  found?: CriMethods['List'][1]
  /** Whether both lists have arrived and pods are being synced. */
  working?: boolean
  /** Container exits that the next relist will see. */
  ended: RuntimeContainer[]
  /** When it started, ms. */
  startedAt: number
  /** `recordedConditions` lists the condition types whose events were recorded. */
  node: { registered: boolean; failures: number; writtenAt: number; recordedConditions: string[] }
  lease?: Lease
  /** Number of rejected pods, by the UID of their controller. */
  rejections?: Record<string, number>
}
