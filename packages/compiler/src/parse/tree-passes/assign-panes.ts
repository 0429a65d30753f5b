import type { Paragraph, RootContent } from 'mdast'
import { createText, withData } from '../../model/nodes.ts'
import { PANE_START, PANES_END } from '../../model/sentinel-characters.ts'

const RE_PANE_MARKER = new RegExp(`^<!--${PANE_START}([\\s\\S]*)-->$`)

/** Removes pane markers and records each block's pane. A pane's title becomes a bold paragraph. */
export function assignPanes(blocks: RootContent[]): RootContent[] {
  let group = 0
  let at = -1
  const endGroup = () => {
    group += at >= 0 ? 1 : 0
    at = -1
  }
  const assignPane = (block: RootContent): RootContent => (at < 0 ? block : withData(block, { side: { group, at } }))
  return blocks.flatMap(block => {
    const marker = block.type === 'html' ? block.value.trim() : ''
    const title = RE_PANE_MARKER.exec(marker)?.[1]
    if (title !== undefined) {
      at++
      const name: Paragraph = {
        type: 'paragraph',
        children: [{ type: 'strong', children: [createText(title)] }],
        position: block.position,
      }
      return title === '' ? [] : [assignPane(name)]
    }
    // A heading ends the group.
    if (marker === PANES_END || block.type === 'heading') endGroup()
    return marker === PANES_END ? [] : [assignPane(block)]
  })
}
