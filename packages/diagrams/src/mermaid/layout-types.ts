import type { Position } from '#base/geometry'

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
export type ArrowHead = 'none' | 'arrow' | 'open' | 'circle' | 'cross'

/** The speed of the dots that flow along an edge. */
export type EdgeAnimation = 'fast' | 'slow'

/** A node's outline around its centre. */
export interface Shape extends Position {
  width: number
  height: number
  shape: NodeShape
  /** Replaces the default corner radius. */
  radius?: number
}
