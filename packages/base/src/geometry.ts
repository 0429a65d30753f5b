export type Point = readonly [x: number, y: number]

/** A point as ELK and Mermaid write it. Anything with `x` and `y`, such as a box, is one. */
export interface Position {
  x: number
  y: number
}
