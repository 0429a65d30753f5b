/** Wraps text whose style changes within a line, such as a key and its new value. Lengths are in px. */
import type { Box, Shape } from '#scenes/shapes'
import { fillLines, splitToFit } from '#base/lines'
import { sum } from '#compiler/sum'
import { createBox, createLabel, fillBox, HIGHLIGHT, measureLabel } from '#scenes/charts'
import { BREAKS } from '../picture/text.ts'

export interface TextSpan {
  text: string
  weight?: number
  mono?: boolean
  /** It takes the colour of its card's border. */
  isHeading?: boolean
  /** The index of the watch whose selector it is. */
  watch?: number
}

/** A paragraph before wrapping, and a line after it. */
export type TextLine = readonly TextSpan[]

/** A part of a span that stays on one line. */
interface SpanPiece {
  span: TextSpan
  text: string
}

export interface TextBlock {
  lines: readonly TextLine[]
  size: number
  w: number
  h: number
  /** How many lines didn't fit. */
  cutCount: number
}

export interface TextBox extends Box {
  text: TextBlock
}

export interface TextPaint {
  fill: string
  headingFill?: string
  isCentred?: boolean
  highlightedWatches?: readonly number[]
}

export const TEXT_PADDING = 7

const SPAN_GAP = 7
/** From the middle of a line, in em. */
const BASELINE = 0.35
const HIGHLIGHT_PADDING = 3

export function getLineHeight(size: number): number {
  return Math.round(size * 1.13)
}

function measureLine(line: TextLine, size: number): number {
  const widths = line.map(({ text, weight, mono }) => measureLabel(text.trimEnd(), { size, weight, mono }))
  return sum(widths) + SPAN_GAP * (line.length - 1)
}

/** The width below which a word would break. */
export function measureLongestWord(paragraphs: readonly TextLine[], size: number): number {
  const words = paragraphs.flat().flatMap(span => span.text.split(' ').map(text => ({ ...span, text })))
  return Math.ceil(Math.max(0, ...words.map(word => measureLine([word], size)))) + 2 * TEXT_PADDING
}

function splitSpan(span: TextSpan, size: number, width: number): SpanPiece[] {
  const fits = (text: string) => measureLine([{ ...span, text }], size) <= width
  return splitToFit(span.text.replace(/[\t\r\n ]+/g, ' '), BREAKS, fits).map(text => ({ span, text }))
}

function joinPieces(pieces: readonly SpanPiece[]): TextLine {
  const textsBySpan = new Map<TextSpan, string>()
  for (const { span, text } of pieces) textsBySpan.set(span, (textsBySpan.get(span) ?? '') + text)

  return Array.from(textsBySpan, ([span, text]) => ({ ...span, text }))
}

/** A span starts a new line, unless it fits in the current one or must break anyway. */
function wrapParagraph(paragraph: TextLine, size: number, width: number): TextLine[] {
  // The copy tells a repeated span from its neighbour.
  const pieces = paragraph.filter(({ text }) => text).flatMap(span => splitSpan({ ...span }, size, width))
  return fillLines(pieces, line => measureLine(joinPieces(line), size) <= width).map(joinPieces)
}

/** Fills a paragraph's last visible line from the hidden ones, up to an ellipsis. */
function truncateLine(line: TextLine, next: TextLine, size: number, width: number): TextLine {
  const last = line.at(-1)!
  const first = next[0]!
  const isSameSpan = last.weight === first.weight && last.mono === first.mono
  const spans = isSameSpan ? line.with(-1, { ...last, text: last.text + first.text }) : [...line, first]

  while (spans.length > 0) {
    const span = spans.pop()!
    const truncated = [...spans, { ...span, text: `${span.text.trimEnd()}…` }]
    if (measureLine(truncated, size) <= width) return truncated

    const text = [...span.text].slice(0, -1).join('')
    if (text) spans.push({ ...span, text })
  }

  return []
}

/** Takes lines from the longest items until they fit. Each keeps its minimum. */
export function shareLines(needed: readonly number[], maxLines: number, minima: readonly number[] = []): number[] {
  const counts = [...needed]

  while (sum(counts) > maxLines) {
    const spare = counts.map((count, index) => count - (minima[index] ?? 1))
    if (Math.max(...spare) <= 0) break
    counts[spare.indexOf(Math.max(...spare))]!--
  }

  return counts
}

/** `width` and the block's own width include the padding. */
export function fitText(
  paragraphs: readonly TextLine[],
  size: number,
  width = Infinity,
  maxLines = Infinity,
): TextBlock {
  const textWidth = width - 2 * TEXT_PADDING
  const wrapped = paragraphs.map(paragraph => wrapParagraph(paragraph, size, textWidth))
  const needed = wrapped.map(({ length }) => length)

  const kept = shareLines(needed, maxLines).flatMap((count, index) => {
    const all = wrapped[index]!
    if (count === all.length) return all
    return [...all.slice(0, count - 1), truncateLine(all[count - 1]!, all[count]!, size, textWidth)]
  })
  const lines = kept.slice(0, maxLines)

  return {
    lines,
    size,
    w: Math.ceil(Math.max(0, ...lines.map(line => measureLine(line, size)))) + 2 * TEXT_PADDING,
    h: lines.length * getLineHeight(size),
    cutCount: sum(needed) - lines.length,
  }
}

/** Draws the text in the vertical middle of its box. */
export function drawText(
  box: TextBox,
  { fill, headingFill = fill, isCentred, highlightedWatches }: TextPaint,
): Shape[] {
  const { lines, size, h } = box.text
  const lineHeight = getLineHeight(size)
  const shapes: Shape[] = []

  for (const [row, line] of lines.entries()) {
    const top = box.y + (box.h - h) / 2 + row * lineHeight
    let x = box.x + (isCentred ? (box.w - measureLine(line, size)) / 2 : TEXT_PADDING)

    for (const span of line) {
      const width = measureLine([span], size)
      const style = { size, weight: span.weight, mono: span.mono, fill: span.isHeading ? headingFill : fill }

      if (span.watch !== undefined && highlightedWatches?.includes(span.watch)) {
        const marker = createBox(x - HIGHLIGHT_PADDING, top + 1, width + 2 * HIGHLIGHT_PADDING, lineHeight)
        shapes.push(fillBox(marker, { r: 4, fill: HIGHLIGHT.fill }))
        style.fill = HIGHLIGHT.text
      }

      shapes.push(createLabel(x, top + lineHeight / 2 + size * BASELINE, span.text.trimEnd(), style))
      x += width + SPAN_GAP
    }
  }

  return shapes
}
