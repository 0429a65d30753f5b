/** Reads a picture's text one grapheme at a time, so that what is covered can be left out, and joins it to lines. */
import type { Box, Paint, TextPart, TextRun } from '../../types.ts'
import type { Glyph, PaintContext } from './types.ts'
import { getCenter, rotatePoint, uniteBoxes } from '../../boxes.ts'
import { getScale, measureFallbackWidth, parsePixels, toPaint } from '../measure.ts'
import { getSlideMatrix, readPaint } from './read-svg-shape.ts'
import { UnsupportedPaintError } from './types.ts'

const MIN_BOLD_WEIGHT = 600
/** In px. Smaller text can't be read in an image either. */
const MIN_FONT_SIZE = 2
/** The height of a character's box, in font sizes. */
const GLYPH_HEIGHT = 1.2
/** A wider gap, in font sizes, separates two labels. */
const MAX_GAP = 0.45
/** In font sizes. Smaller text on the same baseline is off the middle by less. */
const MIN_SCRIPT_SHIFT = 0.18
const MAX_DISTORTION = 0.08
const RE_MONOSPACE = /mono|courier|consolas/i

export function readTextStyle(style: CSSStyleDeclaration, scale: number, { color, opacity }: Paint): TextRun {
  return {
    text: '',
    size: parsePixels(style.fontSize) * scale,
    color,
    opacity,
    isBold: Number(style.fontWeight) >= MIN_BOLD_WEIGHT,
    isItalic: style.fontStyle !== 'normal',
    isUnderlined: style.textDecorationLine.includes('underline'),
    isStruck: style.textDecorationLine.includes('line-through'),
    isCode: RE_MONOSPACE.test(style.fontFamily),
    isDisplay: style.fontFamily.includes('Newsreader'),
    letterSpacing: parsePixels(style.letterSpacing) * scale,
  }
}

function findOwner(element: Element): Element {
  const isInline =
    element instanceof SVGElement ? !element.matches('text') : getComputedStyle(element).display === 'inline'
  return isInline ? findOwner(element.parentElement!) : element
}

function readAlignment(owner: Element): TextPart['align'] {
  const { textAnchor, textAlign, justifyContent, display, direction } = getComputedStyle(owner)
  const alignment = owner instanceof SVGElement ? textAnchor : /flex|grid/.test(display) ? justifyContent : textAlign
  if (/middle|center/.test(alignment)) return 'center'
  if (alignment === 'left' || alignment === 'right') return alignment
  return alignment.includes('end') === (direction === 'rtl') ? 'left' : 'right'
}

/** The browser measures only the bounds of a turned character. */
function unrotate(bounds: Box, rotation: number, size: number): Box {
  if (rotation === 0) return bounds

  const [cos, sin] = rotatePoint([1, 0], rotation).map(Math.abs) as [number, number]
  const height = size * GLYPH_HEIGHT
  const width = Math.max(0, cos > sin ? (bounds.width - height * sin) / cos : (bounds.height - height * cos) / sin)
  const [x, y] = getCenter(bounds)
  return { x: x - width / 2, y: y - height / 2, width, height }
}

