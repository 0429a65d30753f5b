import type { PhrasingContent, RootContent } from 'mdast'
import type { SizeName } from '../measure/heights.ts'
import type { Slide, Slot } from '../slide.ts'
import type { FitContext } from './context.ts'
import { isImageBlock } from '../markdown/blocks.ts'
import { bands, body, code, columns, comparison, gaps } from '../measure/geometry.ts'
import { countCodeRows, getCodeLineLength, getFontSize, measureBlocks, measureParagraph } from '../measure/heights.ts'
import { countLines, measureContentWidths, toTextRuns, weights } from '../measure/text-metrics.ts'
import { sortByOrder } from '../slide.ts'
import { fitCode } from './fit-code.ts'
import { fitLead } from './list.ts'
import { condense } from './shorten-text.ts'
import { setSlideSize, SPARE_HEIGHT } from './text.ts'
import { getAvailableHeight } from './title.ts'

/** Padding around each side's panel, in px. */
const PADDING = 24
/** Extra height in px of a side's largest heading (a date) over a normal heading. */
const EXTRA_HEADING_HEIGHT = 18
const textWidth = columns.half - 2 * PADDING

/** Code has its own padding, so its panel has none. */
function getSideWidth({ nodes }: Slot): number {
  return nodes.some(node => node.type === 'code') ? columns.half : textWidth
}

/** Fits a comparison by reducing the font size, then shortening the sides and moving the full text to the notes. */
export function fitComparison(slide: Slide, context: FitContext): Slide[] {
  const availableHeight = getAvailableHeight(slide)
  const lead = fitLead(slide.body, availableHeight, context)
  const height = availableHeight - lead.height - 2 * PADDING - EXTRA_HEADING_HEIGHT
  const base = { ...slide, body: lead.shown, notes: sortByOrder([...slide.notes, ...lead.moved]) }
  // Images scale to the available space.
  if (slide.slots.some(({ nodes }) => nodes.some(isImageBlock))) return [setSlideSize(base, 'small')]
  for (const size of ['large', 'normal'] as const) {
    if (fitsInBands(slide, availableHeight - lead.height, size))
      return [setSlideSize({ ...base, props: { ...base.props, bands: true } }, size)]
  }
  for (const size of ['large', 'normal', 'medium', 'small'] as const) {
    const spare = size === 'large' ? SPARE_HEIGHT : 0
    if (size !== 'small' && !slide.slots.every(slot => hasWholeWords(slot, size))) continue
    if (slide.slots.every(slot => measureBlocks(slot.nodes, getSideWidth(slot), comparison, size) + spare <= height))
      return [setSlideSize(base, size)]
  }
  if (slide.slots.some(({ nodes }) => nodes.some(node => node.type === 'code'))) {
    return fitCode(
      { ...base, layout: 'code', body: [...lead.shown, ...slide.slots.flatMap(({ nodes }) => nodes)], slots: [] },
      context,
    )
  }
  const sides = slide.slots.map(slot => ({
    slot,
    ...condense(
      slot.nodes,
      context.language,
      blocks => measureBlocks(blocks, getSideWidth(slot), comparison, 'small') <= height,
    ),
  }))
  context.report.warn(
    slide.source.first,
    'comparison shortened on its slide; the full text is in the notes',
    'text-shortened',
  )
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
  const font = getFontSize(comparison, size)
  const getWidestWord = (content: PhrasingContent[]) => measureContentWidths(toTextRuns(content, font)).min
  return slot.nodes.every(node => node.type !== 'paragraph' || getWidestWord(node.children) <= getSideWidth(slot))
}

/** Whether both sides fit next to each other below the lead, without shortening. */
export function fitsBeside(slide: Slide, canWrapCode = false): boolean {
  const lead = slide.body.length > 0 ? measureBlocks(slide.body, columns.full, body, 'normal') + gaps.block : 0
  const height = getAvailableHeight({ ...slide, isPart: true }) - lead - 2 * PADDING - EXTRA_HEADING_HEIGHT
  const isWhole = (node: RootContent) =>
    canWrapCode ||
    node.type !== 'code' ||
    node.value.split('\n').every(line => countCodeRows(line, getCodeLineLength(columns.half, code.small, false)) === 1)
  return (
    lead <= height / 2 &&
    slide.slots.every(
      slot => slot.nodes.every(isWhole) && measureBlocks(slot.nodes, getSideWidth(slot), comparison, 'small') <= height,
    )
  )
}

/** Whether each side is a label and one paragraph, and they fit as two horizontal bands of equal height. */
function fitsInBands(slide: Slide, availableHeight: number, size: SizeName): boolean {
  const height = (availableHeight - bands.between) / 2 - 2 * bands.y
  const sides = slide.slots.map(({ nodes: [label, content, ...rest] }) =>
    label?.type === 'heading' && content?.type === 'paragraph' && rest.length === 0
      ? { label, words: content }
      : undefined,
  )
  if (sides.length !== 2 || !sides.every(side => side !== undefined)) return false
  const font = slide.props.kind === 'then-now' ? bands.date : bands.label
  const labels = sides.map(({ label }) => toTextRuns(label.children, font, weights.strong))
  const iconWidth = slide.props.kind === 'wrong-right' ? bands.sign : 0
  const extents = labels.map(measureContentWidths)
  if (Math.max(...extents.map(({ min }) => min)) + iconWidth > bands.widest) return false
  const labelWidth = Math.min(bands.widest, Math.ceil(Math.max(...extents.map(({ max }) => max)) + iconWidth + 2))
  const width = columns.full - 2 * bands.x - bands.gap - labelWidth - 3
  return (
    labels.every(label => countLines(label, labelWidth - iconWidth) * font * 1.2 <= height) &&
    sides.every(({ words: content }) => measureParagraph(content, width, comparison, size) <= height)
  )
}
