import type { Heading, RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Section } from '../../model/section.ts'
import type { Slide, Slot } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { isImageBlock, isLabel, isLeadIn, isNotesOnly, isProse } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { fitsBeside } from '../fit/fit-comparison.ts'
import { arrangeCodeCell, isCodeCell } from './code-cell.ts'
import { createSlide, getLineSpan } from './create-slide.ts'
import { isShortRemainder } from '../selection/select-text.ts'

/** Consecutive blocks of a section. `beside` is their comparison slide if the source has them in two columns. */
export interface BlockRun {
  blocks: RootContent[]
  beside?: Slide
}

/** In characters. */
const MAX_SIDE_TITLE_LENGTH = 60

function introducesCell(block: RootContent): boolean {
  return isLabel(block) || /[:：?？]$/.test(toPlainText(block))
}

/** Splits a section where the source has two tabs, columns or admonitions that fit side by side on a slide. */
export function splitAtColumns(
  section: Section,
  config: SlideConfig,
  blocks: RootContent[],
  context: SlideContext,
): BlockRun[] {
  const out: BlockRun[] = [{ blocks: [] }]
  for (let from = 0; from < blocks.length;) {
    const group = blocks[from]!.data?.side?.group
    const end = blocks.findIndex(
      (block, at) => at > from && (group === undefined || (block.data?.side?.group !== group && !isNotesOnly(block))),
    )
    let to = end < 0 ? blocks.length : end
    const columnBlocks = blocks.slice(from, to)
    const before = out.at(-1)!
    const lead = before.blocks.at(-1)
    const isCell = isCodeCell([columnBlocks.slice(0, 1), columnBlocks.slice(1).filter(block => !isNotesOnly(block))])
    const hasLeadIn =
      lead !== undefined &&
      isParagraph(lead) &&
      !isImageBlock(lead) &&
      (isLeadIn(lead) || before.blocks.length === 1 || (isCell && isProse(lead) && introducesCell(lead)))
    const createWith = (text: RootContent[]) =>
      group === undefined ? undefined : createSideBySideSlide(section, config, text, columnBlocks, context)
    const withLead = hasLeadIn ? createWith([lead]) : undefined
    // A cell stays with its output rather than with the text above it.
    const beside = withLead ?? (!hasLeadIn || isCell ? createWith([]) : undefined)
    if (beside) {
      before.blocks = withLead ? before.blocks.slice(0, -1) : before.blocks
      // A short remainder at the end of the section goes to the notes.
      const rest = blocks.slice(to)
      const movesToNotes = !isCell && isShortRemainder(rest, context)
      out.push(
        { blocks: columnBlocks, beside: movesToNotes ? { ...beside, notes: [...beside.notes, ...rest] } : beside },
        { blocks: [] },
      )
      to = movesToNotes ? blocks.length : to
    } else {
      before.blocks.push(...columnBlocks)
    }
    from = to
  }
  return out.filter(({ blocks }) => blocks.length > 0)
}

function createSideBySideSlide(
  section: Section,
  config: SlideConfig,
  lead: RootContent[],
  blocks: RootContent[],
  context: SlideContext,
): Slide | undefined {
  const shown = blocks.filter(block => !isNotesOnly(block))
  const sides = [...new Set(shown.map(({ data }) => data!.side!.at))].map(at =>
    shown.filter(({ data }) => data!.side!.at === at),
  )
  // An image with text has its own layout.
  const hasImageSide = sides.some(([only, ...more]) => only && isImageBlock(only) && more.length === 0)
  const isCell = isCodeCell(sides)
  if (!isCell && (sides.length !== 2 || hasImageSide || shown.some(({ type }) => type === 'table'))) return undefined
  const slots = sides.map((nodes, i): Slot => ({
    name: i === 0 ? 'left' : 'right',
    nodes: promoteLabelToHeading(nodes),
  }))
  const slide = createSlide(
    section,
    config,
    { layout: 'comparison', body: lead, slots, notes: blocks.filter(isNotesOnly) },
    getLineSpan([...lead, ...shown], section, context),
  )
  if (isCell) return arrangeCodeCell(slide)
  return fitsBeside(slide) ? slide : undefined
}

/** A leading bold paragraph becomes the column's heading. */
function promoteLabelToHeading([first, ...rest]: RootContent[]): RootContent[] {
  const [name, ...others] = first?.type === 'paragraph' ? first.children : []
  return first &&
    rest.length > 0 &&
    name?.type === 'strong' &&
    others.length === 0 &&
    toPlainText(name).length <= MAX_SIDE_TITLE_LENGTH
    ? [
        { type: 'heading', depth: 2, children: name.children, position: first.position, data: first.data } as Heading,
        ...rest,
      ]
    : first
      ? [first, ...rest]
      : []
}
