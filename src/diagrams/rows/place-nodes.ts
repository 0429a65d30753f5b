import type { DiagramLayout, LayoutEdge, LayoutGroup, LayoutNode } from '../layout-types.ts'
import type { GroupTree, Rows } from './parse.ts'
import { EDGE_FONT_SCALE, LAYOUT_FONT_SIZE } from '../layout.ts'
import { findSymbol, getContentWidth, isRunningPod, margin } from '../scale.ts'
import { buildGroupTrees } from './parse.ts'

/** A placed node, in slide px. `x` and `y` are its centre, `type` its font size. */
export interface PlacedNode extends LayoutNode {
  row: number
  type: number
}

export interface RowLayout {
  nodes: PlacedNode[]
  groups: LayoutGroup[]
  /** The vertical gap below each row. */
  channels: { top: number; bottom: number }[]
  width: number
  height: number
}

/** Font size range for nodes, and the font size of group labels. */
export const FONT_SIZES = { most: 21, least: 12, name: 18 } as const
/** Spacing in px: between nodes, between connected nodes, inside a group, and for a group's label. */
const space = { apart: 10, joined: 26, inGroup: 9, name: 26 } as const
/** Gap between rows: empty, with edges, with labelled edges, and the maximum. */
const between = { rows: 11, lines: 22, words: 30, most: 56 } as const

const sum = (numbers: number[]): number => numbers.reduce((total, number) => total + number, 0)

function keepsWidth(node: LayoutNode): boolean {
  return (
    isRunningPod(node) || node.classes.includes('compact') || ['ellipse', 'diamond', 'hexagon'].includes(node.shape)
  )
}

/** An entry in a row: a node, or a group with its contents. */
type Item = LayoutNode | GroupTree
const isBox = (item: Item): item is GroupTree => 'group' in item

/** Consecutive rows spanned by a group, or a single row. */
interface Band {
  rows: number[]
  boxes: GroupTree[]
}

/**
 * Places nodes in rows. Each row fills its group's width unless edges must pass beside it. Fonts are as large as the
 * widest row allows.
 */
