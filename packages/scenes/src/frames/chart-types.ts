/** Charts: drawings made for one mechanism, with their own choreography. They replace the cluster view in a frame. */
import type { Writer } from './program-by-writer.ts'
import type { RolloutChart } from './rollout-chart-types.ts'
import type { SchedulingLabChart } from './scheduling-lab-types.ts'
import type { Text } from './text-types.ts'
import type { WatchPanelsChart } from './watch-panels-types.ts'
import type { WorkloadChart } from './workload-chart-types.ts'
import type { WriteChainChart } from './write-chain-types.ts'

export type Chart =
  | WatchChart
  | WatchPanelsChart
  | SchedulingChart
  | SchedulingLabChart
  | NodeFailureChart
  | ServiceRulesChart
  | RolloutChart
  | WorkloadChart
  | WriteChainChart

/** A Service's three pods, each on its own node, and the kernel rules that pick among them. */
export interface ServiceRulesChart {
  type: 'service-rules'
  stage: 'listed' | 'written' | 'visited'
  service: string
  endpoints: readonly { pod: string }[]
  /** The pod that each visitor of the first node reached, in order. */
  picks: readonly string[]
}

/** A watch event about the chart's pod. */
export interface PodEvent {
  /** `ADDED`, `MODIFIED`. */
  type: string
  revision: number
}

/** A client with an open watch on pods. */
export interface PodWatcher {
  /** A component, or a node for its kubelet. */
  id: string
  program: Writer
  /** Its field selector, or a description of what it selects. */
  selector: Text
  /** What it receives in this step. */
  event?: PodEvent
}

/** A pod's changes on their way from a writer through etcd to the watchers. Ids: the watchers', `api` and `etcd`. */
export interface WatchChart {
  type: 'watch'
  stage: 'polling' | 'opened' | 'created' | 'cached' | 'added' | 'bound' | 'matched' | 'fan-out'
  /**
   * How far the last revision travels in this step: to etcd, back to the API server, and on to the watchers. A hop
   * without a message is played, but isn't in the picture at rest.
   */
  hops: readonly ('write' | 'report' | 'delivery')[]
  pod: string
  /** The pod's revisions, oldest first. The one that binds it has its node. */
  revisions: readonly { number: number; node?: string }[]
  watchers: readonly PodWatcher[]
  /** Replaces the watchers: this many kubelets watch pods, and the API server has `etcdWatches` on etcd for them. */
  fanOut?: { kubelets: number; etcdWatches: number }
}

/** The resource that a node is drawn with: the one that it is short of, if any. */
export interface NodeResource {
  /** `cpu`, `memory`, `nvidia.com/gpu`. */
  name: string
  /** Of the amounts: `cpu`, `GiB`, `MiB`, `gpu`, `pods`, or another resource's name. */
  unit: string
  allocatable: number
  /** By other pods. */
  requested: number
  /** Of the pod that is being scheduled. */
  request: number
}

/** The taint that matters most to the pod. */
export interface NodeTaint {
  /** Its key. */
  name: string
  value?: string
  effect?: string
  /** `discourages` is a PreferNoSchedule taint that the pod doesn't tolerate. A kubelet checks only NoExecute. */
  outcome: 'blocks' | 'discourages' | 'tolerated' | 'unchecked'
  /** The toleration that matches it, such as `team=db` or `team Exists`. */
  toleration?: string
}

/** The pods that the scheduler preempts on a node. */
export interface Victims {
  /** Whether `names` lists all of them, some or none. */
  kind: 'named' | 'mixed' | 'unnamed'
  names: string
  /** Why the node was ruled out before. */
  rejection?: Rejection
}

/** The filter plugin that ruled a node out, with its own words. */
export interface Rejection {
  plugin: string
  reasons: readonly string[]
  /** PreFilter excluded the node, so no filter ran on it. */
  isPreFilter?: boolean
}

/** A pod on a node. */
export interface NodePod {
  /** Missing for the pod that stands for a node's `requested` field. */
  name?: string
  /** What it requests of the node's `resource`. */
  amount: number
  /** What it requests of each of the node's `resources`. */
  amounts?: Readonly<Record<string, number>>
  /** The name of the first pod with the same owner. Missing for a replica of the pod that is being scheduled. */
  owner?: string
  priority: number
  /** Whether a rule matches it, or it is an earlier replica. */
  isMatch: boolean
  /** Whether preemption would evict it, if it chose this node. */
  isVictim?: boolean
}

/** A rule that depends on other pods. `refusal` is the anti-affinity of the pods that already run. */
export interface PodRule {
  kind: 'hostPort' | 'spread' | 'podAffinity' | 'podAntiAffinity' | 'refusal'
  /** A required rule filters, and any other scores. */
  isRequired: boolean
  /** The pods that it matches, such as `app=web`, or the port, such as `53/UDP`. */
  selector: string
  /** Missing if each node is its own domain. */
  topologyKey?: string
  maxSkew?: number
  minDomains?: number
  weight?: number
  /** An affinity's selector also matches the pod that has the rule. */
  matchesSelf?: boolean
}

/** What a `PodRule` finds on a node. */
export interface PodRuleResult {
  /** The node's value for the topology key, if it has one. */
  domain?: string
  /** The names of the matching pods in that domain. */
  pods: readonly string[]
  isMet: boolean
  /** The pods that a required spread constraint counts in the domain with this pod, and in the emptiest domain. */
  skew?: { count: number; min: number }
}

