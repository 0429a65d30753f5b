/** The coordinates that drawings, diagrams and exports share. Only types. */
export type { Point, Position } from './src/geometry.ts'
