import type { LabelStyle } from '#scenes/charts'
/** Fits names, selectors and commands into the watch chart. */
import type { Box, Shape } from '#scenes/shapes'
import { splitToFit, wrapPieces } from '#base/lines'
import { createLabel, measureLabel } from '#scenes/charts'

interface Paragraph {
  text: string
  style: LabelStyle
}

export const MIN_SIZE = 18
/** In px, at the smallest size. */
export const LINE_HEIGHT = 20.5

const DEFAULT_SIZE = 20
/** In em. The baseline is measured from the middle of a line. */
const LINE_PITCH = 1.12
const BASELINE = 0.36
/** Where a line may break, best first. */
const BREAKS = [/(?<=[ ,])/, /(?<=[=/])/, /(?<=-)/, /(?<=\.)/, /(?<=.)/u]

function wrapParagraph({ text, style }: Paragraph, width: number): Paragraph[] {
  const fits = (line: string) => measureLabel(line.trimEnd(), style) <= width
  const lines = wrapPieces(splitToFit(`${text} `, BREAKS, fits), fits)

  return lines.map(line => ({ text: line, style }))
}

/** Returns the largest size that needs no wrapping, or else the largest at which the wrapped text fits. */
function fitLines(paragraphs: readonly Paragraph[], { w, h }: Box): { size: number; lines: Paragraph[] } {
  const maxSize = paragraphs[0]!.style.size ?? DEFAULT_SIZE
  const sizes = Array.from({ length: maxSize - MIN_SIZE + 1 }, (_, index) => maxSize - index)
  const layouts = sizes.map(size => ({
    size,
    maxLines: Math.max(1, Math.floor(h / (size * LINE_PITCH))),
    lines: paragraphs.flatMap(({ text, style }) => wrapParagraph({ text, style: { ...style, size } }, w)),
  }))

  const fitting = layouts.filter(({ lines, maxLines }) => lines.length <= maxLines)
  const unwrapped = fitting.find(({ lines }) => lines.length === paragraphs.length)
  const best = unwrapped ?? fitting[0]
  if (best) return best

  // The last line takes the rest, which `createLabel` shortens.
  const { size, lines, maxLines } = layouts.at(-1)!
  const rest = lines.splice(maxLines - 1)
  return { size, lines: [...lines, { style: rest[0]!.style, text: rest.map(({ text }) => text).join('') }] }
}

/** How many lines a text needs at the smallest size. */
export function countLines(text: string | undefined, width: number, style: LabelStyle = {}): number {
  return text ? wrapParagraph({ text, style: { ...style, size: MIN_SIZE } }, width).length : 0
}

/** Draws paragraphs in the vertical middle of a box, wrapped and shrunk as needed. */
export function drawFittedText(box: Box, paragraphs: readonly Paragraph[]): Shape[] {
  const { size, lines } = fitLines(paragraphs, box)
  const pitch = size * LINE_PITCH
  const baseline = box.y + (box.h - pitch * (lines.length - 1)) / 2 + size * BASELINE

  return lines.map(({ text, style }, row) => {
    const x = style.anchor === 'middle' ? box.x + box.w / 2 : box.x
    return createLabel(x, baseline + row * pitch, text.trimEnd(), { ...style, maxWidth: box.w })
  })
}
