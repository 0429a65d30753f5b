import type { RenderedLine, RenderedPart, StepDrawing } from '../view/draw/drawing-pieces.ts'

/** The text of a scene step. */
export interface SceneStepText {
  caption: string
  /** The step's messages, for screen readers. */
  told: string
  /** Whether the step appears in print. */
  onPaper?: true
  /** The live cluster that interactive mode starts from, such as `node-lost/3`. */
  runs?: string
}

/** A scene's drawings in serialized form. Parts shared between steps are stored once. */
export interface PackedAnimation {
  /** In px. */
  size: [width: number, height: number]
  all: RenderedPart[]
  steps: { parts: number[]; lines: readonly RenderedLine[] }[]
}

/** Expands an animation into one drawing per step. Unchanged parts keep their object identity. */
export function unpackDrawings({ all, steps }: PackedAnimation): StepDrawing[] {
  return steps.map(({ parts, lines }, index) => ({
    index,
    caption: '',
    told: '',
    onPaper: false,
    parts: parts.map(partIndex => all[partIndex]!),
    lines,
  }))
}
