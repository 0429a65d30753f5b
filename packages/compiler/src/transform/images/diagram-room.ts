import type { Heading, Nodes, RootContent } from 'mdast'
import { isNotesOnly } from '../../model/blocks.ts'
import { countDisplayLines } from '../../text/measure/display-text.ts'
import { body, columns, gaps, getBodyHeight, title } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'

/** Blocks that are stacked with a diagram. Text and lists are its caption, or beside it. */
const STACKED_TYPES = new Set(['code', 'table', 'blockquote'])
/** The other blocks get smaller text before the diagram gets less than this, in px. */
const COMFORTABLE_HEIGHT = 210

function isSlideHeading(block: RootContent): block is Heading {
  return block.type === 'heading' && block.depth <= 2
}

/**
 * Returns the height in px that the other blocks of its slide leave for a diagram, or undefined if it has the stage.
 * @param diagram its Mermaid block
 * @param blocks the whole outline
 */
export function measureDiagramRoom(diagram: Nodes, blocks: RootContent[]): number | undefined {
  const position = (blocks as Nodes[]).indexOf(diagram)
  const heading = blocks.slice(0, position + 1).findLast(isSlideHeading)
  if (!heading) return undefined

  const below = blocks.slice(blocks.indexOf(heading) + 1)
  const end = below.findIndex(isSlideHeading)
  const others = below
    .slice(0, end < 0 ? undefined : end)
    .filter(block => block !== diagram && block.type !== 'html' && !block.data?.private && !isNotesOnly(block))
  if (!others.some(({ type }) => STACKED_TYPES.has(type))) return undefined

  const height = getBodyHeight(countDisplayLines(heading.children, title.size, columns.full))
  const rooms = (['large', 'medium', 'normal'] as const).map(size =>
    Math.floor(height - gaps.block - measureBlocks(others, columns.full, body, size)),
  )
  const room = rooms.find(px => px >= COMFORTABLE_HEIGHT) ?? Math.max(...rooms)
  return room > 0 ? room : undefined
}
