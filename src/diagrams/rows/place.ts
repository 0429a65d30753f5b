import type { LaidEdge, LaidGroup, LaidNode, Layout } from '../laid.ts'
import type { Box, Rows } from './read.ts'
import { contentWidth, isRunningPod, margin } from '../fit.ts'
import { edgeType, layoutType } from '../layout.ts'
import { boxesOf } from './read.ts'

/** A part in its place; all lengths in px of the slide, `x` and `y` its middle. `type`: size of its words. */
export interface PlacedNode extends LaidNode { row: number, type: number }

export interface Placed {
  nodes: PlacedNode[]
  groups: LaidGroup[]
  /** The lower edge of each row, and where the space below it ends. */
  channels: { top: number, bottom: number }[]
  width: number
  height: number
}

/** Sizes of type that parts may have, and that of groups' names. */
export const types = { most: 21, least: 12, name: 18 } as const
/** Space in px: between parts, between those that a line joins, inside a group, and for a group's name. */
const space = { apart: 10, joined: 26, inGroup: 9, name: 26 } as const
/** Space between two rows: with nothing between them, with lines, with words on these, and at most. */
const between = { rows: 11, lines: 22, words: 30, most: 56 } as const

function keepsWidth(node: LaidNode): boolean {
  return isRunningPod(node) || ['ellipse', 'diamond', 'hexagon'].includes(node.shape)
}

/** What stands in a row of a group, or of the drawing as a whole: parts, and groups with all that they hold. */
type Item = LaidNode | Box
const isBox = (item: Item): item is Box => 'group' in item

/** Rows that lie beside each other because a group reaches over them; any other row lies by itself. */
interface Band { rows: number[], boxes: Box[] }

/**
 * Places a diagram's parts in rows: each row as wide as the group it stands in, so that a part alone in its row is as
 * wide as its box, unless lines have to pass beside it. Type is as large as the widest row allows.
 */
