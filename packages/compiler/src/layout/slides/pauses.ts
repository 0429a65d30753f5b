/** Divides a section into steps: after `slide: pause`, at a solution, and around hidden text. */
import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { withData } from '../../model/nodes.ts'
import { mergeAfterPause } from './merge-slides.ts'

/** Blocks that appear together. */
interface Step {
  blocks: RootContent[]
  follows?: 'pause' | 'solution'
}

/** Notes never start a step. One HTML block can yield several marked blocks, which stay together. */
function splitIntoSteps(blocks: RootContent[]): Step[] {
  const steps: Step[] = [{ blocks: [] }]
  let pending: Step['follows']
  for (const [i, block] of blocks.entries()) {
    const previous = blocks[i - 1]
    const isSameSource = previous?.data?.follows && previous.position?.start.offset === block.position?.start.offset
    if (!isSameSource) pending = block.data?.follows ?? pending
    if (!isNotesOnly(block)) {
      if (pending && !steps.at(-1)!.blocks.every(isNotesOnly)) steps.push({ blocks: [], follows: pending })
      pending = undefined
    }
    steps.at(-1)!.blocks.push(block)
  }
  return steps
}

function markBeforePause(blocks: RootContent[]): RootContent[] {
  const last = blocks.findLastIndex(block => !isNotesOnly(block))
  return blocks.map((block, at) => (at === last ? withData(block, { precedesPause: true }) : block))
}

/**
 * Builds the slides of each step. A step joins the previous slide if it fits there and no `slide: this` directive
 * targets it.
 */
export function buildSlidesWithPauses(
  blocks: RootContent[],
  { article, language }: SlideContext,
  buildSlides: (blocks: RootContent[]) => Slide[],
): Slide[] {
  const isTargeted = ({ source }: Slide) =>
    article.slideDirectives.some(({ line }) => line >= source.first && line <= source.last)
  const slides: Slide[] = []
  const steps = splitIntoSteps(blocks)
  for (const [at, step] of steps.entries()) {
    const [first, ...rest] = buildSlides(
      steps[at + 1]?.follows === 'pause' ? markBeforePause(step.blocks) : step.blocks,
    )
    if (!first) continue
    const last = slides.at(-1)
    const merged = last && step.follows === 'pause' && !isTargeted(first) && mergeAfterPause(last, first, language)
    if (merged) slides.pop()
    slides.push(merged || first, ...rest)
  }
  return slides
}

/** Lists the body and the image beside it, in the order in which they appear. An outline's image is always visible. */
export function listClickBlocks({ body, slots, isVerbatim }: Slide): RootContent[] {
  const [image] = isVerbatim ? [] : (slots.find(({ name }) => name === 'picture')?.nodes ?? [])
  if (!image) return body

  const position = body.filter(({ data }) => (data?.order ?? 0) < (image.data?.order ?? 0)).length
  return body.toSpliced(position, 0, image)
}

/** Tells the layout at which body blocks a click starts, and which click shows the image. */
export function addBlockClicks(slides: Slide[]): Slide[] {
  return slides.map(slide => {
    const blockClicks: number[] = []
    let bodyIndex = 0
    let pictureClick = 0

    for (const block of listClickBlocks(slide)) {
      if (block.data?.startsClick) blockClicks.push(bodyIndex)
      if (block === slide.body[bodyIndex]) bodyIndex++
      else pictureClick = blockClicks.length
    }

    if (blockClicks.length === 0) return slide
    return { ...slide, props: { ...slide.props, blockClicks, ...(pictureClick > 0 && { pictureClick }) } }
  })
}
