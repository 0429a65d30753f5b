import type { RenderedLine, RenderedPart, StepDrawing } from '#scenes/shapes'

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
    altText: '',
    isPrinted: false,
    parts: parts.map(partIndex => all[partIndex]!),
    lines,
  }))
}
