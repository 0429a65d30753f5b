import type { PhrasingContent, RootContent } from 'mdast'
import type { SlideConfig } from './deck-config.ts'
import { isCaptionList } from './blocks.ts'
import { getStartLine } from './nodes.ts'

/** A slide of an outline that the reading view shows, because the article lacks its picture, quiz or credit. */
export interface OutlinePassage {
  /** The slide's route alias, or its former one. */
  alias: string
  title: PhrasingContent[]
  blocks: RootContent[]
  answer: RootContent[]
  config: SlideConfig
  /** The section and the line of the article that it follows. */
  after: { sectionId: string; line: number }
}

export function getOutlinePassageId(alias: string): string {
  return `slide:${alias}`
}

/** Whether a block belongs to the one above it. */
function isAttached(block: RootContent): boolean {
  return isCaptionList(block) || block.data?.footnote !== undefined
}

/** Counts the blocks of a section that precede an outline's passage. A heading keeps its first block. */
export function countBlocksAbove(blocks: RootContent[], { after }: OutlinePassage, bodyLine: number): number {
  const index = blocks.findIndex(
    (block, position) => position > 0 && !isAttached(block) && getStartLine(block, { bodyLine }) > after.line,
  )
  return index < 0 ? blocks.length : index
}
