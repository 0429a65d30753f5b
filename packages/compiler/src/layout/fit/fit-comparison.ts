import type { PhrasingContent, RootContent } from 'mdast'
import type { Slide, Slot } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { FitContext, Refitter } from './context.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { isParagraph, sortByOrder } from '../../model/slide.ts'
import { code, columns, comparison } from '../../text/measure/geometry.ts'
import { fitsWithoutWrapping, getFontSize, hasCrowdedTable, measureBlocks } from '../../text/measure/heights.ts'
import { measureContentWidths, toTextRuns } from '../../text/measure/text-metrics.ts'
import { measureCaption } from '../layouts/measure.ts'
import { condense } from '../selection/shorten-text.ts'
import { fitStack } from './fit-stacked-blocks.ts'
import { fitLead, reportShortened, setSlideSize, SPARE_HEIGHT } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'

/** Fits a comparison by reducing the font size, then shortening the sides and moving the full text to the notes. */
export function fitComparison(slide: Slide, context: FitContext, refit: Refitter): Slide[] {
  const availableHeight = getAvailableHeight(slide)
  const lead = fitLead(slide, availableHeight, context)
  const height = availableHeight - lead.height
  const base = { ...slide, body: lead.shown, notes: sortByOrder([...slide.notes, ...lead.moved]) }
  // Images scale to the available space.
  if (slide.slots.some(({ nodes }) => nodes.some(isImageBlock))) return [setSlideSize(base, 'small')]
  for (const size of ['large', 'medium', 'normal', 'small'] as const) {
    const spare = size === 'large' ? SPARE_HEIGHT : 0
    if (size !== 'small' && !slide.slots.every(slot => hasWholeWords(slot, size))) continue
    if (slide.slots.every(slot => measureBlocks(slot.nodes, columns.half, comparison, size) + spare <= height))
      return [setSlideSize(base, size)]
  }
  if (slide.slots.some(({ nodes }) => nodes.some(node => node.type === 'code'))) {
    return fitStack(
      { ...base, layout: 'stack', body: [...lead.shown, ...slide.slots.flatMap(({ nodes }) => nodes)], slots: [] },
      context,
      refit,
    )
  }
  const sides = slide.slots.map(slot => ({
    slot,
    ...condense(
      slot.nodes,
      context.language,
      blocks => measureBlocks(blocks, columns.half, comparison, 'small') <= height,
    ),
  }))
  reportShortened('comparison', slide.source.first, context)
  return [
    setSlideSize(
      {
        ...base,
        slots: sides.map(({ slot, shown }) => ({ ...slot, nodes: shown })),
        notes: sortByOrder([...base.notes, ...sides.flatMap(({ moved }) => moved)]),
      },
      'small',
    ),
  ]
}

/** Whether the longest word of a side, usually an identifier, fits on one line. */
function hasWholeWords(slot: Slot, size: SizeName): boolean {
  if (hasCrowdedTable(slot.nodes, columns.half, size)) return false

  const font = getFontSize(comparison, size)
  const getWidestWord = (content: PhrasingContent[]) => measureContentWidths(toTextRuns(content, font)).min
  return slot.nodes.every(node => node.type !== 'paragraph' || getWidestWord(node.children) <= columns.half)
}

/** Whether both sides fit next to each other below the lead, without shortening. */
export function fitsBeside(slide: Slide, canWrapCode = false): boolean {
  const lead = measureCaption(slide.body.filter(isParagraph))
  const height = getAvailableHeight({ ...slide, isPart: true }) - lead
  const isWhole = (node: RootContent) =>
    canWrapCode || node.type !== 'code' || fitsWithoutWrapping(node, columns.half, code.small)
  return (
    lead <= height / 2 &&
    slide.slots.every(
      slot => slot.nodes.every(isWhole) && measureBlocks(slot.nodes, columns.half, comparison, 'small') <= height,
    )
  )
}
