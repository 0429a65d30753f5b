/** The node shapes that we draw (`shapes.ts`). */
export type NodeShape =
  | 'box'
  | 'rounded'
  | 'pill'
  | 'ellipse'
  | 'cylinder'
  | 'double'
  | 'diamond'
  | 'hexagon'
  | 'pod'
  | 'flag'
  | 'leaning'
  | 'leaning-back'
  | 'trapezoid'
  | 'hopper'

/** The marker at an end of an edge. */
export type ArrowHead = 'none' | 'arrow' | 'open' | 'circle' | 'cross' | RelationHead

/** The marker at an end of an edge between classes, entities or requirements. */
export type RelationHead =
  | 'triangle'
  | 'diamond'
  | 'full-diamond'
  | 'ring'
  | 'one'
  | 'zero-or-one'
  | 'one-or-more'
  | 'zero-or-more'

/** A point in Mermaid's layout units. */
export interface Point {
  x: number
  y: number
}

/** A text in lines, with the width of its longest line. */
export interface Label {
  lines: string[]
  width: number
  /** The lines were wrapped automatically, so the first isn't a heading. */
  isWrapped?: boolean
}

/** The texts and dividers of a class or entity, relative to the centre of its box. */
export interface NodeTable {
  texts: (Point & { words: string; isCentred: boolean; isName: boolean; isAbstract: boolean; isStatic: boolean })[]
  rules: (Point & { across?: number; down?: number })[]
}

export interface LayoutNode extends Point {
  /** The id in the source. */
  id: string
  /** The source's classes (`:::etcd`). */
  classes: string[]
  width: number
  height: number
  shape: NodeShape
  label: Label
  /** Colour set in the source, as #rrggbb. */
  colour?: string
  /** A round box in a diagram that also has square ones. */
  isRounded?: boolean
  /** The start or end of a state diagram, which has the same size at any scale. */
  isDot?: boolean
  table?: NodeTable
}

export interface LayoutGroup extends Point {
  id: string
  classes: string[]
  width: number
  height: number
  label: Label
}

export interface LayoutEdge {
  from: string
  to: string
  points: Point[]
  /** Markers at the first and last point. */
  heads: [ArrowHead, ArrowHead]
  dashed: boolean
  thick?: boolean
  label?: Label & Point
  /** Cardinality labels. */
  ends?: [string, string]
}

/** Mermaid's layout. `x` and `y` are centres for nodes and labels, and top left corners for groups. */
export interface DiagramLayout {
  title: string
  description: string
  nodes: LayoutNode[]
  groups: LayoutGroup[]
  edges: LayoutEdge[]
}
