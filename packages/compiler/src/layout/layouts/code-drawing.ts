/** Code beside a narrow drawing, and code or a formula above a wide one. The lengths, in px, are those of code-drawing.css. */
import type { Code, RootContent } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { isImageBlock } from '../../model/blocks.ts'
import {
  codeSizes,
  columns,
  drawingSpace,
  gaps,
  MIN_DRAWING_SCALE,
  padding,
  title,
} from '../../text/measure/geometry.ts'
import { findUnwrappedSize, PANEL, wrapsTitle } from './code.ts'
import { findFormulaSize } from './formula.ts'
import { findOneLineTitleSize, getFigureHeight, measureDisplay } from './measure.ts'

/** Leaves 38 columns at 18 px beside a drawing. */
const CODE_PADDING = 16
const LABEL_HEIGHT = 30
/** A drawing beside code is at most this high, and its column at least this wide. */
const BESIDE = { height: 330, minWidth: 320 }
const MAX_NARROW_WIDTH = drawingSpace.widthBesideCode / MIN_DRAWING_SCALE
/** Code is as large as a drawing's labels on every slide, unless it must shrink to fit. */
const CODE_SIZES = codeSizes.filter(size => size <= 22)
/** Larger type would dwarf the labels below it. */
const FORMULA_SIZES = [38, 32, 28, 25, 22]

function findCodeSize(code: Code, width: number, height: number): number | undefined {
  const label = code.data?.title
  if (label && wrapsTitle(label, width)) return undefined

  const room = height - (label ? LABEL_HEIGHT : 0) - 2 * padding.code.y
  return findUnwrappedSize(code, CODE_SIZES, width - 2 * CODE_PADDING, room)
}

/** A drawing that can't fill its column leaves the rest to the code. */
function getDrawingWidth(width: number, height: number): number {
  const filled = Math.max(BESIDE.minWidth, width, (width * BESIDE.height) / (height || 1))
  return Math.min(drawingSpace.widthBesideCode, Math.ceil(filled))
}

function arrangeBeside(block: RootContent, drawingWidth: number, height: number): Arrangement | undefined {
  if (block.type !== 'code') return undefined

  // A line that is exactly as wide as its panel may wrap.
  const code = findCodeSize(block, columns.full - PANEL.gap - drawingWidth - 1, height)
  return code ? { sizes: { code }, props: { drawingWidth } } : undefined
}

function arrangeAbove(block: RootContent, height: number): Arrangement | undefined {
  const props = { columns: 1 }
  if (block.type === 'math') {
    const text = findFormulaSize(block, FORMULA_SIZES, height)
    return text ? { sizes: { text }, props } : undefined
  }

  // Stepped code stays in a stack, where its clicks come before the drawing's.
  if (block.type !== 'code' || (block.data?.marks?.highlights.length ?? 0) > 1) return undefined

  const code = findCodeSize(block, columns.full, height)
  return code ? { sizes: { code }, props } : undefined
}

/** Returns the size that saves the second line of an outline's title. */
function shrinkTitle(space: SlideSpace): number | undefined {
  const mayWrap = measureDisplay(space.title, title.size, columns.full, { maxLines: 1 }) === Infinity
  return space.isVerbatim && mayWrap ? findOneLineTitleSize(space.title) : undefined
}

/** An article gets it only on request, because the code and the drawing share their clicks. */
export function arrangeCodeDrawing(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { lead, figures, closing } = content
  const drawing = figures.find(isImageBlock)
  const block = figures.find(figure => figure !== drawing)
  const { svgDrawing, captionList, width = 0, height = 0 } = drawing?.children[0].data ?? {}
  if (!(space.isRequested || space.isVerbatim) || figures.length !== 2 || !block || !drawing || !svgDrawing)
    return undefined

  const titleSize = shrinkTitle(space)
  const extraHeight = drawingSpace.extraHeight + (titleSize ? title.size * title.lineHeight : 0)
  const room = getFigureHeight(content, space) + extraHeight - (captionList ? drawingSpace.captionHeight : 0)

  const isNarrow = width <= MAX_NARROW_WIDTH
  const canStack = space.isVerbatim && !isNarrow && figures[0] === block
  const above = canStack ? arrangeAbove(block, room - gaps.block - (height * columns.full) / width) : undefined
  const beside = isNarrow || space.isRequested ? arrangeBeside(block, getDrawingWidth(width, height), room) : undefined
  const arrangement = above ?? beside
  if (!arrangement) return undefined

  const sizes = titleSize ? { ...arrangement.sizes, title: titleSize } : arrangement.sizes
  return { ...arrangement, sizes, body: [...lead, block, drawing, ...closing] }
}
