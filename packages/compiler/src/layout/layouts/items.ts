/** Reads a list's items as names with a text. packages/client/src/slide/format-items.ts reads the result the same way. */
import type { List, ListItem, PhrasingContent, RootContent } from 'mdast'
import type { SlideContent } from './definition.ts'
import { parseNamedItems, stripNameMarkup } from '../../model/blocks.ts'
import { getItemMarker } from '../../model/list-markers.ts'
import { createText, mergeTextNodes } from '../../model/nodes.ts'

export interface Item {
  name: PhrasingContent[]
  text: PhrasingContent[]
}

/** A list whose items are one paragraph each. */
export interface FlatList {
  list: List
  rows: PhrasingContent[][]
}

/** Returns the figure if it is a flat list of `min` to `max` items, without letters of their own. */
export function findFlatList({ figure }: SlideContent, min: number, max: number): FlatList | undefined {
  if (figure?.type !== 'list' || figure.children.length < min || figure.children.length > max) return undefined
  const rows = figure.children.map(item => {
    const [only, ...others] = item.children
    return only?.type === 'paragraph' && others.length === 0 && !getItemMarker(item) ? only.children : undefined
  })
  return rows.every(row => row !== undefined) ? { list: figure, rows } : undefined
}

/** Reads `**Name** – text`, `**Name:** text` or `Name: text` items. Sentences from prose have no names. */
export function readNamedItems({ list }: FlatList): Item[] | undefined {
  return list.position
    ? parseNamedItems(list)?.map(({ name, description }) => ({ name: stripNameMarkup(name), text: description }))
    : undefined
}

/** Reads items that start in bold, with or without a separator: `**64×** the load`. */
export function readBoldItems({ rows }: FlatList): Item[] | undefined {
  const items = rows.map(([first, second, ...rest]): Item | undefined => {
    if (first?.type !== 'strong') return undefined
    const name = stripNameMarkup([first])
    if (second?.type !== 'text') return { name, text: second ? [second, ...rest] : [] }
    const value = second.value.replace(/^\s*(?:[:：–—]|-(?=\s))?\s*/, '')
    // In "**64×**, because…" the sentence runs on.
    return /^[,.;)，。]/.test(value) ? undefined : { name, text: mergeTextNodes([createText(value), ...rest]) }
  })
  return items.every(item => item !== undefined) ? items : undefined
}

/** Returns the slide's body with its items written as `**Name** – text`. */
export function writeItems({ lead, closing }: SlideContent, { list }: FlatList, items: Item[]): RootContent[] {
  const children = list.children.map((item, index): ListItem => {
    const { name = [], text = [] } = items[index] ?? {}
    const row: PhrasingContent[] = [{ type: 'strong', children: name }, ...(text.length ? [createText(' – ')] : [])]
    const paragraph = { ...item.children[0], type: 'paragraph' as const, children: mergeTextNodes([...row, ...text]) }
    return { ...item, spread: false, children: [paragraph as ListItem['children'][number]] }
  })
  return [...lead, { ...list, spread: false, children }, ...closing]
}
