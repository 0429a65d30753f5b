import type { RootContent } from 'mdast'
import type { Slide, Slot } from '../../model/slide.ts'
import type { SectionInput } from './create-slide.ts'
import { isImageBlock, isLeadIn, isNotesOnly, isProse, isText } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { fitsBeside } from '../fit/fit-comparison.ts'
import { keepInOneStack } from '../fit/fit-stacked-blocks.ts'
import { isPanorama } from '../layouts/images.ts'
import { isShortRemainder } from '../selection/select-text.ts'
import { createSlideFrom } from './create-slide.ts'

/** Consecutive blocks of a section. `beside` is their comparison slide if the source has them in two columns. */
interface BlockRun {
  blocks: RootContent[]
  beside?: Slide
}

/** In characters. */
const MAX_SIDE_TITLE_LENGTH = 60

/** Splits a section where the source has two tabs, columns or admonitions that fit side by side on a slide. */
export function splitAtColumns(blocks: RootContent[], input: SectionInput): BlockRun[] {
  const runs: BlockRun[] = [{ blocks: [] }]

  for (let from = 0; from < blocks.length;) {
    const to = findGroupEnd(blocks, from)
    const group = blocks.slice(from, to)
    const before = runs.at(-1)!.blocks
    from = to

    const placed = placeGroup(group, before, input)
    if (!placed) {
      before.push(...group)
      continue
    }

    const { slide, takesLead } = placed
    if (takesLead) before.pop()

    const rest = blocks.slice(to)
    if (!isCellGroup(group) && isShortRemainder(rest, input.context)) {
      runs.push({ blocks: group, beside: { ...slide, notes: [...slide.notes, ...rest] } })
      break
    }
    runs.push({ blocks: group, beside: slide }, { blocks: [] })
  }

  return runs.filter(run => run.blocks.length > 0)
}

/** Returns the index after the columns that start at a block, or after the block if it is in none. */
function findGroupEnd(blocks: RootContent[], from: number): number {
  const group = blocks[from]!.data?.side?.group
  const isInGroup = (block: RootContent) =>
    group !== undefined && (block.data?.side?.group === group || isNotesOnly(block))

  let to = from + 1
  while (to < blocks.length && isInGroup(blocks[to]!)) to++
  return to
}

function isCellGroup(group: RootContent[]): boolean {
  return isCodeCell([group.slice(0, 1), group.slice(1).filter(block => !isNotesOnly(block))])
}

/** Puts columns side by side, below the last of the blocks `before` them if it introduces them. */
function placeGroup(
  group: RootContent[],
  before: RootContent[],
  input: SectionInput,
): { slide: Slide; takesLead: boolean } | undefined {
  if (group[0]?.data?.side?.group === undefined) return undefined

  const isCell = isCellGroup(group)
  const lead = before.at(-1)
  const hasLeadIn =
    lead?.type === 'paragraph' && isText(lead) && (isLeadIn(lead) || before.length === 1 || (isCell && isProse(lead)))

  const withLead = hasLeadIn ? createSideBySideSlide([lead], group, input) : undefined
  if (withLead) return { slide: withLead, takesLead: true }

  // A cell stays with its output rather than with the text above it.
  const slide = !hasLeadIn || isCell ? createSideBySideSlide([], group, input) : undefined
  return slide && { slide, takesLead: false }
}

function createSideBySideSlide(lead: RootContent[], blocks: RootContent[], input: SectionInput): Slide | undefined {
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
  const notes = blocks.filter(isNotesOnly)
  const slide = createSlideFrom([...lead, ...shown], input, { layout: 'comparison', body: lead, slots, notes })

  if (isCell) return arrangeCodeCell(slide)
  return fitsBeside(slide) ? slide : undefined
}

/** A leading bold paragraph becomes the column's heading. */
function promoteLabelToHeading(blocks: RootContent[]): RootContent[] {
  const [first, ...rest] = blocks
  if (first?.type !== 'paragraph' || rest.length === 0) return blocks

  const [name, ...others] = first.children
  if (name?.type !== 'strong' || others.length > 0 || toPlainText(name).length > MAX_SIDE_TITLE_LENGTH) return blocks

  return [{ type: 'heading', depth: 2, children: name.children, position: first.position, data: first.data }, ...rest]
}

function isOutput(block: RootContent): boolean {
  return block.type === 'code' ? block.meta === 'output' : ['table', 'math'].includes(block.type) || isImageBlock(block)
}

/** Whether two columns are a code block and what it produced, as in a notebook cell. They stay on one slide. */
function isCodeCell([input = [], outputs = [], ...others]: RootContent[][]): boolean {
  const [code, ...printed] = input
  return code?.type === 'code' && others.length === 0 && outputs.length > 0 && [...printed, ...outputs].every(isOutput)
}

/**
 * Puts a plot beside its code, and other output below it, or beside it if only that fits. Returns undefined if the plot is
 * too wide or the code too long, or if the cell fits only without the text above it.
 */
function arrangeCodeCell(slide: Slide): Slide | undefined {
  const blocks = slide.slots.flatMap(({ nodes }) => nodes)
  if (!blocks.some(isImageBlock)) {
    const arrange = (body: RootContent[]) => {
      const stack = keepInOneStack(slide, [...body, ...blocks])
      const [, output] = slide.slots
      const isNarrow =
        output?.nodes.every(({ type }) => type === 'code') && fitsBeside({ ...slide, body, slots: [output] })
      const beside = isNarrow && fitsBeside({ ...slide, body }, true) ? { ...slide, body } : undefined
      return stack ?? beside
    }
    const tall: Slide = { ...slide, layout: 'stack', body: [...slide.body, ...blocks], slots: [] }
    return arrange(slide.body) ?? (slide.body.length > 0 && arrange([]) ? undefined : tall)
  }
  const [code, plot] = slide.slots
  const isSinglePlot = plot?.nodes.length === 1 && code?.nodes.every(({ type }) => type === 'code')
  if (blocks.filter(isImageBlock).some(isPanorama)) return undefined

  return code && isSinglePlot && fitsBeside({ ...slide, slots: [code] }, true) ? slide : undefined
}
