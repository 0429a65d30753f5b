/** The chart of `scheduler-decision` with `commands`. */
import type { SchedulingChart } from './chart-types.ts'
import type { Text } from './text-types.ts'

/** A cordon or a taint, which is drawn on top of its node. */
export interface LabLid {
  /** Such as `team=db`. Missing for a cordon. */
  taint?: string
  effect?: string
}

export interface LabNode {
  name: string
  /** Its name as shown, which is shorter if the name is long. */
  label: string
  /** In the chart's `unit`. */
  allocatable: number
  /** Empty if it is up and Ready. */
  outages: readonly ('off' | 'cut' | 'notready' | 'deleted')[]
  lids: readonly LabLid[]
  /** Those that a pod's rules read, or that a command changes. `isChanged` refers to the step's command. */
  labels: readonly { text: string; isChanged: boolean; isRemoved: boolean }[]
  /** What has opened the node, or what is stuck on it. Shorter wordings follow the fullest, each after ` | `. */
  note?: { text: Text; isObstacle: boolean }
}

export interface LabPod {
  id: string
  name: string
  /** A terminating pod still takes its node's resources, and one that is gone leaves an outline. */
  state: 'pending' | 'bound' | 'terminating' | 'gone'
  node?: string
  /** Its request, in the chart's `unit`. */
  amount: number
  /** The same number for all pods with its owner and version. Missing for the pod that stands for a node's `requested`. */
  colour?: number
  /** Counts its owner's templates from 1. Missing if the lab has only one. */
  version?: number
  /** The index of the chart's rejection that keeps it Pending. */
  rejection?: number
  /** Any other reason why it is Pending. Shorter wordings follow the fullest, each after ` | `. */
  note?: Text
  departure?: 'preempted' | 'drained' | 'tainted' | 'deleted' | 'completed' | 'failed'
}

export interface SchedulingLabChart {
  type: 'scheduling-lab'
  /** Missing before the first command. */
  command?: string
  /** What it printed, laid out for a slide. */
  output?: { lines: readonly string[]; isError: boolean }
  /** The drawn nodes that exist in this step. */
  nodes: readonly LabNode[]
  hiddenNodeCount: number
  /** In the order in which they came to their nodes. */
  pods: readonly LabPod[]
  /** Decisions that have left a pod Pending, each with the one node that came closest. */
  rejections: readonly SchedulingChart[]
  /** What the jars hold in all steps. Missing if no request rules a node out or picks a winner. */
  resource?: string
  /** Of that resource: `cpu`, `GiB`, `MiB`, `gpu`, `pods`, or another resource's name. */
  unit: string
  /** Missing in the step that shows a command's change. */
  decision?: SchedulingChart
  /** Why its node wins, if neither a score nor one of the pod's rules says so. Wordings are as in a note. */
  winnerNote?: Text
  /** In a command's only step: the last decision about a pod that still waits, with the verdicts that still hold. */
  lastFailure?: SchedulingChart
  /** The last step of its command. */
  isOutcome: boolean
  /** The fields and kinds of the input that aren't simulated, but could change the result. */
  ignored: readonly string[]
}
