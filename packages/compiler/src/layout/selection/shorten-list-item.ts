import type { ListItem, Paragraph } from 'mdast'
import type { FlowBlock } from '../../model/slide.ts'
import { getItemMarker } from '../../model/list-markers.ts'
import { createText, mergeTextNodes, withData } from '../../model/nodes.ts'
import { excerptParagraph, shortenParagraph } from './shorten-text.ts'

/** The lengths, in characters, to which an item's text is shortened in turn until it fits. */
export const ITEM_LENGTH_CAPS = [300, 120, 60, 20]

/** Keeps as much of an item's first paragraph as fits. Returns the same item if it fits, or starts with another block. */
export function shortenItem(item: ListItem, language: string, fits: (item: ListItem) => boolean): ListItem {
  const [head] = item.children
  if (head?.type !== 'paragraph' || fits(item)) return item

  const marker = getItemMarker(item)
  const createExcerpt = (text: Paragraph): ListItem => withData({ ...item, children: [text] }, { excerpt: true })

  for (const cap of ITEM_LENGTH_CAPS) {
    const excerpt = createExcerpt(shortenParagraph(head, cap, language) ?? withData(head, { excerpt: true }))
    if (fits(excerpt)) return restoreMarker(excerpt, marker)
  }

  return restoreMarker(createExcerpt(excerptParagraph(head, Math.min(...ITEM_LENGTH_CAPS), language)), marker)
}

/** Shortens the long paragraphs at every level. Returns the same item if there are none. */
export function shortenNestedItem(item: ListItem, cap: number, language: string): ListItem {
  const children = item.children.map((child): FlowBlock => {
    if (child.type === 'paragraph') return shortenParagraph(child, cap, language) ?? child
    if (child.type !== 'list') return child
    const inner = child.children.map(sub => shortenNestedItem(sub, cap, language))
    return inner.every((sub, at) => sub === child.children[at]) ? child : { ...child, children: inner }
  })
  return children.every((child, at) => child === item.children[at])
    ? item
    : restoreMarker({ ...item, children }, getItemMarker(item))
}

/** A key sentence from the middle of an item lacks the item's letter. */
function restoreMarker(item: ListItem, marker: string | undefined): ListItem {
  const [head, ...rest] = item.children
  if (!marker || getItemMarker(item) === marker || head?.type !== 'paragraph') return item
  return {
    ...item,
    children: [{ ...head, children: mergeTextNodes([createText(`${marker} `), ...head.children]) }, ...rest],
  }
}
