import type { Paragraph, RootContent } from 'mdast'
import { text } from '../../tree.ts'
import { SIDE, SIDES_END } from './sides.ts'

declare module 'mdast' {
  interface Data {
    /**
     * Where the source has a block: on which of several sides that stand beside each other, and of which such group.
     */
    side?: { group: number, at: number }
  }
}

const RE_SIDE = new RegExp(`^<!--${SIDE}([\\s\\S]*)-->$`)

/**
 * Takes the signs of sides out of an article's blocks;
 * what stood between them knows its side, and a side's title is a paragraph in bold.
 */
export function settleSides(blocks: RootContent[]): RootContent[] {
  let group = 0
  let at = -1
  const end = () => {
    group += at >= 0 ? 1 : 0
    at = -1
  }
  const placed = (block: RootContent): RootContent =>
    at < 0 ? block : ({ ...block, data: { ...block.data, side: { group, at } } } as RootContent)
  return blocks.flatMap((block) => {
    const sign = block.type === 'html' ? block.value.trim() : ''
    const title = RE_SIDE.exec(sign)?.[1]
    if (title !== undefined) {
      at++
      const name: Paragraph = {
        type: 'paragraph',
        children: [{ type: 'strong', children: [text(title)] }],
        position: block.position,
      }
      return title === '' ? [] : [placed(name)]
    }
    // Nothing beside stands under another heading.
    if (sign === SIDES_END || block.type === 'heading')
      end()
    return sign === SIDES_END ? [] : [placed(block)]
  })
}
