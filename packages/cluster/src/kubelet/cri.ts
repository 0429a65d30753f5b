import type { HttpRequest, NetworkReply } from '../http.ts'
/**
 * The Container Runtime Interface between the kubelet and the runtime. A call has an `id`. Its `…Response` repeats the
 * ID and has a `result` or an `error` message. Times are virtual ms.
 * Models a subset of staging/src/k8s.io/cri-api/pkg/apis/runtime/v1/api.proto
 */
import type { Container } from '../objects.ts'
import type { FileEdit, LoopCheckpoint, MountModes, TimedReply } from './shell/machine-state.ts'

/** The request and response types of each method. */
export interface CriMethods {
  /** Lists all sandboxes, containers and images. */
  List: [object, { sandboxes: Sandbox[]; containers: RuntimeContainer[]; images: PulledImage[] }]
  PullImage: [{ image: string }, PulledImage]
  RunPodSandbox: [{ pod: PodIdentity; hostNetwork?: boolean }, Sandbox]
  /** The sandbox's containers must have exited. */
  StopPodSandbox: [{ sandbox: string }, object]
  /** Removes a pod whose containers have exited. */
  RemovePod: [{ uid: string }, object]
  CreateContainer: [{ sandbox: string; attempt: number; config: ContainerConfig }, RuntimeContainer]
  StartContainer: [{ container: string }, RuntimeContainer]
  /** Sends SIGTERM, then SIGKILL after `timeout` ms. Responds once the container has exited. */
  StopContainer: [{ container: string; timeout: number }, RuntimeContainer]
  /** Runs an HTTP, TCP or exec probe. */
  Probe: [ProbeRequest, { ok: boolean; output: string }]
  /** Runs a command in a container, with optional standard input. */
  Exec: [ExecRequest, ExecResult]
  /** Sends a request to a pod's port from inside its network namespace. */
  PortForward: [{ sandbox: string; port: number; http: HttpRequest }, NetworkReply]
  /** Returns the last `most` log lines of a container, with timestamps. */
  ReadLog: [{ container: string; most?: number }, { lines: { at: number; text: string }[] }]
}

/** `state` carries the working directory and variables from the previous command of the same shell. */
export interface ExecRequest {
  container: string
  command: readonly string[]
  input?: string
  state?: ShellState
  /** The command runs in the container's main shell, and the container exits after it. */
  attached?: true
}
export interface ExecResult {
  /** The output. Traces have the field under this name. */
  says: { text: string; isError?: boolean }[]
  code?: number
  error?: string
  state: ShellState
}
export interface ShellState {
  cwd: string
  variables: Readonly<Record<string, string>>
}

export type CriMethod = keyof CriMethods

interface PodIdentity {
  namespace: string
  name: string
  uid: string
}

/** A pod sandbox: the IP and namespaces that the pod's containers share. */
export interface Sandbox {
  id: string
  pod: PodIdentity
  ip: string
  ready: boolean
  createdAt: number
}

interface ContainerConfig extends Pick<Container, 'command' | 'args' | 'env' | 'ports'> {
  /** Whether standard input stays open. */
  stdin?: true
  name: string
  image: string
  /** Files from ConfigMaps, Secrets and the downward API, by path. */
  files?: Readonly<Record<string, string>>
  /** Shared volumes, by mount path. */
  volumes?: Readonly<Record<string, string>>
  mounts?: MountModes
  /** Memory limit in bytes. */
  memory?: number
  user?: number
  /** Set if it isn't the pod's name. */
  hostname?: string
  workingDir?: string
  /** Set to false to omit the environment variables for the namespace's Services. */
  serviceLinks?: false
}

export interface RuntimeContainer {
  id: string
  sandbox: string
  attempt: number
  config: ContainerConfig
  imageId: string
  state: 'created' | 'running' | 'exited'
  startedAt?: number
  finishedAt?: number
  exitCode?: number
  /** External file writes. Times are ms since the container started. */
  edits?: readonly FileEdit[]
  /** When each host that the program waited for became available, in ms since the container started. */
  services?: readonly number[]
  /** The network replies that the program has received. */
  replies?: readonly TimedReply[]
  /** The iteration of the final loop from which the script resumes. */
  round?: LoopCheckpoint
  /** Completed, Error, OOMKilled, StartError, Unknown. */
  reason?: string
  message?: string
}

export interface PulledImage {
  name: string
  id: string
  size: number
}

type ProbeRequest = { container: string } & (
  | { http: { port: number; path: string } }
  | { tcp: { port: number } }
  | { exec: readonly string[] }
)
