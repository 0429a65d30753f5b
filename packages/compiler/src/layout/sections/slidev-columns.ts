import type { RootContent } from 'mdast'
import { withData } from '../../model/nodes.ts'
import { SLOT_MARKER } from '../../model/sentinel-characters.ts'

const RE_SLOT = new RegExp(`${SLOT_MARKER}([\\w.-]+?)-->`, 'g')

/**
 * Puts the blocks of a page with `::right::` in two panes. Without `::left::`, the left one starts with the page.
 * @param blocks the page's blocks
 * @param markdown the page's source
 * @param start its offset in the article
 */
export function assignColumns(blocks: RootContent[], markdown: string, start: number): RootContent[] {
  const slots = [...markdown.matchAll(RE_SLOT)].map(({ 1: name, index }) => ({ name, offset: start + index }))
  if (!slots.some(({ name }) => name === 'right')) return blocks

  const columns = [slots.some(({ name }) => name === 'left') ? 'left' : 'default', 'right']
  // The groups of tabs and other columns count up from 0.
  const group = -1 - start

  return blocks.map(block => {
    const slot = slots.findLast(({ offset }) => offset < (block.position?.start.offset ?? 0))
    const column = block.data?.footnote ? -1 : columns.indexOf(slot?.name ?? 'default')
    return column < 0 ? block : withData(block, { side: { group, at: column } })
  })
}
