import type { RenderedPart, StepDrawing } from '../draw/drawing-pieces.ts'

/** Stores each distinct part once. Steps refer to parts by their index in `all`. */
export function dedupeParts(drawings: readonly StepDrawing[]): { all: RenderedPart[]; ofSteps: number[][] } {
  const indexes = new Map<string, number>()
  const ofSteps = drawings.map(({ parts }) =>
    parts.map(part => {
      const text = JSON.stringify(part)
      indexes.set(text, indexes.get(text) ?? indexes.size)
      return indexes.get(text)!
    }),
  )
  return { all: [...indexes.keys()].map(text => JSON.parse(text)), ofSteps }
}
