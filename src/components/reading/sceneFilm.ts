import type { Drawing, Line, Part } from '../board/draw/drawing.ts'

/** A step of a scene in words. */
export interface Step {
  caption: string
  /** What was sent, for those who don't see the picture. */
  told: string
  /** Paper shows this step. */
  onPaper?: true
  /** The running cluster that it can be taken over as: `node-lost/3`. */
  runs?: string
}

/** A scene's pictures as a file: parts that several steps have are in it once. */
export interface Film {
  /** px of the picture. */
  size: [width: number, height: number]
  all: Part[]
  steps: { parts: number[], lines: readonly Line[] }[]
}

/** The drawings of a film; a part that stays as it is from step to step is the same object in both. */
export function drawingsOf({ all, steps }: Film): Drawing[] {
  return steps.map(({ parts, lines }, index) => ({
    index,
    caption: '',
    told: '',
    onPaper: false,
    parts: parts.map(at => all[at]!),
    lines,
  }))
}
