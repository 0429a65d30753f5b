import type { Element } from '@xmldom/xmldom'
import type { DrawingLabel, DrawingProblem, FoundDrawing } from '#compiler'
import type { Bounds, DrawingLookups, DrawingPart, TextPart } from './types.ts'
import { checkLayout } from './check-layout.ts'
import { createMoveTable } from './create-move-table.ts'
import { listShapesAt, sharesClick } from './find-surfaces.ts'
import { getBounds, getCenter, getCorners, transformPoint } from './geometry.ts'
import { isBadge } from './is-badge.ts'
import { isDrawing } from './is-drawing.ts'
import { getFont, joinSpans } from './layout-text.ts'
import { DrawingError, isInRange, parseSvg, readAttribute, readLength, rejectAttribute } from './parse-svg.ts'
import { readParts } from './read-parts.ts'
import { splitClasses } from './read-style.ts'
import { renderParts } from './render-parts.ts'
import { renderTag } from './render-tag.ts'

export interface CompiledDrawing {
  svg: string
  width: number
  height: number
  size?: FoundDrawing['size']
  minFontSize?: number
  labels: DrawingLabel[]
  partKeys: string[]
  photoUrls?: string[]
  wholePhotoUrls?: string[]
  clicks: number
  problems: DrawingProblem[]
}

interface Size {
  width: number
  height: number
}

type ViewBox = [x: number, y: number, width: number, height: number]

const CANVASES = {
  standard: { width: 868, height: 330 },
  tall: { width: 868, height: 390 },
  full: { width: 980, height: 552 },
}
const RE_SEPARATOR = /[\s,]+/

function readSizeClass(root: Element): FoundDrawing['size'] {
  const classes = splitClasses(readAttribute(root, 'class'))
  return (['full', 'tall'] as const).find(name => classes.includes(name))
}

function readViewBox(root: Element, canvas: Size): ViewBox {
  const declared = readAttribute(root, 'viewBox')?.split(RE_SEPARATOR).map(Number)
  const values = declared ?? [0, 0, readLength(root, 'width', canvas.width), readLength(root, 'height', canvas.height)]
  const isValid = values.length === 4 && values.every(isInRange) && values.slice(2).every(size => size >= 1)
  return isValid ? (values as ViewBox) : rejectAttribute(root, 'viewBox', `Write ${formatViewBox(canvas)}`)
}

function formatViewBox({ width, height }: Size): string {
  return `viewBox="0 0 ${width} ${height}"`
}

function fitToCanvas(root: Element, canvas: Size): Size & { x: number; y: number; scale: number } {
  const [x, y, width, height] = readViewBox(root, canvas)
  const scale = Math.min(canvas.width / width, canvas.height / height)
  return { x, y, scale, width: Math.round(width * scale) || 1, height: Math.round(height * scale) || 1 }
}

/** A rectangle from edge to edge would leave gaps at its rounded corners. */
function squareBackground(shape: Element, [, , width, height]: ViewBox): void {
  if (shape.localName !== 'rect' || shape.hasAttribute('rx') || shape.hasAttribute('ry')) return

  const spansSlide = Number(shape.getAttribute('width')) >= width || Number(shape.getAttribute('height')) >= height
  if (spansSlide) shape.setAttribute('rx', '0')
}

/** Another shape, such as a highlight bar, may be between the text and the panel. */
function isOnCodePanel(text: TextPart, parts: DrawingPart[]): boolean {
  const below = listShapesAt(parts.slice(0, parts.indexOf(text)), getCenter(text.bounds))
  return below.some(({ kind, style }) => kind === 'code' && sharesClick(style, text.style))
}

function createLabel(lines: TextPart[], parts: DrawingPart[]): DrawingLabel {
  const first = lines[0]!
  const isMono = first.spans.every(span => getFont(span.style).isMono)
  const isInBadge = isBadge(first, parts)
  const isCode = isMono && !isInBadge && isOnCodePanel(first, parts)
  return { text: lines.map(joinSpans).join(' ').trim(), line: first.line, isCode, isBadge: isInBadge }
}

