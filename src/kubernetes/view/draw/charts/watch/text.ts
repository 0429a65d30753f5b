/** Fits an author's names, selectors and commands into the watch chart. */
import type { Box, Shape } from '../../shapes.ts'
import type { LabelStyle } from '../chart-builder.ts'
import { createLabel, measureLabel } from '../chart-builder.ts'

export interface Paragraph {
  text: string
  style: LabelStyle
}

/** A selector that is small but whole says more than a shortened one. */
const SIZES = [20, 19, 18, 17, 16, 15, 14]
/** Text shrinks to this size before it wraps. */
const MIN_UNWRAPPED_SIZE = 18
/** In em. The baseline is measured from the middle of a line. */
const LINE_HEIGHT = 1.12
const BASELINE = 0.36
/** Where a line may break, best first. */
const BREAKS = [/(?<=[ ,])/, /(?<=[=/-])/, /(?<=\.)/, /(?<=.)/u]

function splitToFit(text: string, fits: (text: string) => boolean, level = 0): string[] {
  const pattern = BREAKS[level]
  if (!pattern || fits(text)) return [text]
  return text.split(pattern).flatMap(piece => splitToFit(piece, fits, level + 1))
}

export function wrapParagraph({ text, style }: Paragraph, width: number): Paragraph[] {
  const fits = (line: string) => measureLabel(line.trimEnd(), style) <= width

  const lines: string[] = []
  for (const piece of splitToFit(`${text} `, fits)) {
    if (lines.length > 0 && fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece
    else lines.push(piece)
  }

  return lines.map(line => ({ text: line, style }))
}

/** Returns the largest size that needs no wrapping, or else the largest at which the wrapped text fits. */
function fitLines(paragraphs: readonly Paragraph[], { w, h }: Box): { size: number; lines: Paragraph[] } {
  const layouts = SIZES.map(size => ({
    size,
    maxLines: Math.max(1, Math.floor(h / (size * LINE_HEIGHT))),
    lines: paragraphs.flatMap(({ text, style }) => wrapParagraph({ text, style: { ...style, size } }, w)),
  }))

  const fitting = layouts.filter(({ lines, maxLines }) => lines.length <= maxLines)
  const unwrapped = fitting.find(({ size, lines }) => size >= MIN_UNWRAPPED_SIZE && lines.length === paragraphs.length)
  const best = unwrapped ?? fitting[0]
  if (best) return best

  // The last line takes the rest, which `createLabel` shortens.
  const { size, lines, maxLines } = layouts.at(-1)!
  const rest = lines.splice(maxLines - 1)
  return { size, lines: [...lines, { style: rest[0]!.style, text: rest.map(({ text }) => text).join('') }] }
}

/** The height that texts need at the smallest size. */
export function measureMinHeight(texts: readonly string[], width: number): number {
  const style = { size: SIZES.at(-1)!, weight: 700 }
  return texts.flatMap(text => wrapParagraph({ text, style }, width)).length * style.size * LINE_HEIGHT
}

/** Draws paragraphs in the vertical middle of a box, wrapped and shrunk as needed. */
export function drawFittedText(box: Box, paragraphs: readonly Paragraph[]): Shape[] {
  const { size, lines } = fitLines(paragraphs, box)
  const pitch = size * LINE_HEIGHT
  const baseline = box.y + (box.h - pitch * (lines.length - 1)) / 2 + size * BASELINE

  return lines.map(({ text, style }, row) => {
    const x = style.anchor === 'middle' ? box.x + box.w / 2 : box.x
    return createLabel(x, baseline + row * pitch, text.trimEnd(), { ...style, maxWidth: box.w })
  })
}