export function placeInRows(layout: DiagramLayout, rows: Rows, size: { width: number; height: number }): RowLayout {
  const room = size.width - 2 * margin
  const known = new Map(layout.nodes.map(node => [node.id, node]))
  const rowById = new Map(rows.flatMap((row, at) => row.map(id => [id, at] as const)))
  const root: Pick<GroupTree, 'nodes' | 'boxes'> = { nodes: new Set(known.keys()), boxes: buildGroupTrees(layout) }
  const type = rows.map(() => FONT_SIZES.most as number)

  const getNodeHeight = (node: LayoutNode) => {
    const size = type[rowById.get(node.id)!]!
    // A diamond only has room for text at its centre.
    return node.label.lines.length * size * (node.shape === 'diamond' ? 2.4 : 1.2) + size * 0.7
  }
  const getNodeWidth = (node: LayoutNode) => {
    const size = type[rowById.get(node.id)!]!
    return isRunningPod(node)
      ? size * 2.1
      : getContentWidth(node, size / LAYOUT_FONT_SIZE) +
          size * (node.shape === 'diamond' || node.shape === 'ellipse' ? 2.4 : 0.9)
  }
  const findEdgesBetween = (left: string[], right: string[]) =>
    layout.edges.filter(
      ({ from, to }) => (left.includes(from) && right.includes(to)) || (left.includes(to) && right.includes(from)),
    )
  const getLabelWidth = ({ label }: LayoutEdge) =>
    label ? (label.width * FONT_SIZES.name) / EDGE_FONT_SCALE / LAYOUT_FONT_SIZE : 0
  /** IDs of an item's nodes in one row. */
  const listIds = (item: Item, row: number) => (isBox(item) ? rows[row]!.filter(id => item.nodes.has(id)) : [item.id])
  const getGap = (left: Item, right: Item, row: number) => {
    const joining = findEdgesBetween(listIds(left, row).slice(-1), listIds(right, row).slice(0, 1))
    return joining.length
      ? Math.max(space.joined, ...joining.map(edge => getLabelWidth(edge) + 22)) -
          (isBox(left) || isBox(right) ? space.inGroup : 0)
      : space.apart
  }
  const listItems = ({ nodes, boxes }: Pick<GroupTree, 'nodes' | 'boxes'>, row: number): Item[] => [
    ...new Set(
      rows[row]!.filter(id => nodes.has(id)).map((id): Item => boxes.find(box => box.nodes.has(id)) ?? known.get(id)!),
    ),
  ]
  const listBands = (container: Pick<GroupTree, 'nodes' | 'boxes'>): Band[] =>
    rows.reduce<Band[]>((bands, _, row) => {
      const items = listItems(container, row)
      const boxes = items.filter(isBox)
      const last = bands.at(-1)
      if (items.length && last && boxes.some(box => last.boxes.includes(box)))
        bands[bands.length - 1] = { rows: [...last.rows, row], boxes: [...new Set([...last.boxes, ...boxes])] }
      else if (items.length) bands.push({ rows: [row], boxes })
      return bands
    }, [])
  /** The columns of a band: its groups and the ungrouped nodes between them. */
  const listLanes = (container: Pick<GroupTree, 'nodes' | 'boxes'>, { rows, boxes }: Band) => {
    const lanes: { box?: GroupTree; parts: Map<number, LayoutNode[]> }[] = [
      { parts: new Map() },
      ...boxes.flatMap(box => [{ box, parts: new Map() }, { parts: new Map() }]),
    ]
    for (const row of rows) {
      let lane = 0
      for (const item of listItems(container, row)) {
        if (isBox(item)) lane = 2 * boxes.indexOf(item) + 2
        else lanes[lane]!.parts.set(row, [...(lanes[lane]!.parts.get(row) ?? []), item])
      }
    }
    return lanes.filter(({ box, parts }) => box || parts.size)
  }
  const getRowWidth = (nodes: LayoutNode[], row: number) =>
    nodes.reduce((sum, node, at) => sum + getNodeWidth(node) + (at ? getGap(nodes[at - 1]!, node, row) : 0), 0)
  const getLaneWidth = ({ box, parts }: ReturnType<typeof listLanes>[number]): number =>
    box ? getNaturalWidth(box) : Math.max(...[...parts].map(([row, nodes]) => getRowWidth(nodes, row)))
  const getLaneGap = (
    left: ReturnType<typeof listLanes>[number],
    right: ReturnType<typeof listLanes>[number],
    { rows }: Band,
  ) =>
    Math.max(
      ...rows.map(row => {
        const [one, other] = [left.box ?? left.parts.get(row)?.at(-1), right.box ?? right.parts.get(row)?.[0]]
        return one && other ? getGap(one, other, row) : space.apart
      }),
    )
  const getBandWidth = (container: Pick<GroupTree, 'nodes' | 'boxes'>, band: Band): number => {
    const lanes = listLanes(container, band)
    return lanes.reduce(
      (sum, lane, at) => sum + getLaneWidth(lane) + (at ? getLaneGap(lanes[at - 1]!, lane, band) : 0),
      0,
    )
  }
  function getNaturalWidth(container: Pick<GroupTree, 'nodes' | 'boxes'> & { group?: LayoutGroup }): number {
    const name = container.group
      ? (container.group.label.width * FONT_SIZES.name) / LAYOUT_FONT_SIZE + space.inGroup
      : 0
    return (
      Math.max(name, ...listBands(container).map(band => getBandWidth(container, band))) +
      (container.group ? 2 * space.inGroup : 0)
    )
  }

  // Vertical layout: each row, plus the labels and borders of groups that start or end there.
  const all: GroupTree[] = []
  const collect = (boxes: GroupTree[]) =>
    boxes.forEach(box => {
      all.push(box)
      collect(box.boxes)
    })
  collect(root.boxes)
  const listRows = ({ nodes }: GroupTree) => [...nodes].map(id => rowById.get(id)!)
  const getFirstRow = (box: GroupTree) => Math.min(...listRows(box))
  const getLastRow = (box: GroupTree) => Math.max(...listRows(box))
  // For the edges that end on a group.
  for (const box of all) rowById.set(box.group.id, getFirstRow(box))
  const getTopPadding = (box: GroupTree): number =>
    (box.group.label.lines.length ? space.name : space.inGroup) +
    Math.max(0, ...box.boxes.filter(inner => getFirstRow(inner) === getFirstRow(box)).map(getTopPadding))
  const getBottomPadding = (box: GroupTree): number =>
    space.inGroup +
    (isPassedBelow(getLastRow(box)) ? 6 : 0) +
    Math.max(0, ...box.boxes.filter(inner => getLastRow(inner) === getLastRow(box)).map(getBottomPadding))
  /** Whether an edge connects two non-adjacent nodes of the row. */
  function isPassedBelow(row: number): boolean {
    return layout.edges.some(
      ({ from, to }) =>
        rowById.get(from) === row &&
        rowById.get(to) === row &&
        Math.abs(rows[row]!.indexOf(from) - rows[row]!.indexOf(to)) > 1,
    )
  }
  const topPaddings = rows.map((_, row) =>
    Math.max(0, ...all.filter(box => getFirstRow(box) === row).map(getTopPadding)),
  )
  const bottomPaddings = rows.map((_, row) =>
    Math.max(isPassedBelow(row) ? 14 : 0, ...all.filter(box => getLastRow(box) === row).map(getBottomPadding)),
  )
  const getRowHeights = () => rows.map(row => Math.max(...row.map(id => getNodeHeight(known.get(id)!))))
  const gaps = rows.slice(1).map((_, row) => {
    const passing = layout.edges.filter(
      ({ from, to }) =>
        Math.min(rowById.get(from)!, rowById.get(to)!) <= row && Math.max(rowById.get(from)!, rowById.get(to)!) > row,
    )
    const labelled = passing.some(({ label }) => label)
    // An edge that ends on a group has only the gap to show in.
    const endsOnGroup = passing.some(({ from, to }) => !known.has(from) || !known.has(to))
    return {
      least:
        labelled || endsOnGroup
          ? between.words
          : passing.length
            ? Math.max(between.rows, between.lines - topPaddings[row + 1]! - bottomPaddings[row]!)
            : between.rows,
      passing: passing.length > 0,
    }
  })
  const getTotalHeight = () =>
    [...topPaddings, ...bottomPaddings, ...getRowHeights(), ...gaps.map(getGap => getGap.least)].reduce(
      (sum, one) => sum + one,
      0,
    ) +
    2 * margin

  // Shrink fonts until the diagram fits, starting with the row that gains most. If it is too tall, shrink the largest
  // fonts.
  const getOverflow = () => Math.max(0, getNaturalWidth(root) - room) + Math.max(0, getTotalHeight() - size.height)
  for (let excess = getOverflow(); excess > 0 && Math.max(...type) > FONT_SIZES.least; excess = getOverflow()) {
    const gains = type.map((size, at) => {
      type[at] = Math.max(FONT_SIZES.least, size - 0.5)
      const gain = (excess - getOverflow()) * size ** 4
      type[at] = size
      return gain
    })
    const best = Math.max(...gains)
    type.forEach((size, at) => {
      if (best > 0 ? gains[at] === best : size > FONT_SIZES.least) type[at] = size - 0.5
    })
  }

  const across = new Map<string, { x: number; width: number }>()
  const sides = new Map<LayoutGroup, { x: number; width: number }>()
  /** Whether edges of a group's nodes pass through one of its rows. */
  const isCrossed = (row: number, { nodes }: Pick<GroupTree, 'nodes'>) =>
    layout.edges.some(({ from, to }) => {
      const [one, other] = [rowById.get(from) ?? row, rowById.get(to) ?? row]
      return (nodes.has(from) || nodes.has(to)) && Math.min(one, other) < row && row < Math.max(one, other)
    })
  function placeRow(nodes: LayoutNode[], row: number, left: number, width: number, mayStretch: boolean) {
    const spare = width - getRowWidth(nodes, row)
    const stretching = mayStretch ? nodes.filter(node => !keepsWidth(node)) : []
    const total = stretching.reduce((sum, node) => sum + getNodeWidth(node), 0)
    const spacing = mayStretch && !stretching.length ? spare / (nodes.length + 1) : 0
    let x = left
    nodes.forEach((node, at) => {
      x += (at ? getGap(nodes[at - 1]!, node, row) : 0) + spacing
      const itemWidth = getNodeWidth(node) + (stretching.includes(node) ? (spare * getNodeWidth(node)) / total : 0)
      across.set(node.id, { x: x + itemWidth / 2, width: itemWidth })
      x += itemWidth
    })
  }
  const hasSymbols = layout.nodes.some(({ classes }) => findSymbol(classes))
  function placeAll(container: Pick<GroupTree, 'nodes' | 'boxes'>, left: number, width: number) {
    const bands = listBands(container).map(band => ({ band, lanes: listLanes(container, band) }))
    // Ungrouped nodes left of several groups share one column.
    const first = Math.max(
      0,
      ...bands.filter(({ lanes }) => lanes.length > 1 && !lanes[0]!.box).map(({ lanes }) => getLaneWidth(lanes[0]!)),
    )
    for (const { band, lanes } of bands) {
      if (!band.boxes.length) {
        const [row] = band.rows as [number]
        placeRow(lanes[0]!.parts.get(row)!, row, left, width, !isCrossed(row, container))
        continue
      }
      const widths = lanes.map((lane, at) => (at === 0 && !lane.box ? first : getLaneWidth(lane)))
      const gaps = lanes.map((lane, at) => (at ? getLaneGap(lanes[at - 1]!, lane, band) : 0))
      const spare = width - [...widths, ...gaps].reduce((sum, one) => sum + one, 0)
      // Groups side by side give each of their nodes the same width, if everything still fits.
      const counts = lanes.map(({ box }) => (box ? Math.max(...band.rows.map(row => listIds(box, row).length)) : 0))
      const frames = counts.map((count, at) => (count ? (count - 1) * space.apart + 2 * space.inGroup : widths[at]!))
      const nodeWidth = (width - sum([...frames, ...gaps])) / sum(counts)
      const even = counts.map((count, at) => frames[at]! + count * nodeWidth)
      const isEven = !hasSymbols && even.every((laneWidth, at) => laneWidth >= widths[at]!)
      let x = left
      lanes.forEach(({ box, parts }, at) => {
        x += gaps[at]!
        const itemWidth = isEven ? even[at]! : widths[at]! + (box ? spare / band.boxes.length : 0)
        if (box) {
          sides.set(box.group, { x, width: itemWidth })
          placeAll(box, x + space.inGroup, itemWidth - 2 * space.inGroup)
        }
        parts.forEach((nodes, row) => placeRow(nodes, row, x, itemWidth, true))
        x += itemWidth
      })
    }
  }
  placeAll(root, margin, room)

  const heights = getRowHeights()
  const growing = gaps.filter(({ passing }) => passing).length
  const more = growing
    ? Math.max(0, Math.min((size.height - getTotalHeight()) / growing, between.most - between.lines))
    : 0
  const tops: number[] = []
  let y: number = margin
  rows.forEach((_, row) => {
    y += topPaddings[row]!
    tops.push(y)
    y += heights[row]! + bottomPaddings[row]! + (gaps[row] ? gaps[row].least + (gaps[row].passing ? more : 0) : 0)
  })

  return {
    nodes: layout.nodes.map(node => {
      const row = rowById.get(node.id)!
      return {
        ...node,
        ...across.get(node.id)!,
        row,
        type: type[row]!,
        y: tops[row]! + heights[row]! / 2,
        height: isRunningPod(node) ? Math.min(heights[row]! + 4, type[row]! * 2.1) : heights[row]!,
      }
    }),
    groups: all.map(box => {
      const top = tops[getFirstRow(box)]! - getTopPadding(box)
      return {
        ...box.group,
        ...sides.get(box.group)!,
        y: top,
        height: tops[getLastRow(box)]! + heights[getLastRow(box)]! + getBottomPadding(box) - top,
      }
    }),
    channels: rows.map((_, row) => ({ top: tops[row]! + heights[row]!, bottom: tops[row + 1] ?? y })),
    width: size.width,
    height: y + margin,
  }
}
