import type { Nodes, PhrasingContent, RootContent } from 'mdast'
import type { Slide } from '../../src/model/slide.ts'
import { toPlainText } from '../../src/model/nodes.ts'

/** A piece of the article and its place in the deck. */
export interface PlacedContent {
  text: string
  at: number
  place: 'title' | 'slide' | 'notes'
}

/** Lists each slide's content in article order, excluding excerpts and repeats. */
export function listPlacedContent(slides: Slide[]): PlacedContent[][] {
  const titled = new Set<number | string>()
  return slides.map(slide => {
    const entries = [
      ...[...slide.body, ...slide.slots.flatMap(slot => slot.nodes)].flatMap(block => collectEntries(block, 'slide')),
      ...slide.notes.flatMap(block => collectEntries(block, 'notes')),
    ].toSorted((a, b) => a.at - b.at)
    const title = slide.title.filter(child => child.position !== undefined || slide.listKey !== undefined)
    const key = title[0]?.position?.start.offset ?? slide.id
    if (titled.has(key) || title.length === 0 || slide.notes.some(note => note.data?.order === -1)) return entries
    titled.add(key)
    return [{ text: toPlainText(title as PhrasingContent[]), at: -1, place: 'title' }, ...entries]
  })
}

function collectEntries(block: RootContent, place: PlacedContent['place']): PlacedContent[] {
  if (block.data?.excerpt) return []
  if (block.type === 'list') {
    return block.children.flatMap(item =>
      item.data?.excerpt ? [] : item.children.flatMap(child => collectEntries(child as RootContent, place)),
    )
  }
  if (block.type === 'table') {
    return block.children.flatMap(row =>
      row.data?.excerpt ? [] : row.children.flatMap(cell => (cell.data?.excerpt ? [] : [createEntry(cell, place)])),
    )
  }
  if (block.type === 'blockquote') return block.children.flatMap(child => collectEntries(child, place))
  return [createEntry(block, place)]
}

function createEntry(node: Nodes, place: PlacedContent['place']): PlacedContent {
  return { text: toPlainText(node), at: node.data?.order === -1 ? -1 : (node.position?.start.offset ?? 0), place }
}
