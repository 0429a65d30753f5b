/** The chart of a scene block. Its text is already translated. */
import type { Writer } from './program-by-writer.ts'

/** How a pod is drawn. Only a ready pod is filled. `down` is on a node that is off. */
export type PodAppearance = 'ready' | 'starting' | 'unready' | 'terminating' | 'completed' | 'failed' | 'down'

/** An index into the colours of pod groups. Pods without an owner have none. */
export type GroupColour = number | undefined

export interface ChartPod {
  id: string
  label: string
  /** Used if the label doesn't fit. */
  short: string
  /** The image tag, where versions differ. */
  tag?: string
  colour: GroupColour
  node?: string
  appearance: PodAppearance
  /** Set if the Service sends it visitors. */
  visitors?: 'served' | 'failing'
  /** The Service sends it requests, whether or not the scene has visitors. */
  isEndpoint: boolean
}

export interface ChartCard {
  id: string
  title: string
  status: string
  /** The colour and tag of its pods. */
  swatch?: { colour: GroupColour; tag?: string }
  isChanged: boolean
  isFailed: boolean
  /** An empty ReplicaSet, which shrinks to its swatch if the row is full. */
  isEmpty: boolean
}

export interface ChartNode {
  id: string
  /** The name, the node's state if that is unusual, and its own labels. */
  label: string
  isOff: boolean
  isFailing: boolean
  /** Cordoned or tainted. */
  isClosed: boolean
}

/** A period in which a share of the visitors got errors. Times are fractions of the strip. */
export interface Outage {
  from: number
  to: number
  rate: number
}

export interface WorkloadChart {
  type: 'workloads'
  command?: { text: string; isNew: boolean; elapsed?: string; output: readonly string[]; isError: boolean }
  actor?: { name: string; program: Writer }
  labels: Record<'apiServer' | 'pending', string>
  isApiServerOff?: boolean
  cards: readonly ChartCard[]
  nodes: readonly ChartNode[]
  /** In order of creation. */
  pods: readonly ChartPod[]
  service?: { name: string; endpoints: string }
  figure?: {
    value: string
    label: string
    colour: number | 'served' | 'failing'
    /** Fractions that add up to 1. */
    shares: readonly { colour: GroupColour; share: number }[]
  }
  /** `stops` has the position of this step and of each earlier one. */
  strip?: { outages: readonly Outage[]; stops: readonly number[]; label: string; errors?: string }
  legend: readonly { text: string; appearance?: PodAppearance; colour?: GroupColour }[]
}
