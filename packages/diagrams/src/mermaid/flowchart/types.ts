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
  /** A node of the talk's maps of a cluster, on a slide, where a symbol doesn't fit beside its label. */
  isOnMap?: boolean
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
  /** One of the talk's files, which has its own line breaks and CSS. */
  isBuiltIn?: boolean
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
  isLeftAligned?: boolean
  /** A rectangle behind it, which hides lines. */
  ground?: Size
}

export interface PlacedNode extends GraphNode, Box {
  /** A group's text has its own position. */
  text: TextBlock & Partial<Position>
  /** Replaces the placement's. */
  fontSize?: number
  /** Replaces the label in a quiz. */
  number?: number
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
  /** Sets the size of corners, badges and arrowheads. The first two are ELK's. */
  look: 'stage' | 'tight' | 'rows' | 'map'
  fontSize: number
  /** Resizes the whole drawing. */
  scale?: number
  /** The slides around it have their nodes in the same places. */
  isShared?: boolean
  nodes: PlacedNode[]
  edges: PlacedEdge[]
}
