import type { Position } from '#base/geometry'
import type { DiagramLayout, LayoutEdge, LayoutNode } from '../layout-types.ts'
import type { DiagramMetadata, RenderedDiagram } from '../svg-utils.ts'
import type { Rows } from './parse.ts'
import type { PlacedNode, RowLayout } from './place-nodes.ts'
import { isActor } from '../../symbols.ts'
import { drawEdge, drawGroup, drawGroupLabel, drawNode } from '../draw-layout.ts'
import { EDGE_FONT_SCALE, LAYOUT_FONT_SIZE } from '../layout.ts'
import { createSvgDocument, DIAGRAM_BOX } from '../svg-utils.ts'
import { FONT_WEIGHTS, measureLabel } from '../text-metrics.ts'
import { DETOUR_DEPTH, placeLaneLabel } from './detour-lanes.ts'
import { routeEdges } from './edge-routing.ts'
import { MAP_METRICS } from './metrics.ts'
import { validateRows } from './parse.ts'
import { FONT_SIZES, placeInRows } from './place-nodes.ts'

/** On a map, only the job has the row's font size. Names and remarks are smaller. */
function measureMapLabel({ classes, label }: LayoutNode): number {
  const nameSize = (LAYOUT_FONT_SIZE * FONT_SIZES.name) / MAP_METRICS.maxFontSize
  const widths = label.lines.map((line, index) =>
    index === 0 && !classes.includes('remark')
      ? measureLabel(line, LAYOUT_FONT_SIZE, FONT_WEIGHTS.bold)
      : measureLabel(line, nameSize, FONT_WEIGHTS.words),
  )

  // Other boxes get their padding by stretching.
  return Math.max(0, ...widths) + (classes.includes('compact') ? LAYOUT_FONT_SIZE / 2 : 0)
}

/** On a map, the people outside the cluster have no box. */
function markMapNode(node: LayoutNode): LayoutNode {
  const { classes } = node
  if (!classes.includes('job-and-name')) return node

  const isPerson = classes.includes('kubectl') || classes.includes('user')
  const label = { ...node.label, width: measureMapLabel(node) }
  return { ...node, label, isOnMap: true, classes: isPerson ? [...classes, 'plain'] : classes }
}

/** Draws a flowchart whose source assigns nodes to rows. `height` is the maximum in px. */
export function drawRows(
  original: DiagramLayout,
  rows: Rows,
  metadata: DiagramMetadata,
  height: number,
): RenderedDiagram {
  const layout = { ...original, nodes: original.nodes.map(markMapNode) }
  validateRows(rows, layout)
  const placed = placeInRows(layout, rows, { width: DIAGRAM_BOX.width, height })
  return drawRowLayout(layout, rows, metadata, { placed, ways: routeEdges(layout.edges, placed), height })
}

/** Draws placed nodes and their edges. `height` is the maximum in px. */
export function drawRowLayout(
  layout: DiagramLayout,
  rows: Rows,
  metadata: DiagramMetadata,
  { placed, ways, height }: { placed: RowLayout; ways: Position[][]; height: number },
): RenderedDiagram {
  const scale = FONT_SIZES.name / LAYOUT_FONT_SIZE
  /** Edge labels use the same font size as group labels. */
  const lineScale = scale / EDGE_FONT_SCALE
  const groups = [...placed.groups].sort((a, b) => b.width * b.height - a.width * a.height)
  const isNested = (group: (typeof groups)[number]) =>
    groups.some(
      other =>
        other !== group &&
        other.x <= group.x &&
        other.y <= group.y &&
        other.x + other.width >= group.x + group.width &&
        other.y + other.height >= group.y + group.height,
    )
  const numbers = numberComponents(placed)
  const labelled = layout.edges.map((edge, index) => {
    const points = ways[index]!
    if (!edge.label) return { ...edge, points }

    const isInLane = placed.laneOffsets.has(edge)
    const label = isInLane ? placeLaneLabel(edge.label, points, ways) : placeEdgeLabel(edge, points, lineScale, placed)
    return { ...edge, points, label }
  })
  const isMap = layout.nodes.some(node => node.isOnMap)
  const parts = [
    ...groups.map(group => drawGroup(group, isNested(group))),
    ...labelled.map(edge => drawEdge(edge, lineScale, groups, isMap)),
    ...groups
      .filter(({ label }) => label.lines.length)
      .map(group => drawGroupLabel({ ...group, y: group.y - 2 }, isNested(group), scale, [])),
    ...rows
      .map(row => row.map(id => placed.nodes.find(node => node.id === id)!))
      .map(
        nodes =>
          `<g font-size="${nodes[0]!.type}">` +
          `${nodes.map(node => drawNode(node, node.type / LAYOUT_FONT_SIZE, numbers.get(node.id))).join('')}</g>`,
      ),
  ]
  const smallest = Math.min(...placed.nodes.map(({ type }) => type))
  return {
    svg: createSvgDocument(
      layout,
      { width: placed.width, height: placed.height, type: FONT_SIZES.name },
      metadata,
      parts,
    ),
    minFontSize: smallest * Math.min(1, height / placed.height),
  }
}

