import type { Position } from '#base/geometry'
import type { DiagramLayout, LayoutEdge, LayoutNode } from './layout-types.ts'

/**
 * Layout overrides, written as comments because Mermaid's syntax can't express them. Diagrams from earlier releases use
 * them.
 */
export interface LayoutOverrides {
  /** `%% row ID ID …`: nodes that stand side by side, with an arrow from each to the next. */
  rows: string[][]
  /**
   * `%% left ID ID` and `%% below ID ID`: places the first node, which must have no edges, left of or below the second,
   * outside all its groups, with an arrow to it.
   */
  outside: { side: 'left' | 'below'; id: string; of: string }[]
  /** `%% reverse ID ID`: the edge determines the vertical order, but its arrow points backwards. */
  reversed: [string, string][]
}

export function parseLayoutOverrides(source: string): LayoutOverrides {
  const parseIds = (name: string) =>
    [...source.matchAll(new RegExp(`^\\s*%% ${name} (.+)$`, 'gm'))].map(([, ids]) => ids!.trim().split(/\s+/))
  return {
    rows: parseIds('row'),
    outside: (['left', 'below'] as const).flatMap(side =>
      parseIds(side).map(([id = '', of = '']) => ({ side, id, of })),
    ),
    reversed: parseIds('reverse').map(([from = '', to = '']) => [from, to]),
  }
}

/** Gap between a moved node and the group or node next to it. Leaves room for an arrow. */
const outsideGap = 50

function getNode({ nodes }: DiagramLayout, id: string): LayoutNode {
  const found = nodes.find(node => node.id === id)
  if (!found) throw new Error(`no node ${id} to amend`)
  return found
}

/** Moves a node outside its target's groups and adds the arrow. */
function placeOutside(layout: DiagramLayout, { side, id, of }: LayoutOverrides['outside'][number]): DiagramLayout {
  const [node, other] = [getNode(layout, id), getNode(layout, of)]
  if (layout.edges.some(({ from, to }) => from === id || to === id))
    throw new Error(`${id} has edges and can't be moved`)
  const ancestors = layout.groups.filter(
    ({ x, y, width, height }) => other.x > x && other.x < x + width && other.y > y && other.y < y + height,
  )
  const left = Math.min(other.x - other.width / 2, ...ancestors.map(({ x }) => x)) - outsideGap
  const bottom = Math.max(other.y + other.height / 2, ...ancestors.map(({ y, height }) => y + height)) + outsideGap
  const moved =
    side === 'left'
      ? { ...node, x: left - node.width / 2, y: other.y }
      : { ...node, x: other.x, y: bottom + node.height / 2 }
  const points =
    side === 'left'
      ? [
          { x: left, y: other.y },
          { x: other.x - other.width / 2, y: other.y },
        ]
      : [
          { x: other.x, y: bottom },
          { x: other.x, y: other.y + other.height / 2 },
        ]
  return {
    ...layout,
    nodes: layout.nodes.map(each => (each === node ? moved : each)),
    edges: [...layout.edges, { from: id, to: of, points, heads: ['none', 'arrow'], dashed: false }],
  }
}

/**
 * Applies the overrides to a layout.
 * @throws Error if a row's nodes aren't side by side, a moved node has edges, or a reversed edge doesn't exist
 */
export function applyLayoutOverrides(
  original: DiagramLayout,
  { rows, outside, reversed }: LayoutOverrides,
): DiagramLayout {
  const layout = outside.reduce(placeOutside, original)
  const arrows = rows.flatMap(ids =>
    ids.slice(1).map((to, i) => {
      const [left, right] = [getNode(layout, ids[i]!), getNode(layout, to)]
      const points: Position[] = [
        { x: left.x + left.width / 2, y: left.y },
        { x: right.x - right.width / 2, y: left.y },
      ]
      if (Math.abs(left.y - right.y) > 1 || points[0]!.x >= points[1]!.x)
        throw new Error(`${ids[i]} and ${to} don't stand side by side`)
      return { from: ids[i]!, to, points, heads: ['none', 'arrow'] as LayoutEdge['heads'], dashed: false }
    }),
  )
  for (const [from, to] of reversed) {
    if (!layout.edges.some(edge => edge.from === from && edge.to === to))
      throw new Error(`no edge from ${from} to ${to} to reverse`)
  }
  const edges = layout.edges.map(edge =>
    reversed.some(([from, to]) => edge.from === from && edge.to === to)
      ? { ...edge, from: edge.to, to: edge.from, points: edge.points.toReversed(), heads: edge.heads }
      : edge,
  )
  return { ...layout, edges: [...edges, ...arrows] }
}
