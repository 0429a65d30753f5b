/**
 * Neighbouring shapes share one blur, and their halos are behind them all. Blurred one by one, the bands of a rainbow
 * would show the background between them, and each would be an image in a PDF.
 */
import type { DrawingPart, ShapePart } from './types.ts'
import { getOriginal } from './moves.ts'
import { findCircle } from './render-effects.ts'

const SOFT_EFFECTS = ['glow', 'blurred']

function listSoftEffects({ style }: ShapePart): string[] {
  return SOFT_EFFECTS.filter(name => style.modifiers.includes(name))
}

/** A circle fades with a gradient, and a photo has a filter of its own. */
function canJoin(part: DrawingPart): part is ShapePart {
  return part.type === 'shape' && !part.photo && listSoftEffects(part).length > 0 && !findCircle(getOriginal(part))
}

function listSharedTraits(shape: ShapePart): unknown[] {
  const { from, to, size, moves } = shape.style
  return [listSoftEffects(shape).join(), from, to, size, moves.at(-1), shape.clips?.[0]]
}

function belongsWith(part: DrawingPart, first: DrawingPart): boolean {
  if (!canJoin(part) || !canJoin(first)) return false

  const traits = listSharedTraits(first)
  return listSharedTraits(part).every((trait, index) => trait === traits[index])
}

/** Splits the parts into runs that are drawn as one. Most runs have a single part. */
export function groupSoftShapes(parts: DrawingPart[]): DrawingPart[][] {
  const runs: DrawingPart[][] = []

  for (const part of parts) {
    const run = runs.at(-1)
    if (run && belongsWith(part, run[0]!)) run.push(part)
    else runs.push([part])
  }
  return runs
}
