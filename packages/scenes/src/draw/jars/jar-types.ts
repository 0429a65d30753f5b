/** Nodes as jars, in one step. Every `texts` goes from the fullest wording to the shortest. Lengths are in px. */
import type { Box, Shape } from '../shapes.ts'

export interface Jar {
  /** The same in every step. It starts the IDs of the jar's parts. */
  id: string
  name: string
  /** Without it, no request matters and the pods are hexagons. */
  capacity?: JarCapacity
  /** From the floor up. */
  pods: readonly JarPod[]
  lids?: readonly JarLid[]
  /** The most important comes first, because those that don't fit are only counted. */
  labels?: readonly JarLabel[]
  verdict?: JarVerdict
  /** Fades the jar. Its text stays readable. */
  isDimmed?: boolean
  /** Tints the jar's column. */
  isChosen?: boolean
  highlightsFree?: boolean
}

export interface JarCapacity {
  /** Jars with the same resource share a scale. CPUs and devices have cells. */
  resource: string
  amount: number
  /** Such as `16 GiB`. It appears below the name if the cells can't be counted. */
  text: string
}

export interface JarPod {
  id: string
  texts: readonly string[]
  /**
   * `other` is what unnamed pods request. `trial` and `refused` are where a pod would go, and a refused one may overflow.
   * A pod that is `leaving` still takes its room, and one that has `left` is an outline.
   */
  state: 'other' | 'bound' | 'trial' | 'refused' | 'leaving' | 'left'
  /** Its request, in the unit of the jar's capacity. */
  amount?: number
  /** Such as `100m`. It appears if the cells can't be counted and the block has room. */
  amountText?: string
  /** Such as `priority 10`. It appears instead of `amountText`, if the block has room. */
  detail?: string
  colour?: PodColour
  /** In a block, the hexagon around a one-letter name is dashed until the pod runs. */
  isStarting?: boolean
  /** It keeps its colour in a dimmed jar. */
  isEmphasized?: boolean
  /** A refused pod sticks out by all of its excess, however large that is. */
  isToScale?: boolean
}

export interface PodColour {
  solid: string
  tint: string
  /** For text on `solid`. */
  on: string
}

/** A taint or a cordon. */
export interface JarLid {
  texts: readonly string[]
  /** A dashed lid, which doesn't keep the pod out. */
  isOpen?: boolean
}

export interface JarLabel {
  texts: readonly string[]
  isStruck?: boolean
  isEmphasized?: boolean
}

/** The few words above a jar. */
export interface JarVerdict {
  /** `passed` has a tick, `failed` a cross and `chosen` a trophy. `leading` has the trophy's colour. */
  kind: 'passed' | 'failed' | 'chosen' | 'leading' | 'neutral'
  texts: readonly string[]
  /** In large type before the text, such as `50%`. */
  figure?: string
  /** It may extend above its neighbours, which must be much lower. */
  isWide?: boolean
}

/** Where a jar is in all steps. */
export interface JarPlace {
  /** Everything that belongs to the node is inside it. */
  column: Box
  /** From the rim to the floor, between the walls. */
  box: Box
  /** The most pods that it holds in any step. */
  podCount: number
}

export interface HexagonGrid {
  w: number
  h: number
  columns: number
  /** How many hexagons a jar has room for. */
  size: number
}

export interface JarLayout {
  /** By the jar's ID, in the order of their first appearance. */
  places: ReadonlyMap<string, JarPlace>
  /** Whether each free CPU has a cell, and whether cells are large enough for icons, which make amounts needless. */
  cells: 'none' | 'plain' | 'icons'
  hexagons: HexagonGrid
  /** The height of every jar's name. */
  nameHeight: number
  maxLabelLines: number
  /** The jars are too low to read, and what is on top of them may leave the area. */
  isCrowded: boolean
}

/** A chart adds it to its canvas, and an illustration passes it to `createPart`. */
export interface JarPart {
  id: string
  role: 'chosen' | 'walls' | 'free' | 'pod' | 'lid' | 'name' | 'labels' | 'verdict'
  box: Box
  shapes: Shape[]
  pod?: JarPod
}