/** A node as the scheduler sees it. */
export interface CandidateNode {
  name: string
  /** Its name as shown, which is shorter if the name is long. */
  label: string
  /** Allocatable, in cores. */
  cpu: number
  resource: NodeResource
  /** CPU, memory, each other resource that the pod requests, and the number of pods. */
  resources: readonly NodeResource[]
  taint?: NodeTaint
  /** It is only counted, because the chart has room for five nodes. */
  isHidden?: boolean
  occupants?: readonly NodePod[]
  /** The names of the listed pods that its NoExecute taint evicts. */
  evicted?: readonly string[]
  /** One for each of the chart's `podRules`. */
  ruleResults?: readonly PodRuleResult[]
  /** How its labels compare with what the pod requires, and with what it prefers. */
  requiredLabels?: ComparedNode
  preferredLabels?: ComparedNode
  /** The pod's other replicas that are bound to it. */
  replicas?: readonly string[]
  victims?: Victims
  /** The DaemonSet controller creates no pod for it. */
  isIneligible?: boolean
  rejection?: Rejection
  /** Set if it is feasible. */
  score?: NodeScore
}

export interface ScorePlugin {
  name: string
  weight: number
}

interface NodeScore {
  /** The weighted score of each plugin. */
  plugins: Readonly<Record<string, number>>
  total: number
  /** The percentages that would stay free. */
  freeCpu: number
  freeMemory: number
  /** The sum of the weights of the node affinity preferences that it meets. */
  affinityWeight?: number
}

/** The pod that is being scheduled. */
interface IncomingPod {
  name: string
  phase: string
  cpu: number
  /** Such as `cpu 2, memory 1Gi`. The most relevant resource is first if there are more than these two. */
  requests: string
  priority?: number
  preemptionPolicy?: string
  /** Those that the author wrote, such as `team=db:NoSchedule` or `team Exists`. */
  tolerations?: readonly string[]
  /** Its `nodeSelector` and node affinity. */
  labelRules?: readonly LabelRule[]
  /** The node affinity of each of its bound volumes. */
  volumeRules?: readonly LabelRule[]
}

/** A pod's `nodeSelector`, its required node affinity, or one of its preferences. */
export interface LabelRule {
  source: 'nodeSelector' | 'required' | 'preferred'
  weight?: number
  /** Alternatives, each a list of requirements such as `zone In a, b`. */
  terms: readonly (readonly string[])[]
}

export interface ComparedNode {
  name: string
  /** Whether it meets all the required rules, or any of the preferred ones. */
  isMatch: boolean
  /** The labels that the rules name. One that the node lacks has no value. */
  labels: readonly { name: string; value?: string; isDeciding: boolean }[]
}

export interface LabelComparison {
  rules: readonly LabelRule[]
  nodes: readonly ComparedNode[]
}

/**
 * One scheduling decision. `score` shows NodeResourcesFit alone, `total` all plugins, and `next` a further
 * replica's whole decision. Ids: the nodes', `api` and `kube-scheduler`.
 */
export interface SchedulingChart {
  type: 'scheduling'
  stage:
    | 'pending'
    | 'required'
    | 'filter'
    | 'preempt'
    | 'unschedulable'
    | 'score'
    | 'preferred'
    | 'total'
    | 'bind'
    | 'next'
  pod: IncomingPod
  nodes: readonly CandidateNode[]
  podRules?: readonly PodRule[]
  /** The score plugins that give points. Empty if the scheduler skipped scoring. */
  plugins: readonly ScorePlugin[]
  /** Makes the chart brief: it has no table, and explains the choice by these scores. */
  decidingPlugins?: readonly ScorePlugin[]
  chosen?: string
  /** The replicas that the same step places after this one. Each is alone on its node, like this one. */
  laterPods?: readonly { name: string; node: string }[]
  /** The FailedScheduling message, or the kubelet's. */
  failure?: string
  /** The only node that is checked: by its kubelet after `nodeName`, or by the scheduler for a DaemonSet's pod. */
  target?: { node: string; by: 'nodeName' | 'DaemonSet' }
  /** Why the kubelet rejects the pod, such as `OutOfcpu`. */
  failureReason?: string
  /** The fields and kinds of the input that aren't simulated, but could change the result. */
  ignored?: readonly string[]
}

/**
 * The failure of a node that runs one of three replicas, as visitors see it. Times are in seconds from the power cut,
 * and an event's time is set once a step has shown it. The machines come from the frame's nodes.
 */
export interface NodeFailureChart {
  type: 'node-failure'
  stage:
    | 'healthy'
    | 'silent'
    | 'tainted'
    | 'endpoints'
    | 'rules'
    | 'tolerated'
    | 'evicted'
    | 'created'
    | 'scheduled'
    | 'running'
    | 'repaired'
  node: string
  pod: string
  now: number
  /** `now` in the previous step. */
  previous: number
  /** The interval between renewals of the Lease. */
  period: number
  /** When the node controller sets the node's Ready condition. Known in advance, for the stopwatch. */
  unknownAt: number
  /** The node's Ready condition after that, and its NoExecute taint. */
  unreachable?: { status: string; taint: string; effect: string }
  tolerationSeconds: number
  /** The pods in a healthy node's Service rules once the step is over. */
  backends: readonly string[]
  /** The Service's load balancer, and the nodes that pass its health check. */
  balancer: { address: string; healthyNodes: readonly string[] }
  /** The free CPUs that the replacement will take. */
  spare: { node: string; cpu: number }
  /** The nodes without enough free CPUs for it. */
  fullNodes: readonly string[]
  desiredReplicas: number
  /** When the power fails, in seconds after midnight. */
  timeOfDay: number
  evictedAt?: number
  replacement?: { name: string; node?: string }
}
