/** The chart of `scheduler-decision` with `commands`. */
import type { SchedulingChart } from './chart-types.ts'
import type { Text } from './text-types.ts'

/** A cordon or a taint, which is drawn on top of its node. */
export interface LabLid {
  /** Such as `team=db`. Missing for a cordon. */
  taint?: string
  effect?: string
  /** The step's command has removed it. */
  isRemoved?: boolean
}

export interface LabNode {
  name: string
  /** Its name as shown, which is shorter if the name is long. */
  label: string
  /** In the chart's `unit`. */
  allocatable: number
  requested: number
  lids: readonly LabLid[]
  /** Those that a pod's rules read, or that a command changes. One that the command has removed has no value. */
  labels: readonly { name: string; value?: string; isChanged: boolean }[]
}

export interface LabPod {
  id: string
  name: string
  /** A terminating pod still takes its node's resources, and one that is gone is only listed. */
  state: 'pending' | 'bound' | 'terminating' | 'gone'
  node?: string
  /** The step in which it came to its node, which orders a jar's pods. */
  arrival: number
  /** Its request, in the chart's `unit`. */
  amount: number
  /** Why it is there, waits or has left. Shorter wordings follow the fullest, each after ` | `. */
  note?: Text
  /** Whether the scheduler has found no node for it, or its kubelet has rejected it. */
  hasFailed?: boolean
  /** The last step that was about it. */
  changedAt?: number
}

export interface SchedulingLabChart {
  type: 'scheduling-lab'
  /** Missing before the first command. */
  command?: string
  /** The drawn nodes that exist in this step. */
  nodes: readonly LabNode[]
  hiddenNodeCount: number
  pods: readonly LabPod[]
  /** Of the resource that all steps show: `cpu`, `GiB`, `MiB`, `gpu`, `pods`, or another resource's name. */
  unit: string
  /** Whether that resource rules out a node in any step, so that the jars are to scale. */
  isScaled: boolean
  /** Missing in the step that shows a command's change. */
  decision?: SchedulingChart
  /** The last step of its command. */
  isOutcome: boolean
  /** The fields and kinds of the input that aren't simulated, but could change the result. */
  ignored: readonly string[]
}
