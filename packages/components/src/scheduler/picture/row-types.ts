import type { CandidateNode } from '#scenes/frames'

export const MAX_ROWS = 4

/** A node's value in a row. */
export interface Cell {
  /** From the fullest wording to the shortest. */
  texts: readonly string[]
  /** `best` is the value that the step is about, and `muted` one that decides nothing. */
  state?: 'passed' | 'failed' | 'best' | 'muted'
  /** The length of a bar behind the text, from 0 to 1. */
  share?: number
}

/** A rule or a score below the nodes. On a phone, it is a column. */
export interface Row {
  id: string
  /** From the fullest wording to the shortest. */
  labels: readonly string[]
  isDeciding?: boolean
  /** It only completes the sum. */
  isQuiet?: boolean
  /** The result of the rows above it. */
  isSum?: boolean
  /** What a filter will compare, as the texts of a cell. */
  getValue?: (node: CandidateNode) => readonly string[]
  getCell: (node: CandidateNode) => Cell | undefined
}

export interface FilterRow extends Row {
  plugin: string
  /** The rows that lead up to it, if there is room for them. */
  details?: readonly Row[]
}
