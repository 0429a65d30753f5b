import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TypeScale } from '../../text/measure/geometry.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { isIllustrated } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { findNodes } from '../../model/tree.ts'
import { body, code as codeType, columns, comparison } from '../../text/measure/geometry.ts'
import { fitsWithoutWrapping, getFontSize, measureBlocks } from '../../text/measure/heights.ts'
import { measureFileBar, UNWRAPPED_CODE_SIZES } from '../layouts/code.ts'
import { parseContent } from '../layouts/content.ts'
import { measureCaption, measureClosing } from '../layouts/measure.ts'
import { CODE_WIDTH } from './code-layout.ts'
import { SPARE_HEIGHT } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'

/** Larger code would dwarf the text on its slide. */
const MAX_SHARED_SIZE = 32

/** Blocks that have code among them, and the space that they share. Lengths are in px. */
interface CodeColumn {
  blocks: RootContent[]
  width: number
  height: number
  type: TypeScale
}

/**
 * Enlarges a fitted slide's code into the remaining space, without wrapping a line. It runs after fitting, so it moves
 * no slide break.
 */
export function growCode(slide: Slide): Slide {
  const codeColumns = listColumns(slide).filter(({ blocks }) => findNodes(blocks, 'code').length > 0)
  if (codeColumns.length === 0 || isIllustrated(slide) || !codeColumns.every(canGrow)) return slide

  const textSize = (slide.props.size ?? 'normal') as SizeName
  const fitted = Number(slide.props.codeSize ?? getFontSize(codeType, textSize))
  const largest = slide.layout === 'code' ? Infinity : MAX_SHARED_SIZE
  const codeSize = UNWRAPPED_CODE_SIZES.find(
    size => size > fitted && size <= largest && codeColumns.every(column => fitsColumn(column, textSize, size)),
  )

  return codeSize ? { ...slide, props: { ...slide.props, codeSize } } : slide
}

function listColumns(slide: Slide): CodeColumn[] {
  const { layout, slots } = slide
  if (layout !== 'stack' && layout !== 'comparison' && layout !== 'code') return []

  const available = getAvailableHeight(slide)
  if (layout === 'stack') return [{ blocks: slide.body, width: columns.full, height: available, type: body }]

  const { lead, figure, closing } = parseContent(slide.body)
  const height = available - measureCaption(lead) - measureClosing(closing)
  if (layout === 'comparison')
    return slots.map(({ nodes }) => ({ blocks: nodes, width: columns.half, height, type: comparison }))

  if (figure?.type !== 'code') return []
  // The title is in the file bar, not in a label.
  const code = { ...figure, data: { ...figure.data, title: undefined } }
  return [{ blocks: [code], width: CODE_WIDTH, height: height - measureFileBar(figure), type: body }]
}

/** An image takes the height that is left, the parts of split code stay alike, and nested code has less width. */
function canGrow({ blocks }: CodeColumn): boolean {
  return (
    !blocks.some(isImageBlock) && findNodes(blocks, 'code').every(code => blocks.includes(code) && !code.data?.part)
  )
}

function fitsColumn({ blocks, width, height, type }: CodeColumn, textSize: SizeName, codeSize: number): boolean {
  const codeBlocks = findNodes(blocks, 'code')
  if (!codeBlocks.every(code => fitsWithoutWrapping(code, width, codeSize))) return false

  const lines = sum(codeBlocks.map(({ value }) => value.split('\n').length))
  const growth = lines * (codeSize - getFontSize(codeType, textSize)) * codeType.lineHeight
  return measureBlocks(blocks, width, type, textSize) + growth + SPARE_HEIGHT <= height
}
