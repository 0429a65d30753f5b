/** What the recorder takes and returns. A recording has private values: a picture publishes only what it selects. */
import type { Unstructured } from '#cluster/apiserver'
import type { Node, Pod } from '#cluster/objects'
import type { RelatedObjects, SchedulingDecision } from '#cluster/scheduler'
import type { ClusterState } from './cluster-state.ts'
import type { Change } from './diff-states.ts'

export interface ScriptCommand {
  /** A shell command, with any input below it. If it is empty, only time passes. */
  text: string
  mustFail?: boolean
  /** The record ends this long after the last command that wasn't empty. By default, once the cluster has settled. */
  seconds?: number
  /** The record ends sooner if the cluster pauses. An empty command then covers the rest of `seconds`. */
  endsAtPause?: boolean
}

/** A successful write to the API server. `resource` may name a subresource, as in `pods/eviction`. */
export interface ApiWrite {
  time: number
  by: string
  verb: string
  resource: string
  name: string
}

/** One of the command's own requests, whatever its result. Discovery and watches are left out. */
export interface CommandRequest extends Pick<ApiWrite, 'verb' | 'resource' | 'name'> {
  status: number
  /** For a refusal, as in `Conflict`. */
  reason?: string
  /** The message of a refusal's first cause. It can quote a value. */
  cause?: string
}

/** A change between two successive states. */
export interface Fact extends Change {
  time: number
  /** The write that caused it, if the trace has one. */
  write?: ApiWrite
  /** Part of a crash loop that has already been shown. */
  isRepeat: boolean
}

export interface WriteRequest {
  /** The program: `kubectl`, `kubelet/node-2`. */
  client: string
  /** For kube-controller-manager, its controller. */
  by?: string
  /** Whom kubectl impersonates with `--as`. */
  user?: string
  verb: string
  /** With its subresource: `pods/binding`. */
  resource: string
}

/** A write in etcd. `T` is the type of its object, where the kind is known. */
export interface Revision<T = Unstructured> {
  number: number
  /** When the watch cache got it. */
  time: number
  /** The watch cache's event: `ADDED`, `MODIFIED` or `DELETED`. */
  type: string
  /** The object's key in etcd. */
  key: string
  /** The plural name of the object's resource. */
  resource: string
  object: T
  previous?: T
  request: WriteRequest
  /** The type of the event that the API server has sent to each client, by its name in the trace. */
  sent: Record<string, string | undefined>
}

/** A pod in the scheduler's cache. */
export interface CachedPod {
  uid: string
  pod: Pod
  /** Set once the scheduler has chosen a node, even if it hasn't written the binding yet. */
  nodeName?: string
}

/** One scheduling cycle, with the scheduler's cache as the cycle read it. */
export interface SchedulingCycle {
  time: number
  /** It has every node's verdict only if the scheduler was started with `explain: 'all'`. */
  decision: SchedulingDecision
  subject: CachedPod
  /** Counts the cycles for this pod, from 1. */
  count: number
  /** The pods that the scheduler preempts, all on one node. */
  victims: CachedPod[]
  /** Including the subject. */
  pods: CachedPod[]
  nodes: Node[]
  related: Partial<RelatedObjects>
}

/** What a command printed and asked for. */
export interface CommandResult {
  output: string
  isError: boolean
  requests: CommandRequest[]
  /** Whether it wrote to the API server, used a switch or set a load. */
  hasActed: boolean
}

/** What a command and the cluster did. Times are in simulated ms. */
export interface CommandEffects extends CommandResult {
  command: ScriptCommand
  /** From just before the command to its end. */
  states: [ClusterState, ...ClusterState[]]
  facts: Fact[]
  /** The command's own writes. */
  writes: ApiWrite[]
  /** Of all resources, in order. */
  revisions: Revision[]
  cycles: SchedulingCycle[]
}

export interface ShownOutput {
  text: string
  isError: boolean
  /** Only the warnings of a command whose effect is in the picture. */
  isWarning?: boolean
  /** It only confirms writes that change no pod, node or workload. A picture that draws every write leaves it out. */
  isConfirmation?: boolean
}

/** How a command ended, which explains a write without a revision. */
export interface ShownOutcome {
  isFailure: boolean
  /** The request that was refused, or else the last write, as in `update configmaps/tea`. */
  request?: string
  /** The API server's refusal, as in `409 Conflict`. */
  status?: string
  message?: string
}

/** What a picture may show of a command. */
export interface ShownCommand {
  /** The command as one line, without its input. */
  line: string
  /** What it printed, unless that only repeats its effect. */
  output?: ShownOutput
  /** It only waits or prepares something, as `rollout status` does, so it needs no step. */
  isIdle: boolean
  /** The value of `--as`. */
  user?: string
  outcome: ShownOutcome
}

export interface CommandRecord extends CommandEffects {
  shown: ShownCommand
}

/** A command that can't be recorded. The message is one line with a fix, and the caller adds the location. */
export class CommandError extends Error {
  override readonly name = 'CommandError'
}