export function readGlyphs(node: Text, context: PaintContext): Glyph[] {
  const parent = node.parentElement!
  const css = getComputedStyle(parent)
  const svg = parent instanceof SVGElement ? parent.closest('text') : parent.closest('foreignObject')
  if (parent instanceof SVGElement && !svg) return []

  const matrix = svg instanceof SVGGraphicsElement ? getSlideMatrix(svg, context) : undefined
  const paint =
    parent instanceof SVGElement ? readPaint(css, 'fill', context.opacity) : toPaint(css.color, context.opacity)
  const scale = matrix ? Math.min(Math.hypot(matrix.a, matrix.b), Math.hypot(matrix.c, matrix.d)) : getScale(parent)
  const style = paint && readTextStyle(css, scale, paint)
  if (!style || style.size! < MIN_FONT_SIZE) return []

  // PowerPoint can't distort text. A label that a move distorts keeps its own proportions, and stays editable.
  const isDistorted = matrix && Math.hypot(matrix.a - matrix.d, matrix.b + matrix.c) > scale * MAX_DISTORTION
  if (isDistorted && !parent.closest('.svg-drawing [data-move]'))
    throw new UnsupportedPaintError('mirrored, skewed or stretched text')

  // A halo keeps the lines behind a label away from its letters.
  if (css.paintOrder.startsWith('stroke')) style.highlight = readPaint(css, 'stroke', 1)?.color

  const owner = findOwner(parent)
  const align = readAlignment(owner)
  const rotation = matrix ? Math.round((Math.atan2(-matrix.c, matrix.d) * 180) / Math.PI) : 0
  const range = new Range()

  return [...new Intl.Segmenter().segment(node.data)].flatMap(({ segment, index }): Glyph[] => {
    range.setStart(node, index)
    range.setEnd(node, index + segment.length)
    const rect = [...range.getClientRects()].findLast(({ width, height }) => width > 0 && height > 0)
    if (!rect) return []

    const bounds = {
      x: rect.x - context.origin.x,
      y: rect.y - context.origin.y,
      width: rect.width,
      height: rect.height,
    }
    const cased = css.textTransform === 'uppercase' ? segment.toUpperCase() : segment
    const text = cased.replace(/[\t\r\n]+/, ' ')
    const box = unrotate(bounds, rotation, style.size!)
    return [{ type: 'glyph', text, style, box, owner, align, rotation, click: context.click }]
  })
}

/** Moves a box's centre around the origin, and keeps its size. */
function turnBox(box: Box, degrees: number): Box {
  const [x, y] = rotatePoint(getCenter(box), degrees)
  return { ...box, x: x - box.width / 2, y: y - box.height / 2 }
}

/** Text of both directions may follow each other, so a glyph may be at either end of its line, or inside it. */
export function continuesLine(line: Glyph[], glyph: Glyph): boolean {
  const last = line.at(-1)!
  if (last.owner !== glyph.owner || last.click !== glyph.click) return false

  const size = Math.max(last.style.size!, glyph.style.size!)
  const before = turnBox(last.box, -glyph.rotation)
  const box = turnBox(glyph.box, -glyph.rotation)
  const gap = Math.max(box.x - before.x - before.width, before.x - box.x - box.width)
  const hasBothDirections = /[\p{Script=Arabic}\p{Script=Hebrew}]/u.test(glyph.owner.textContent)

  return Math.abs(getCenter(box)[1] - getCenter(before)[1]) < size / 2 && (gap < size * MAX_GAP || hasBothDirections)
}

/** PowerPoint shrinks a superscript or a subscript itself, so it gets the size of its line. */
function readScript({ box, style, rotation }: Glyph, base: Glyph): Pick<TextRun, 'script' | 'size'> | undefined {
  const size = base.style.size!
  const drop = getCenter(turnBox(box, -rotation))[1] - getCenter(turnBox(base.box, -rotation))[1]
  const isScript = style.size! < size && Math.abs(drop) > size * MIN_SCRIPT_SHIFT
  return isScript ? { script: drop > 0 ? 'sub' : 'super', size } : undefined
}

/** Returns nothing for a line of spaces. */
export function joinGlyphs(line: Glyph[]): TextPart[] {
  const isInk = ({ text }: Glyph) => text.trim() !== ''
  const glyphs = line.slice(line.findIndex(isInk), line.findLastIndex(isInk) + 1)
  if (glyphs.length === 0) return []

  const largest = glyphs.reduce((a, b) => (b.style.size! > a.style.size! ? b : a))
  const runs: TextRun[] = []
  for (const [index, { text, style }] of glyphs.entries()) {
    if (style === glyphs[index - 1]?.style) runs.at(-1)!.text += text
    else runs.push({ ...style, text, ...readScript(glyphs[index]!, largest) })
  }

  const { align, rotation, click } = glyphs[0]!
  const box = turnBox(uniteBoxes(glyphs.map(glyph => turnBox(glyph.box, -rotation))), rotation)
  return [{ type: 'line', box, runs, fallbackWidth: measureFallbackWidth(runs), align, rotation, click }]
}
