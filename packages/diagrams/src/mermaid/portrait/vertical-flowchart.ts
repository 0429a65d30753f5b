import type { BrowserPage } from '#base/browser-page'
import type { DiagramLayout } from '../layout-types.ts'
import type { GroupTree } from '../rows/parse.ts'
import { layOutFlowchart } from '../layout.ts'
import { buildGroupTrees } from '../rows/parse.ts'

/** An invisible edge that forces one node below another. */
type Link = [above: string, below: string]

/** A node or group after layout. */
interface Item {
  id: string
  width: number
  top: number
  bottom: number
}

/** Mermaid's gap between nodes and its group padding, in layout units. */
const space = { apart: 30, inGroup: 20 } as const
const MAX_ATTEMPTS = 6

const RE_HEAD = /^(\s*(?:flowchart|graph)(?:-elk)?[ \t]+)(?:LR|RL)\b/m
const RE_FROM_BELOW = /^\s*(?:flowchart|graph)(?:-elk)?[ \t]+BT\b/m

/** Makes the chart and its groups vertical. */
function makeVertical(source: string): string {
  return source.replace(RE_HEAD, '$1TB').replace(/^[ \t]*direction[ \t]+\w\w[ \t]*$/gm, '')
}

export function getLayoutWidth({ nodes, groups, edges }: DiagramLayout): number {
  const sides = [
    ...nodes.flatMap(({ x, width }) => [x - width / 2, x + width / 2]),
    ...groups.flatMap(({ x, width }) => [x, x + width]),
    ...edges.flatMap(({ points, label }) => [
      ...points.map(({ x }) => x),
      ...(label ? [label.x - label.width / 2, label.x + label.width / 2] : []),
    ]),
  ]
  return Math.max(...sides) - Math.min(...sides)
}

/** Groups items that are side by side. */
function groupByRank(items: Item[]): Item[][] {
  const ranks: Item[][] = []
  for (const item of [...items].sort((a, b) => a.top - b.top)) {
    const rank = ranks.find(([first]) => item.top < first!.bottom)
    rank ? rank.push(item) : ranks.push([item])
  }
  return ranks
}

/**
 * Finds the nodes to move down so that no rank is wider than `room`. Starts with the innermost groups, since their
 * ancestors shrink with them.
 */
function findStackingLinks(
  layout: DiagramLayout,
  nodes: ReadonlySet<string>,
  boxes: readonly GroupTree[],
  room: number,
  getSourceOffset: (id: string) => number,
): Link[] {
  const inside = boxes.flatMap(box =>
    findStackingLinks(layout, box.nodes, box.boxes, room - 2 * space.inGroup, getSourceOffset),
  )
  if (inside.length > 0) return inside
  const items = [
    ...boxes.map(({ group: { id, width, y, height } }): Item => ({ id, width, top: y, bottom: y + height })),
    ...layout.nodes
      .filter(({ id }) => nodes.has(id) && !boxes.some(box => box.nodes.has(id)))
      .map(({ id, width, y, height }): Item => ({ id, width, top: y - height / 2, bottom: y + height / 2 })),
  ]
  return groupByRank(items).flatMap(rank => {
    const inOrder = [...rank].sort((a, b) => getSourceOffset(a.id) - getSourceOffset(b.id))
    let used = 0
    const fitting = inOrder.findIndex(({ width }, at) => (used += width + (at ? space.apart : 0)) > room)
    const count = Math.max(1, fitting)
    return fitting < 0 ? [] : inOrder.slice(count).map(({ id }, at): Link => [inOrder[at]!.id, id])
  })
}

/** Whether Mermaid wrapped a line in the middle of a word. */
function isWordBroken({ nodes }: DiagramLayout, source: string): boolean {
  return nodes.some(({ label: { lines } }) =>
    lines.some((line, at) => at > 0 && /[^\s-]$/.test(lines[at - 1]!) && source.includes(lines[at - 1]! + line)),
  )
}

/**
 * Lays out a flowchart vertically, stacking nodes until it is narrow enough or can't get narrower.
 * @param page prepared by `preparePage`
 * @param source Mermaid source
 * @param maxWidth in layout units
 * @param wrapWidth label wrap width in em
 * @param mayBreak whether long words may be broken
 * @returns undefined if a word would have to be broken or a shape is unsupported
 */
export async function layOutStacked(
  page: BrowserPage,
  source: string,
  maxWidth: number,
  wrapWidth: number,
  mayBreak: boolean,
): Promise<DiagramLayout | undefined> {
  const text = makeVertical(source)
  const isFromBelow = RE_FROM_BELOW.test(text)
  const parts = text.replace(/^[ \t]*(?:%%|acc(?:Title|Descr)\b).*$/gm, '')
  const getSourceOffset = (id: string) =>
    parts.search(new RegExp(`(?<![\\w-])${id.replace(/[^\w-]/g, '\\$&')}(?![\\w-])`))
  const links: Link[] = []
  let best: DiagramLayout | undefined
  let room = maxWidth
  for (let left = MAX_ATTEMPTS; left > 0; left--) {
    const layout = await layOutFlowchart(
      page,
      `${text.trimEnd()}\n` +
        `${links.map(link => `  ${(isFromBelow ? link.toReversed() : link).join(' ~~~ ')}\n`).join('')}`,
      wrapWidth,
    )
    if (!layout || (!mayBreak && isWordBroken(layout, text))) return undefined
    if (!best || getLayoutWidth(layout) < getLayoutWidth(best)) best = layout
    if (getLayoutWidth(layout) <= maxWidth) break
    const findNewLinks = () =>
      findStackingLinks(
        layout,
        new Set(layout.nodes.map(({ id }) => id)),
        buildGroupTrees(layout),
        room,
        getSourceOffset,
      ).filter(([above, below]) => !links.some(link => link[0] === above && link[1] === below))
    let more = findNewLinks()
    // Edges and their labels take room too, so allow fewer nodes per rank.
    for (; more.length === 0 && room > maxWidth / 4; more = findNewLinks()) room *= 0.85
    if (more.length === 0) break
    links.push(...more)
  }
  return best
}
