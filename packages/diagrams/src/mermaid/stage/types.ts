import type { Position } from '#base/geometry'
import type { ArrowHead, EdgeAnimation, NodeShape } from '../layout-types.ts'

export type Direction = 'TB' | 'BT' | 'LR' | 'RL'

export interface GraphNode {
  id: string
  /** The label, split at `<br>`. */
  lines: string[]
  shape: NodeShape
  classes: string[]
  /** ID of its group. */
  parent?: string
  isGroup?: boolean
  /** A group's own `direction`. */
  direction?: Direction
  /** Its place in a grid, and the size of that grid. */
  cell?: { column: number; row: number; span: number; columns: number; rows: number }
}

export interface GraphEdge {
  from: string
  to: string
  lines: string[]
  heads: [ArrowHead, ArrowHead]
  dashed: boolean
  thick: boolean
  animation?: EdgeAnimation
  /** Its `linkStyle`, only to tell arrows apart. */
  style?: string
  /** `~~~` only affects the layout. */
  isInvisible: boolean
}

/** A flowchart or a grid, as Mermaid parsed it. */
export interface Graph {
  title: string
  description: string
  /** Undefined for a grid. */
  direction?: Direction
  /** Whether the lines after a label's first are its subtitle. */
  hasSubtitles: boolean
  /** The subtitles are whole sentences, so each box has its own height. */
  hasDescriptions?: boolean
  nodes: GraphNode[]
  edges: GraphEdge[]
}

export interface Size {
  width: number
  height: number
}

/** `x` and `y` are the centre. */
export type Box = Position & Size

export interface TextBlock extends Size {
  lines: { text: string; size: number; isSubtitle?: boolean }[]
}

export interface PlacedNode extends GraphNode, Box {
  /** A group's text has its own position. */
  text: TextBlock & Partial<Position>
  /** Has no room for a badge outside its box. */
  isTight?: boolean
  /** The side on which a `plain` label has a bracket. */
  bracket?: 'top' | 'bottom'
}

export interface PlacedEdge extends GraphEdge {
  points: Position[]
  text?: TextBlock & Position
}

/** A graph at its final size, in px. */
export interface Placement extends Size {
  fontSize: number
  /** Shrinks the whole drawing. */
  scale?: number
  nodes: PlacedNode[]
  edges: PlacedEdge[]
}
