import type { DrawingPart, ShapePart } from './types.ts'
import { isColouredBox } from './blend-tints.ts'
import { hasDarkPalette, probeBelow } from './find-surfaces.ts'

function isDark(shape: ShapePart | undefined): boolean {
  return hasDarkPalette(shape) || (shape?.kind === 'code' && shape.style.hue !== 'idle')
}

/** A panel behind a ball or a light is a night sky, which the theme doesn't colour and a handout doesn't bleach. */
function needsSky({ name, style: { modifiers } }: ShapePart): boolean {
  return modifiers.includes('shaded') || (name === 'circle' && modifiers.includes('glow'))
}

function hasClashingFills(inner: ShapePart, outer: ShapePart): boolean {
  return isColouredBox(inner) && isColouredBox(outer) && inner.style.hue !== outer.style.hue
}

/** Marks the shapes that lie on a dark panel or photo, and the nested boxes of different colours. */
export function choosePalettes(parts: DrawingPart[]): void {
  const shapes = parts.filter(part => part.type === 'shape')

  for (const [index, shape] of shapes.entries()) {
    const { clips, overlaid } = shape
    const below = probeBelow(shape, shapes.slice(0, index))

    // Most of a clipped shape may lie outside the panel.
    const host = overlaid ?? clips?.at(-1)
    shape.isOnDark = host ? isDark(host) : below.filter(isDark).length > below.length / 2

    const [container] = below
    if (container?.kind === 'code' && isDark(container) && needsSky(shape)) container.isOnDark = true

    if (container && below.every(other => other === container) && hasClashingFills(shape, container)) {
      container.isContainer = true
      shape.isContained = true
    }
  }
}
