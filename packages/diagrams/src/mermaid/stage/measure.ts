import type { GraphEdge, GraphNode, Size, TextBlock } from '../flowchart/types.ts'
import { wrapPieces } from '#base/lines'
import { findSymbol } from '../shapes.ts'
import { FONT_WEIGHTS, measureLabel } from '../text-metrics.ts'

export const LINE_HEIGHT = 1.22

/** The size of a symbol, and the space after it, in em. */
export const SYMBOL_SIZE = 1.12
const SYMBOL_GAP = 0.42

/** The size of subtitles, arrow labels and group names. */
export function getSmallSize(fontSize: number): number {
  return Math.min(fontSize, Math.max(16, Math.round(fontSize * 0.72)))
}

/** After a space, after a hyphen or slash between long words, and where kana or punctuation end a CJK phrase. */
const RE_BREAK =
  /(?<= )|(?<=\p{L}{4}[-/])(?=\p{L}{4})|(?<=[、。，])|(?<=\p{sc=Hiragana})(?=[\p{sc=Han}\p{sc=Katakana}])/u

/** Wraps a line to `width` px, into lines of similar length. */
function wrapLine(line: string, size: number, width: number, isSubtitle?: boolean): TextBlock['lines'] {
  const pieces = line.split(RE_BREAK)
  const fill = (limit: number): string[] =>
    wrapPieces(pieces, text => measureLine({ text: text.trimEnd(), size, isSubtitle }) <= limit)

  let best = fill(width)
  for (let limit = width; best.length > 1 && limit > 0 && fill(limit).length === best.length; limit -= 12)
    best = fill(limit)
  return best.map(text => ({ text: text.trimEnd(), size, isSubtitle }))
}

function measureLine({ text, size, isSubtitle }: TextBlock['lines'][number]): number {
  return measureLabel(text, size, isSubtitle ? FONT_WEIGHTS.words : FONT_WEIGHTS.bold)
}

function createBlock(lines: TextBlock['lines']): TextBlock {
  return {
    lines,
    width: Math.max(0, ...lines.map(measureLine)),
    height: lines.reduce((sum, { size }) => sum + size * LINE_HEIGHT, 0),
  }
}

export function isPlain({ classes, isGroup }: GraphNode): boolean {
  return !isGroup && classes.includes('plain')
}

/** The space that a node's symbol takes before its text. */
export function getSymbolWidth(node: GraphNode, fontSize: number): number {
  return findSymbol(node.classes) && node.shape !== 'pod' && !node.isOnMap ? fontSize * (SYMBOL_SIZE + SYMBOL_GAP) : 0
}

/** Wraps the label of an arrow or the name of a group. */
export function measureSmallText({ lines }: GraphEdge | GraphNode, fontSize: number, width = 160): TextBlock {
  return createBlock(lines.flatMap(line => wrapLine(line, getSmallSize(fontSize), width)))
}

export function measureNodeText(node: GraphNode, hasSubtitle: boolean, fontSize: number, width: number): TextBlock {
  const isSmall = isPlain(node) || node.classes.includes('remark')
  const size = isSmall ? Math.min(fontSize, 24) : fontSize
  const room = node.shape === 'diamond' ? Math.min(width, 4.5 * size) : width
  return createBlock(
    node.lines.flatMap((line, i) =>
      i > 0 && hasSubtitle ? wrapLine(line, getSmallSize(fontSize), room, true) : wrapLine(line, size, room),
    ),
  )
}

/** The smallest size at which a node's shape contains its text, with `padding` px to the left and right. */
export function measureBox(node: GraphNode, text: TextBlock, fontSize: number, padding: number): Size {
  const width = text.width + getSymbolWidth(node, fontSize)
  const { height } = text
  if (isPlain(node)) return { width: width + 8, height: height + 4 }
  switch (node.shape) {
    case 'diamond':
      return { width: width * 1.7 + 40, height: height * 1.9 + 40 }
    case 'ellipse':
      return { width: width * 1.3 + 2 * padding, height: height * 1.3 + 16 }
    case 'pod':
      return { width: fontSize * 2.6, height: fontSize * 2.6 }
    case 'cylinder':
      return { width: width + 2 * padding, height: height + 40 }
    case 'box':
    case 'rounded':
      return { width: width + 2 * padding, height: height + padding }
    default:
      return { width: width * 1.15 + 2 * padding + 8, height: height + padding }
  }
}