/** Numbers the components inside groups in reading order. Instances of one component share a number. */
function numberComponents({ nodes, groups }: RowLayout): Map<string, number> {
  const components: string[] = []
  return new Map(
    [...nodes]
      .sort((a, b) => a.row - b.row || a.x - b.x)
      .flatMap((node: PlacedNode) => {
        const actor = node.classes.find(isActor)
        if (
          !actor ||
          !groups.some(
            ({ x, y, width, height }) => node.x > x && node.x < x + width && node.y > y && node.y < y + height,
          )
        ) {
          return []
        }
        if (!components.includes(actor)) components.push(actor)
        return [[node.id, components.indexOf(actor) + 1] as const]
      }),
  )
}

/**
 * Places a label above a horizontal edge, or right of a vertical one (left at the diagram's border), clear of group
 * borders and below any lanes.
 */
function placeEdgeLabel(
  { label }: LayoutEdge,
  points: Position[],
  scale: number,
  { groups, channels, width }: RowLayout,
) {
  const longest = points
    .slice(1)
    .map((point, at) => ({ from: points[at]!, to: point }))
    .sort((a, b) => getSegmentLength(b) - getSegmentLength(a))[0]!
  const [x, y] = [(longest.from.x + longest.to.x) / 2, (longest.from.y + longest.to.y) / 2]
  const isVertical = Math.abs(longest.from.x - longest.to.x) < 1
  if (!isVertical) {
    // Avoid the borders of groups that the edge enters, if it is long enough.
    const half = (label!.width * scale) / 2 + 4
    const sides = groups.flatMap(group => [group.x, group.x + group.width])
    const [left, right] = [Math.min(longest.from.x, longest.to.x) + half, Math.max(longest.from.x, longest.to.x) - half]
    const places = Array.from({ length: Math.max(0, Math.ceil(right - left)) }, (_, at) => left + at).filter(at =>
      sides.every(side => Math.abs(side - at) > half),
    )
    return {
      ...label!,
      x: places.length ? places.reduce((best, at) => (Math.abs(at - x) < Math.abs(best - x) ? at : best)) : x,
      y: y - FONT_SIZES.name * 0.75,
    }
  }
  const reach = (label!.width * scale) / 2 + 9
  const bottom = Math.max(longest.from.y, longest.to.y)
  const laneEnds = channels.flatMap(channel => (channel.lanes > 0 ? channel.top + DETOUR_DEPTH + channel.lanes : []))
  const top = Math.max(Math.min(longest.from.y, longest.to.y), ...laneEnds.filter(end => end < bottom))
  const edges = groups.flatMap(group => [group.y, group.y + group.height])
  const getClearance = (at: number) => Math.min(at - top, bottom - at, ...edges.map(edge => Math.abs(edge - at)))
  const places = Array.from({ length: Math.ceil(bottom - top) }, (_, at) => top + at)
  return {
    ...label!,
    x: x + reach * 2 > width ? x - reach : x + reach,
    y: places.reduce((best, at) => (getClearance(at) > getClearance(best) ? at : best), y),
  }
}

function getSegmentLength({ from, to }: { from: Position; to: Position }): number {
  return Math.abs(from.x - to.x) + Math.abs(from.y - to.y)
}
