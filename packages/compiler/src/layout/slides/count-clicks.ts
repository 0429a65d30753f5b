import type { Nodes, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { getSlideBlocks, isIllustrated } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { findNodes } from '../../model/tree.ts'
import { splitAtClicks } from '../../text/click-markers.ts'
import { LAYOUTS } from '../layouts/registry.ts'
import { listClickBlocks } from './pauses.ts'

/** Only the renderer knows a Mermaid diagram's steps, and a drawing that failed to load may have any number. */
function hasUnknownClicks(block: RootContent): boolean {
  return (
    block.data?.missing === true ||
    findNodes(block, 'image').some(({ data }) => data?.drawing && !data.svgDrawing) ||
    findNodes(block, 'code').some(({ lang }) => /mermaid/i.test(lang ?? ''))
  )
}

function listFigureClicks(node: Nodes): number[] {
  return [
    ...findNodes(node, 'image').map(({ data }) => data?.svgDrawing?.clicks ?? 0),
    ...findNodes(node, 'code').map(({ data }) => Math.max(0, (data?.marks?.highlights.length ?? 0) - 1)),
  ]
}

/** Counts the clicks of a slide in its final layout. Returns undefined if only the browser knows them. */
export function countSlideClicks(slide: Slide): number | undefined {
  const blocks = getSlideBlocks(slide)
  if (slide.file !== undefined || isIllustrated(slide) || blocks.some(hasUnknownClicks)) return undefined

  const { itemClicks = 0, revealsAnswer } = slide.props
  const steps = [Number(itemClicks), ...blocks.flatMap(listFigureClicks)]
  const stepClicks = LAYOUTS[slide.layout].sharesClicks ? Math.max(...steps) : sum(steps)
  const pauses = listClickBlocks(slide).filter(({ data }) => data?.startsClick).length

  return stepClicks + pauses + (revealsAnswer ? 1 : 0)
}

/** Counts the clicks that the `[click]` markers of a note advance by. A marker in code is text. */
export function countMarkedClicks(blocks: RootContent[]): number {
  return sum(findNodes(blocks, 'text').map(({ value }) => splitAtClicks(value).at(-1)!.click))
}