export function place(layout: Layout, rows: Rows, size: { width: number, height: number }): Placed {
  const room = size.width - 2 * margin
  const known = new Map(layout.nodes.map(node => [node.id, node]))
  const rowOf = new Map(rows.flatMap((row, at) => row.map(id => [id, at] as const)))
  const whole: Pick<Box, 'nodes' | 'boxes'> = { nodes: new Set(known.keys()), boxes: boxesOf(layout) }
  const type = rows.map(() => types.most as number)

  const heightOf = (node: LaidNode) => {
    const size = type[rowOf.get(node.id)!]!
    // A diamond holds its words in its middle alone.
    return node.label.lines.length * size * (node.shape === 'diamond' ? 2.4 : 1.2) + size * 0.7
  }
  const widthOf = (node: LaidNode) => {
    const size = type[rowOf.get(node.id)!]!
    return isRunningPod(node)
      ? size * 2.1
      : contentWidth(node, size / layoutType)
        + size * (node.shape === 'diamond' || node.shape === 'ellipse' ? 2.4 : 0.9)
  }
  const edgesBetween = (left: string[], right: string[]) =>
    layout.edges.filter(
      ({ from, to }) => (left.includes(from) && right.includes(to)) || (left.includes(to) && right.includes(from)),
    )
  const labelOf = ({ label }: LaidEdge) => label ? label.width * types.name / edgeType / layoutType : 0
  /** Ids that an item has in a row. */
  const idsIn = (item: Item, row: number) => isBox(item) ? rows[row]!.filter(id => item.nodes.has(id)) : [item.id]
  const gap = (left: Item, right: Item, row: number) => {
    const joining = edgesBetween(idsIn(left, row).slice(-1), idsIn(right, row).slice(0, 1))
    return joining.length
      ? Math.max(space.joined, ...joining.map(edge => labelOf(edge) + 22))
      - (isBox(left) || isBox(right) ? space.inGroup : 0)
      : space.apart
  }
  const itemsIn = ({ nodes, boxes }: Pick<Box, 'nodes' | 'boxes'>, row: number): Item[] => [
    ...new Set(
      rows[row]!.filter(id => nodes.has(id)).map((id): Item => boxes.find(box => box.nodes.has(id)) ?? known.get(id)!),
    ),
  ]
  const bandsOf = (holder: Pick<Box, 'nodes' | 'boxes'>): Band[] => rows.reduce<Band[]>((bands, _, row) => {
    const items = itemsIn(holder, row)
    const boxes = items.filter(isBox)
    const last = bands.at(-1)
    if (items.length && last && boxes.some(box => last.boxes.includes(box)))
      bands[bands.length - 1] = { rows: [...last.rows, row], boxes: [...new Set([...last.boxes, ...boxes])] }
    else if (items.length)
      bands.push({ rows: [row], boxes })
    return bands
  }, [])
  /** The columns of a band: groups, and between them the parts that stand outside. */
  const lanesOf = (holder: Pick<Box, 'nodes' | 'boxes'>, { rows, boxes }: Band) => {
    const lanes: { box?: Box, parts: Map<number, LaidNode[]> }[] = [
      { parts: new Map() },
      ...boxes.flatMap(box => [{ box, parts: new Map() }, { parts: new Map() }]),
    ]
    for (const row of rows) {
      let lane = 0
      for (const item of itemsIn(holder, row)) {
        if (isBox(item))
          lane = 2 * boxes.indexOf(item) + 2
        else
          lanes[lane]!.parts.set(row, [...lanes[lane]!.parts.get(row) ?? [], item])
      }
    }
    return lanes.filter(({ box, parts }) => box || parts.size)
  }
  const rowWidth = (nodes: LaidNode[], row: number) =>
    nodes.reduce((sum, node, at) => sum + widthOf(node) + (at ? gap(nodes[at - 1]!, node, row) : 0), 0)
  const laneWidth = ({ box, parts }: ReturnType<typeof lanesOf>[number]): number =>
    box ? naturalWidth(box) : Math.max(...[...parts].map(([row, nodes]) => rowWidth(nodes, row)))
  const laneGap = (
    left: ReturnType<typeof lanesOf>[number],
    right: ReturnType<typeof lanesOf>[number],
    { rows }: Band,
  ) =>
    Math.max(
      ...rows.map((row) => {
        const [one, other] = [left.box ?? left.parts.get(row)?.at(-1), right.box ?? right.parts.get(row)?.[0]]
        return one && other ? gap(one, other, row) : space.apart
      }),
    )
  const bandWidth = (holder: Pick<Box, 'nodes' | 'boxes'>, band: Band): number => {
    const lanes = lanesOf(holder, band)
    return lanes.reduce((sum, lane, at) => sum + laneWidth(lane) + (at ? laneGap(lanes[at - 1]!, lane, band) : 0), 0)
  }
  function naturalWidth(holder: Pick<Box, 'nodes' | 'boxes'> & { group?: LaidGroup }): number {
    const name = holder.group ? holder.group.label.width * types.name / layoutType + space.inGroup : 0
    return (
      Math.max(name, ...bandsOf(holder).map(band => bandWidth(holder, band))) + (holder.group ? 2 * space.inGroup : 0)
    )
  }

  // From above: each row, and the names and edges of the groups that begin or end there.
  const all: Box[] = []
  const collect = (boxes: Box[]) => boxes.forEach((box) => {
    all.push(box)
    collect(box.boxes)
  })
  collect(whole.boxes)
  const reachOf = ({ nodes }: Box) => [...nodes].map(id => rowOf.get(id)!)
  const firstRow = (box: Box) => Math.min(...reachOf(box))
  const lastRow = (box: Box) => Math.max(...reachOf(box))
  const head = (box: Box): number =>
    (box.group.label.lines.length ? space.name : space.inGroup)
    + Math.max(0, ...box.boxes.filter(inner => firstRow(inner) === firstRow(box)).map(head))
  const foot = (box: Box): number =>
    space.inGroup
    + (isPassedBelow(lastRow(box)) ? 6 : 0)
    + Math.max(0, ...box.boxes.filter(inner => lastRow(inner) === lastRow(box)).map(foot))
  /** Whether a line joins two parts of a row that don't stand beside each other. */
  function isPassedBelow(row: number): boolean {
    return layout.edges.some(
      ({ from, to }) =>
        rowOf.get(from) === row
        && rowOf.get(to) === row
        && Math.abs(rows[row]!.indexOf(from) - rows[row]!.indexOf(to)) > 1,
    )
  }
  const heads = rows.map((_, row) => Math.max(0, ...all.filter(box => firstRow(box) === row).map(head)))
  const feet = rows.map((_, row) =>
    Math.max(isPassedBelow(row) ? 14 : 0, ...all.filter(box => lastRow(box) === row).map(foot)))
  const heightsNow = () => rows.map(row => Math.max(...row.map(id => heightOf(known.get(id)!))))
  const gaps = rows.slice(1).map((_, row) => {
    const passing = layout.edges.filter(
      ({ from, to }) =>
        Math.min(rowOf.get(from)!, rowOf.get(to)!) <= row && Math.max(rowOf.get(from)!, rowOf.get(to)!) > row,
    )
    const labelled = passing.some(({ label }) => label)
    return {
      least: labelled
        ? between.words
        : passing.length
          ? Math.max(between.rows, between.lines - heads[row + 1]! - feet[row]!)
          : between.rows,
      passing: passing.length > 0,
    }
  })
  const heightNow = () =>
    [...heads, ...feet, ...heightsNow(), ...gaps.map(gap => gap.least)].reduce((sum, one) => sum + one, 0) + 2 * margin

  // Rows that are too wide get smaller type, the one first that gains most by it;
  // if all is too high, those with the largest.
  const sizeNow = () => Math.max(0, naturalWidth(whole) - room) + Math.max(0, heightNow() - size.height)
  for (let excess = sizeNow(); excess > 0 && Math.max(...type) > types.least; excess = sizeNow()) {
    const gains = type.map((size, at) => {
      type[at] = Math.max(types.least, size - 0.5)
      const gain = (excess - sizeNow()) * size ** 4
      type[at] = size
      return gain
    })
    const best = Math.max(...gains)
    type.forEach((size, at) => {
      if (best > 0 ? gains[at] === best : size > types.least)
        type[at] = size - 0.5
    })
  }

  const across = new Map<string, { x: number, width: number }>()
  const sides = new Map<LaidGroup, { x: number, width: number }>()
  /** Whether lines of a group's parts pass through one of its rows. */
  const isCrossed = (row: number, { nodes }: Pick<Box, 'nodes'>) => layout.edges.some(({ from, to }) => {
    const [one, other] = [rowOf.get(from) ?? row, rowOf.get(to) ?? row]
    return (nodes.has(from) || nodes.has(to)) && Math.min(one, other) < row && row < Math.max(one, other)
  })
  function placeRow(nodes: LaidNode[], row: number, left: number, width: number, mayStretch: boolean) {
    const spare = width - rowWidth(nodes, row)
    const stretching = mayStretch ? nodes.filter(node => !keepsWidth(node)) : []
    const total = stretching.reduce((sum, node) => sum + widthOf(node), 0)
    const air = mayStretch && !stretching.length ? spare / (nodes.length + 1) : 0
    let x = left
    nodes.forEach((node, at) => {
      x += (at ? gap(nodes[at - 1]!, node, row) : 0) + air
      const own = widthOf(node) + (stretching.includes(node) ? spare * widthOf(node) / total : 0)
      across.set(node.id, { x: x + own / 2, width: own })
      x += own
    })
  }
  function placeAll(holder: Pick<Box, 'nodes' | 'boxes'>, left: number, width: number) {
    const bands = bandsOf(holder).map(band => ({ band, lanes: lanesOf(holder, band) }))
    // What stands outside at the left of several groups forms one column.
    const first = Math.max(
      0,
      ...bands.filter(({ lanes }) => lanes.length > 1 && !lanes[0]!.box).map(({ lanes }) => laneWidth(lanes[0]!)),
    )
    for (const { band, lanes } of bands) {
      if (!band.boxes.length) {
        const [row] = band.rows as [number]
        placeRow(lanes[0]!.parts.get(row)!, row, left, width, !isCrossed(row, holder))
        continue
      }
      const widths = lanes.map((lane, at) => at === 0 && !lane.box ? first : laneWidth(lane))
      const gaps = lanes.map((lane, at) => at ? laneGap(lanes[at - 1]!, lane, band) : 0)
      const spare = width - [...widths, ...gaps].reduce((sum, one) => sum + one, 0)
      let x = left
      lanes.forEach(({ box, parts }, at) => {
        x += gaps[at]!
        const own = widths[at]! + (box ? spare / band.boxes.length : 0)
        if (box) {
          sides.set(box.group, { x, width: own })
          placeAll(box, x + space.inGroup, own - 2 * space.inGroup)
        }
        parts.forEach((nodes, row) => placeRow(nodes, row, x, own, true))
        x += own
      })
    }
  }
  placeAll(whole, margin, room)

  const heights = heightsNow()
  const growing = gaps.filter(({ passing }) => passing).length
  const more = growing ? Math.max(0, Math.min((size.height - heightNow()) / growing, between.most - between.lines)) : 0
  const tops: number[] = []
  let y: number = margin
  rows.forEach((_, row) => {
    y += heads[row]!
    tops.push(y)
    y += heights[row]! + feet[row]! + (gaps[row] ? gaps[row].least + (gaps[row].passing ? more : 0) : 0)
  })

  return {
    nodes: layout.nodes.map((node) => {
      const row = rowOf.get(node.id)!
      return {
        ...node,
        ...across.get(node.id)!,
        row,
        type: type[row]!,
        y: tops[row]! + heights[row]! / 2,
        height: isRunningPod(node) ? Math.min(heights[row]! + 4, type[row]! * 2.1) : heights[row]!,
      }
    }),
    groups: all.map((box) => {
      const top = tops[firstRow(box)]! - head(box)
      return {
        ...box.group,
        ...sides.get(box.group)!,
        y: top,
        height: tops[lastRow(box)]! + heights[lastRow(box)]! + foot(box) - top,
      }
    }),
    channels: rows.map((_, row) => ({ top: tops[row]! + heights[row]!, bottom: tops[row + 1] ?? y })),
    width: size.width,
    height: y + margin,
  }
}
