/** The shapes that we draw (`shapes.ts`). */
export type Shape
  = | 'box'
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

/** What stands at an end of a line. */
export type Head = 'none' | 'arrow' | 'circle' | 'cross' | TableHead

/** What stands at an end of a line between classes, entities or requirements. */
export type TableHead
  = 'triangle' | 'diamond' | 'full-diamond' | 'ring' | 'one' | 'zero-or-one' | 'one-or-more' | 'zero-or-more'

/** A point of a drawing, in the units in which Mermaid laid it out. */
export interface Point { x: number, y: number }

/** A text in lines, with the width of its longest line. */
export interface Label {
  lines: string[]
  width: number
  /** Lines end where there was no more room: the first is no heading. */
  isWrapped?: boolean
}

/** What a class or an entity says: words and rules, from the middle of its box. */
export interface Table {
  texts: (Point & { words: string, isCentred: boolean, isName: boolean, isAbstract: boolean, isStatic: boolean })[]
  rules: (Point & { across?: number, down?: number })[]
}

export interface LaidNode extends Point {
  /** The id in the source. */
  id: string
  /** The source's classes (`:::etcd`). */
  classes: string[]
  width: number
  height: number
  shape: Shape
  label: Label
  /** That its source gives it, as #rrggbb. */
  colour?: string
  table?: Table
}

export interface LaidGroup extends Point { id: string, classes: string[], width: number, height: number, label: Label }

export interface LaidEdge {
  from: string
  to: string
  points: Point[]
  /** What stands at the first and at the last point. */
  heads: [Head, Head]
  dashed: boolean
  thick?: boolean
  label?: Label & Point
  /** How many of each take part. */
  ends?: [string, string]
}

/** What Mermaid decided: what stands where. `x`, `y` of nodes and labels are centres, of groups top left corners. */
export interface Layout {
  title: string
  description: string
  nodes: LaidNode[]
  groups: LaidGroup[]
  edges: LaidEdge[]
}