function getPartKey(part: DrawingPart): string {
  if (part.type === 'shape') return part.path + (part.photo?.url ?? '')
  return part.type === 'text' ? joinSpans(part) : `${part.name} ${getCenter(part.bounds).join(' ')}`
}

function getWholePhotoUrl(part: DrawingPart): string | [] {
  return part.type === 'shape' && part.photo ? (part.photo.wholeUrl ?? part.photo.url) : []
}

function collectPhotoUrls(root: Element, parts: DrawingPart[]): string[] | undefined {
  const hasImage = Array.from(root.getElementsByTagName('*')).some(({ localName }) => localName === 'image')
  const urls = parts.flatMap(part => (part.type === 'shape' && part.photo?.url) || [])
  return hasImage || urls.length > 0 ? urls : undefined
}

/** Keeps the first problem with each message, and sorts them by line. */
function dedupeProblems(problems: DrawingProblem[]): DrawingProblem[] {
  const byMessage = new Map(problems.toReversed().map(problem => [problem.message, problem]))
  return [...byMessage.values()].reverse().sort((a, b) => a.line - b.line)
}

function compileRoot(root: Element, lookups: DrawingLookups): CompiledDrawing {
  const size = readSizeClass(root)
  const canvas = CANVASES[size ?? 'standard']
  const { x, y, scale, width, height } = fitToCanvas(root, canvas)
  const toViewBox = (pixels: Bounds): Bounds =>
    getBounds(getCorners(pixels).map(point => transformPoint(point, [1 / scale, 0, 0, 1 / scale, x, y])))

  const viewBox = readViewBox(root, canvas)
  const prepareShape = size === 'full' ? (shape: Element) => squareBackground(shape, viewBox) : undefined
  const { parts, texts, clicks, problems } = readParts(root, [scale, 0, 0, scale, -x * scale, -y * scale], {
    ...lookups,
    prepareShape,
  })
  const moveTable = createMoveTable(parts)
  const bounds = { left: 0, top: 0, right: width, bottom: height }
  const layoutProblems = checkLayout(parts, clicks, bounds, toViewBox, formatViewBox(canvas))
  const labels = texts.map(lines => createLabel(lines, parts))
  const partKeys = parts.map(getPartKey)
  const photoUrls = collectPhotoUrls(root, parts)

  const attributes = {
    'class': size ? `svg-drawing dr-${size}` : 'svg-drawing',
    'viewBox': `0 0 ${width} ${height}`,
    width,
    height,
    'data-clicks': clicks,
    'data-moves': moveTable,
  }
  const svg = renderTag('svg', attributes, renderParts(parts, clicks))
  return {
    svg,
    width,
    height,
    size,
    minFontSize: size && Math.min(...parts.flatMap(part => (part.type === 'text' ? part.fontSize : []))),
    labels,
    partKeys,
    photoUrls,
    wholePhotoUrls: photoUrls && parts.flatMap(getWholePhotoUrl),
    clicks,
    problems: dedupeProblems([...problems, ...layoutProblems]),
  }
}

/** Rebuilds a `.drawing.svg` for drawing.css, and checks it. Returns undefined for an ordinary image. */
export function compileDrawing(
  source: string,
  lookups: DrawingLookups = {},
): CompiledDrawing | { error: DrawingProblem } | undefined {
  if (!isDrawing(source)) return undefined
  if (source.includes('\0')) return { error: { line: 1, message: 'the drawing is not UTF-8 text. Save it as UTF-8' } }

  try {
    return compileRoot(parseSvg(source), lookups)
  } catch (error) {
    if (!(error instanceof DrawingError)) throw error
    return { error: { line: error.line, message: error.message } }
  }
}
