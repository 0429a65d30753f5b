import type { LaidEdge, Layout, Point } from '../laid.ts'
import type { Drawing, Told } from '../svg.ts'
import type { Placed, PlacedNode } from './place.ts'
import type { Rows } from './read.ts'
import { isActor } from '../../components/symbols/symbols.ts'
import { drawEdge, drawGroup, drawGroupName, drawNode } from '../draw.ts'
import { edgeType, layoutType } from '../layout.ts'
import { drawing, frame } from '../svg.ts'
import { place, types } from './place.ts'
import { checkRows } from './read.ts'
import { waysOf } from './ways.ts'

/** Draws a flowchart whose source says which part stands in which row. `height`: px that it may have. */
export function drawRows(layout: Layout, rows: Rows, told: Told, height: number): Drawing {
  checkRows(rows, layout)
  const placed = place(layout, rows, { width: frame.width, height })
  return drawPlaced(layout, rows, told, { placed, ways: waysOf(layout.edges, placed), height })
}

/** Draws parts where they have been placed, and their lines. `height`: px that it may have. */
export function drawPlaced(
  layout: Layout,
  rows: Rows,
  told: Told,
  { placed, ways, height }: { placed: Placed, ways: Point[][], height: number },
): Drawing {
  const scale = types.name / layoutType
  /** Words on lines are as large as groups' names. */
  const lineScale = scale / edgeType
  const groups = [...placed.groups].sort((a, b) => b.width * b.height - a.width * a.height)
  const isNested = (group: (typeof groups)[number]) =>
    groups.some(
      other =>
        other !== group
        && other.x <= group.x
        && other.y <= group.y
        && other.x + other.width >= group.x + group.width
        && other.y + other.height >= group.y + group.height,
    )
  const numbers = numbersOf(placed)
  const labelled = layout.edges.map((edge, at) =>
    edge.label
      ? { ...edge, points: ways[at]!, label: beside(edge, ways[at]!, lineScale, placed) }
      : { ...edge, points: ways[at]! })
  const parts = [
    ...groups.map(group => drawGroup(group, isNested(group))),
    ...labelled.map(edge => drawEdge(edge, lineScale, groups)),
    ...groups
      .filter(({ label }) => label.lines.length)
      .map(group => drawGroupName({ ...group, y: group.y - 2 }, isNested(group), scale, [])),
    ...rows
      .map(row => row.map(id => placed.nodes.find(node => node.id === id)!))
      .map(
        nodes =>
          `<g font-size="${nodes[0]!.type}">`
          + `${nodes.map(node => drawNode(node, node.type / layoutType, numbers.get(node.id))).join('')}</g>`,
      ),
  ]
  const smallest = Math.min(...placed.nodes.map(({ type }) => type))
  return {
    svg: drawing(layout, { width: placed.width, height: placed.height, type: types.name }, told, parts),
    type: smallest * Math.min(1, height / placed.height),
  }
}

/** The programs inside the groups, numbered as one reads; the same program has the same number everywhere. */
function numbersOf({ nodes, groups }: Placed): Map<string, number> {
  const programs: string[] = []
  return new Map([...nodes].sort((a, b) => a.row - b.row || a.x - b.x).flatMap((node: PlacedNode) => {
    const actor = node.classes.find(isActor)
    if (
      !actor
      || !groups.some(
        ({ x, y, width, height }) => node.x > x && node.x < x + width && node.y > y && node.y < y + height,
      )
    ) {
      return []
    }
    if (!programs.includes(actor))
      programs.push(actor)
    return [[node.id, programs.indexOf(actor) + 1] as const]
  }))
}

/**
 * A line's words stand above it where it lies;
 * where it stands at its right, or left if the drawing ends there, and off the edges of groups.
 */
function beside({ label }: LaidEdge, way: Point[], scale: number, { groups, width }: Placed) {
  const long = way
    .slice(1)
    .map((point, at) => ({ from: way[at]!, to: point }))
    .sort((a, b) => lengthOf(b) - lengthOf(a))[0]!
  const [x, y] = [(long.from.x + long.to.x) / 2, (long.from.y + long.to.y) / 2]
  const isUpright = Math.abs(long.from.x - long.to.x) < 1
  if (!isUpright) {
    // Off the sides of groups that the line enters, where it is long enough for that.
    const half = label!.width * scale / 2 + 4
    const sides = groups.flatMap(group => [group.x, group.x + group.width])
    const [left, right] = [Math.min(long.from.x, long.to.x) + half, Math.max(long.from.x, long.to.x) - half]
    const places = Array.from({ length: Math.max(0, Math.ceil(right - left)) }, (_, at) => left + at).filter(at =>
      sides.every(side => Math.abs(side - at) > half))
    return {
      ...label!,
      x: places.length ? places.reduce((best, at) => (Math.abs(at - x) < Math.abs(best - x) ? at : best)) : x,
      y: y - types.name * 0.75,
    }
  }
  const reach = label!.width * scale / 2 + 9
  const [top, bottom] = [Math.min(long.from.y, long.to.y), Math.max(long.from.y, long.to.y)]
  const edges = groups.flatMap(group => [group.y, group.y + group.height])
  const clear = (at: number) => Math.min(at - top, bottom - at, ...edges.map(edge => Math.abs(edge - at)))
  const places = Array.from({ length: Math.ceil(bottom - top) }, (_, at) => top + at)
  return {
    ...label!,
    x: x + reach * 2 > width ? x - reach : x + reach,
    y: places.reduce((best, at) => (clear(at) > clear(best) ? at : best), y),
  }
}

function lengthOf({ from, to }: { from: Point, to: Point }): number {
  return Math.abs(from.x - to.x) + Math.abs(from.y - to.y)
}
