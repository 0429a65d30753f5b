import type { Paragraph, RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { SectionInput, SlideContext } from '../slides/create-slide.ts'
import type { SlideText } from './select-text.ts'
import { getBlockKind, isImageBlock, isLabel, isLeadIn, isNotesOnly, isProse } from '../../model/blocks.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { weighTerms } from '../../text/prose/terms.ts'
import { getRole } from '../layouts/registry.ts'
import { hasKeySentences } from './excerpts.ts'
import { markClosingText } from './find-closing-text.ts'
import { selectPassages } from './select-passages.ts'
import { selectSentences } from './select-sentences.ts'
import { isMarked } from './select-text.ts'

/** The content of one slide: at most one figure, and the text around it. Each paragraph has its `selection`. */
export interface BlockGroup {
  prose: RootContent[]
  figure?: RootContent
  /** Images that are side by side. The first is the `figure`. */
  images?: ImageBlock[]
  after: RootContent[]
}

/** Groups blocks into slides. With `showsAll`, no text is left for the notes. */
export function groupBlocks(
  blocks: RootContent[],
  { section, config, context }: SectionInput,
  showsAll: boolean,
): BlockGroup[] {
  const { title = '', description = '' } = context.article.meta
  const text = blocks.filter(block => isProse(block) || block.type === 'list').map(block => toPlainText(block))
  const heading = toPlainText(section.title)
  const weights = weighTerms(text.join(' '), heading, `${title} ${description}`)

  // These options were chosen for the slides that the section had, so it must not gain any.
  const isArranged = [config.layout, config.picture, config.lead, section.sharesSlide].some(set => set !== undefined)
  const select = isArranged ? selectSentences : selectPassages

  return splitAtLabels(isArranged ? blocks : markClosingText(blocks, context)).flatMap(part => {
    const visible = part.filter(block => !isNotesOnly(block))
    const slides = select(visible, weights, context, showsAll, heading)
    return mergeImageRows(distributeBlocks(part, slides, context))
  })
}

/**
 * Counts the blocks on an illustration's slide: the text before the first figure, and a list with one item per step. A
 * wide illustration takes everything.
 */
export function countIllustratedBlocks(blocks: RootContent[], config: SlideConfig): number {
  const isCues = (block: RootContent) => block.type === 'list' && block.children.length === config.steps?.length
  let end = blocks.findIndex(block => !isCues(block) && !['prose', 'aside', 'picture'].includes(getBlockKind(block)))
  if (end < 0 || config.wide === true || getRole(config) === 'question') return blocks.length
  while (isIntroduction(blocks[end - 1])) end--
  return end
}

function isIntroduction(block: RootContent | undefined): boolean {
  return block !== undefined && (isLeadIn(block) || isLabel(block))
}

/** Splits blocks at bold labels, which act as headings. */
function splitAtLabels(blocks: RootContent[]): RootContent[][] {
  const isStart = (block: RootContent, at: number) =>
    at === 0 || (isProse(block) && isLabel(block) && at < blocks.length - 1 && !isIntroduction(blocks[at - 1]))
  const starts = blocks.flatMap((block, at) => (isStart(block, at) ? [at] : []))
  return starts.map((start, i) => blocks.slice(start, starts[i + 1]))
}

/** Puts the slides in source order. Text that none shows goes with the slide before it. */
function distributeBlocks(blocks: RootContent[], slides: SlideText[], context: SlideContext): BlockGroup[] {
  const owners = new Map<RootContent, SlideText>()
  for (const slide of slides) {
    for (const block of [...slide.ranges.keys(), ...(slide.figure ? [slide.figure] : [])]) owners.set(block, slide)
  }
  let owner: SlideText = blocks.map(block => owners.get(block)).find(Boolean) ?? { ranges: new Map() }
  const groups = new Map<SlideText, BlockGroup>()
  for (const [at, block] of blocks.entries()) {
    owner = owners.get(block) ?? owner
    const group = groups.get(owner) ?? { prose: [], after: [] }
    groups.set(owner, group)
    if (block === owner.figure) group.figure = withData(block, { passage: owner.passage })
    else if (group.figure) group.after.push(isProse(block) ? applySelection(block, owner, false, context) : block)
    else group.prose.push(isProse(block) ? applySelection(block, owner, at === 0, context) : block)
  }
  return [...groups.values()]
}

/** Stores a paragraph's visible range in it. Key sentences replace the unmarked text of their slide. */
function applySelection(block: Paragraph, slide: SlideText, isFirst: boolean, context: SlideContext): Paragraph {
  const isHeading = isLabel(block) && (isFirst || isMarked(block, context) || slide.ranges.has(block))
  const range = isHeading ? { start: 0, end: Infinity } : slide.ranges.get(block)
  const isReplaced = range && !isHeading && [...slide.ranges.keys()].some(hasKeySentences) && !isMarked(block, context)
  const leadsToFigure = (block.data?.order ?? 0) < (slide.figure?.data?.order ?? -1)
  return withData(block, { selection: range && !isReplaced ? range : false, leadsToFigure, passage: slide.passage })
}

/** Joins the images of one line or table row. */
function mergeImageRows(groups: BlockGroup[]): BlockGroup[] {
  const merged: BlockGroup[] = []
  for (const group of groups) {
    const { figure } = group
    const previous = merged.at(-1)
    if (!figure?.data?.imageRow || !isImageBlock(figure)) {
      merged.push(group)
    } else if (previous?.images && previous.figure?.data?.imageRow === figure.data.imageRow) {
      previous.images.push(figure)
      previous.after.push(...group.prose, ...group.after)
    } else {
      merged.push({ ...group, images: [figure] })
    }
  }
  return merged
}
