/** Merges a slide's script, notes and cues into one sequence of `[click]` parts. */
import type { Nodes, RootContent } from 'mdast'
import { createText, toPlainText } from '../../model/nodes.ts'
import { isParent } from '../../model/tree.ts'
import { splitAtClicks } from '../../text/click-markers.ts'

/** Markdown that the speaker needs at a click. 0 is the slide's opening. */
export interface SpokenPart {
  click: number
  text: string
  /** It doesn't start with a paragraph, so a marker needs its own line. */
  isBlock?: boolean
}

interface NodePart {
  click: number
  node: Nodes
}

const TEXT_CONTAINERS = new Set(['paragraph', 'listItem', 'list', 'blockquote', 'strong', 'emphasis', 'delete'])

function groupByClick<T extends { click: number }>(parts: T[]): [click: number, parts: T[]][] {
  const groups = new Map<number, T[]>()
  for (const part of parts) {
    if (!groups.has(part.click)) groups.set(part.click, [])
    groups.get(part.click)!.push(part)
  }
  return [...groups].sort(([a], [b]) => a - b)
}

/** Returns a copy of a node for each click that has some of its content. Advances `position` past its markers. */
function splitNode(node: Nodes, position: { click: number }): NodePart[] {
  if (node.type === 'text') {
    const parts = splitAtClicks(node.value, position.click)
    position.click = parts.at(-1)!.click
    return parts.map(({ click, start, end }) => ({ click, node: createText(node.value.slice(start, end)) }))
  }

  const firstClick = position.click
  const children = isParent(node) ? node.children.flatMap(child => splitNode(child, position)) : []
  if (position.click === firstClick) return [{ click: firstClick, node }]

  let itemsBefore = 0
  return groupByClick(children).flatMap(([click, parts]) => {
    const start = node.type === 'list' && node.ordered ? { start: (node.start ?? 1) + itemsBefore } : {}
    const copy = { ...node, ...start, children: parts.map(part => part.node) } as Nodes
    itemsBefore += parts.length
    return TEXT_CONTAINERS.has(node.type) && toPlainText(copy) === '' ? [] : { click, node: copy }
  })
}

/** Groups blocks by the click at which they are spoken, and removes their markers. */
export function splitBlocksAtClicks(blocks: RootContent[]): Map<number, RootContent[]> {
  const position = { click: 0 }
  const groups = groupByClick(blocks.flatMap(block => splitNode(block, position)))
  return new Map(groups.map(([click, parts]) => [click, parts.map(({ node }) => node as RootContent)]))
}

/** Returns the texts in the order of their clicks, with one of Slidev's markers before the first of each click. */
export function mergeByClick(parts: SpokenPart[]): string[] {
  const groups = groupByClick(parts.filter(({ text }) => text !== ''))

  return groups.flatMap(([click, group], index) => {
    const count = click - (groups[index - 1]?.[0] ?? 0)
    const marker = count === 1 ? '[click]' : `[click:${count}]`
    return group.map(({ text, isBlock }, at) =>
      at > 0 || count === 0 ? text : `${marker}${isBlock ? '\n\n' : ' '}${text}`,
    )
  })
}
