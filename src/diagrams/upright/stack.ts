import type { Page } from 'playwright-core'
import type { Layout } from '../laid.ts'
import type { Box } from '../rows/read.ts'
import { layOut } from '../layout.ts'
import { boxesOf } from '../rows/read.ts'

/** One part is to stand below another. */
type Link = [above: string, below: string]

/** A part or a group as it was laid out. */
interface Item { id: string, width: number, top: number, bottom: number }

/** Units that Mermaid leaves between parts, and inside the edge of a group. */
const space = { apart: 30, inGroup: 20 } as const
/** So many times a diagram is laid out anew, at most. */
const tries = 6

const RE_HEAD = /^(\s*(?:flowchart|graph)(?:-elk)?[ \t]+)(?:LR|RL)\b/m
const RE_FROM_BELOW = /^\s*(?:flowchart|graph)(?:-elk)?[ \t]+BT\b/m

/** No longer from side to side, nor inside its groups; and with arrows for our comments of earlier releases. */
function turned(source: string): string {
  return source
    .replace(RE_HEAD, '$1TB')
    .replace(/^[ \t]*direction[ \t]+\w\w[ \t]*$/gm, '')
    .replace(
      /^([ \t]*)%% row (.+)$/gm,
      (_, indent: string, ids: string) => indent + ids.trim().split(/\s+/).join(' --> '),
    )
    .replace(/^([ \t]*)%% (?:left|below) (\S+) (\S+)[ \t]*$/gm, '$1$2 --> $3')
}

export function widthOf({ nodes, groups, edges }: Layout): number {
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

/** Parts that stand side by side. */
function ranksOf(items: Item[]): Item[][] {
  const ranks: Item[][] = []
  for (const item of [...items].sort((a, b) => a.top - b.top)) {
    const rank = ranks.find(([first]) => item.top < first!.bottom)
    rank ? rank.push(item) : ranks.push([item])
  }
  return ranks
}

/**
 * Which parts have to go below others so that no rank is wider than `room`:
 * innermost groups first, since those around them shrink with them.
 */
function linksFor(
  layout: Layout,
  nodes: ReadonlySet<string>,
  boxes: readonly Box[],
  room: number,
  placeOf: (id: string) => number,
): Link[] {
  const inside = boxes.flatMap(box => linksFor(layout, box.nodes, box.boxes, room - 2 * space.inGroup, placeOf))
  if (inside.length > 0)
    return inside
  const items = [
    ...boxes.map(({ group: { id, width, y, height } }): Item => ({ id, width, top: y, bottom: y + height })),
    ...layout.nodes
      .filter(({ id }) => nodes.has(id) && !boxes.some(box => box.nodes.has(id)))
      .map(({ id, width, y, height }): Item => ({ id, width, top: y - height / 2, bottom: y + height / 2 })),
  ]
  return ranksOf(items).flatMap((rank) => {
    const inOrder = [...rank].sort((a, b) => placeOf(a.id) - placeOf(b.id))
    let used = 0
    const fitting = inOrder.findIndex(({ width }, at) => (used += width + (at ? space.apart : 0)) > room)
    const count = Math.max(1, fitting)
    return fitting < 0 ? [] : inOrder.slice(count).map(({ id }, at): Link => [inOrder[at]!.id, id])
  })
}

/** Whether Mermaid had to end a line within a word. */
function isWordBroken({ nodes }: Layout, source: string): boolean {
  return nodes.some(({ label: { lines } }) =>
    lines.some((line, at) => at > 0 && /[^\s-]$/.test(lines[at - 1]!) && source.includes(lines[at - 1]! + line)))
}

/**
 * Has Mermaid lay out a flowchart upright, and puts parts that stand side by side below each other until it is narrow
 * enough, or can't get narrower.
 * @param page as `preparePage` leaves it
 * @param source in Mermaid's language
 * @param most units that it may be wide
 * @param widest width of a line in em
 * @param mayBreak whether a word that is wider may go on in the next line
 * @returns nothing where one would have to, or a part has a shape that we don't draw
 */
export async function stack(
  page: Page,
  source: string,
  most: number,
  widest: number,
  mayBreak: boolean,
): Promise<Layout | undefined> {
  const text = turned(source)
  const isFromBelow = RE_FROM_BELOW.test(text)
  const parts = text.replace(/^[ \t]*(?:%%|acc(?:Title|Descr)\b).*$/gm, '')
  const placeOf = (id: string) => parts.search(new RegExp(`(?<![\\w-])${id.replace(/[^\w-]/g, '\\$&')}(?![\\w-])`))
  const links: Link[] = []
  let best: Layout | undefined
  let room = most
  for (let left = tries; left > 0; left--) {
    const layout = await layOut(
      page,
      `${text.trimEnd()}\n`
      + `${links.map(link => `  ${(isFromBelow ? link.toReversed() : link).join(' ~~~ ')}\n`).join('')}`,
      widest,
    )
    if (!layout || (!mayBreak && isWordBroken(layout, text)))
      return undefined
    if (!best || widthOf(layout) < widthOf(best))
      best = layout
    if (widthOf(layout) <= most)
      break
    const fresh = () => linksFor(layout, new Set(layout.nodes.map(({ id }) => id)), boxesOf(layout), room, placeOf)
      .filter(([above, below]) => !links.some(link => link[0] === above && link[1] === below))
    let more = fresh()
    // Lines and their words take room as well: then fewer parts may stand side by side.
    for (; more.length === 0 && room > most / 4; more = fresh())
      room *= 0.85
    if (more.length === 0)
      break
    links.push(...more)
  }
  return best
}
