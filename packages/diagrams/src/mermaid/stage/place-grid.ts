import type { Position } from '#base/geometry'
import type { Box, Graph, GraphEdge, GraphNode, PlacedEdge, PlacedNode, Placement, Size } from '../flowchart/types.ts'
import { sum } from '#compiler/sum'
import { attachEnds, crosses, GROUP_PADDING, placeGroupName, placeLabel } from './geometry.ts'
import { getSymbolWidth, isPlain, measureBox, measureNodeText, measureSmallText } from './measure.ts'

/** A row or column. Its size is `fixed` px plus `units` times that of a cell. */
interface Track {
  fixed: number
  units: number
  /** The gap after it. */
  gap: number
  /** Whether spare room widens that gap. */
  isElastic: boolean
}

/** In px: between cells, between cells that arrows run beside, along an arrow, and around a group's cells. */
const GAP = { tight: 8, loose: 24, arrow: 48, group: 10 }
const MAX_WIDTH_BETWEEN_ARROWS = 260

const getFixedSize = (tracks: Track[]): number => sum(tracks.map(({ fixed, gap }) => fixed + gap))
const countUnits = (tracks: Track[]): number => sum(tracks.map(({ units }) => units))

/** Sizes the rows and columns of a grid, or of a group in it, so that they suit every graph of the series. */
function measureTracks(series: Graph[], parent: string | undefined, fontSize: number): Record<'x' | 'y', Track[]> {
  const cells = series.flatMap(({ nodes }) => nodes.filter(node => node.parent === parent))
  const arrows = series.flatMap(({ nodes, edges }) =>
    edges.flatMap(edge => {
      const [from, to] = [edge.from, edge.to].map(id => {
        const node = nodes.find(node => node.id === id)!
        return node.parent === parent ? node : nodes.find(group => group.id === node.parent && !parent)
      })
      return from && to && from !== to ? [{ ends: [from.cell!, to.cell!], text: measureSmallText(edge, fontSize) }] : []
    }),
  )
  const sideways = arrows.filter(({ ends: [from, to] }) => from!.row === to!.row)
  const measurePlain = (node: GraphNode, width: number): Size =>
    measureBox(node, measureNodeText(node, series[0]!.hasSubtitles, fontSize, width), fontSize, 0)

  function measureAxis(axis: 'x' | 'y'): Track[] {
    const isX = axis === 'x'
    const count = Math.max(...cells.map(({ cell }) => (isX ? cell!.columns : cell!.rows)))
    const members = Array.from({ length: count }, (_, i) =>
      cells.filter(({ cell }) => (isX ? cell!.column <= i && i < cell!.column + cell!.span : cell!.row === i)),
    )
    const isUsed = (nodes: GraphNode[]): boolean => nodes.length > 0
    const isLabels = (nodes: GraphNode[] = []): boolean =>
      isUsed(nodes) && nodes.every(node => isPlain(node) && (!isX || node.cell!.span === 1))
    const along = isX ? sideways : arrows.filter(arrow => !sideways.includes(arrow))
    const length = Math.max(GAP.arrow, ...along.map(({ text }) => (isX ? text.width : text.height) + 36))
    return members.map((nodes, i): Track => {
      // Mermaid needs empty tracks to make room for arrows. Here, the gaps do that.
      const isShrunk = (isX ? sideways : arrows).length > 0 && !isUsed(nodes)
      if (isShrunk && members.slice(0, i).some(isUsed) && members.slice(i).some(isUsed))
        return { fixed: GAP.tight, units: 0, gap: GAP.tight, isElastic: true }
      const isCrossed = along.some(({ ends }) => {
        const [first, last] = ends.toSorted((a, b) => a.row - b.row || a.column - b.column)
        return isX ? first!.column + first!.span - 1 <= i && i < last!.column : first!.row <= i && i < last!.row
      })
      const isByLabel = isLabels(nodes) || isLabels(members[i + 1])
      const isLoose = isByLabel ? isX : sideways.length > 0
      const gap = i === count - 1 ? 0 : isCrossed ? length : isLoose ? GAP.loose : GAP.tight
      const isElastic = gap > 0 && !isByLabel && (isCrossed || (!isX && isLoose))
      if (isLabels(nodes)) {
        const sizes = nodes.map(node => measurePlain(node, isX ? 160 : (868 * node.cell!.span) / node.cell!.columns))
        const bracket = nodes.some(({ cell }) => cell!.span > 1) ? 14 : 0
        return {
          fixed: Math.max(...sizes.map(size => (isX ? size.width : size.height + bracket))),
          units: 0,
          gap,
          isElastic,
        }
      }
      const groups = nodes.filter(node => node.isGroup && !isX)
      const inner = groups.map(group => ({ group, rows: measureTracks(series, group.id, fontSize).y }))
      return {
        fixed: Math.max(
          0,
          ...inner.map(({ group, rows }) => getFixedSize(rows) + getTopPadding(group, fontSize) + GAP.group),
        ),
        units: Math.max(1, ...inner.map(({ rows }) => countUnits(rows))),
        gap,
        isElastic,
      }
    })
  }
  return { x: measureAxis('x'), y: measureAxis('y') }
}

function getTopPadding(group: GraphNode, fontSize: number): number {
  return GAP.group + (group.lines.length > 0 ? measureSmallText(group, fontSize, Infinity).height + 4 : 0)
}

/** Returns where each track starts and ends. Spare room goes to the cells, up to `maxUnit`, and then to the gaps. */
function spreadTracks(tracks: Track[], start: number, room: number, maxUnit: number, maxExtra: number): number[][] {
  const free = room - getFixedSize(tracks)
  const unit = Math.min(maxUnit, free / (countUnits(tracks) || 1))
  const extra = Math.min(maxExtra, (free - unit * countUnits(tracks)) / tracks.filter(t => t.isElastic).length)
  let next = start
  return tracks.map(({ fixed, units, gap, isElastic }) => {
    const span = [next, next + fixed + units * unit]
    next = span[1]! + gap + (isElastic ? Math.max(0, extra) : 0)
    return span
  })
}

/** The middle of the range that two boxes share on an axis, if an arrow fits into it. */
function findSharedCentre(a: Box, b: Box, axis: 'x' | 'y'): number | undefined {
  const size = axis === 'x' ? 'width' : 'height'
  const low = Math.max(a[axis] - a[size] / 2, b[axis] - b[size] / 2)
  const high = Math.min(a[axis] + a[size] / 2, b[axis] + b[size] / 2)
  return high - low >= 16 ? (low + high) / 2 : undefined
}

/** Draws each arrow straight. Arrows that meet a cell from one direction get their own points on its side. */
function routeEdges(edges: GraphEdge[], nodes: PlacedNode[]): PlacedEdge[] {
  const routes = edges.map(edge => {
    const ends = [edge.from, edge.to].map(id => nodes.find(node => node.id === id)!) as [PlacedNode, PlacedNode]
    const [a, b] = ends
    const isWider = Math.abs(a.x - b.x) - (a.width + b.width) / 2 > Math.abs(a.y - b.y) - (a.height + b.height) / 2
    const isSideways = findSharedCentre(a, b, 'y') !== undefined || (!findSharedCentre(a, b, 'x') && isWider)
    const [along, across] = isSideways ? (['x', 'y'] as const) : (['y', 'x'] as const)
    const centre = findSharedCentre(a, b, across)
    const ports = ends.map((node, i) => {
      const other = ends[1 - i]!
      const side = Math.sign(other[along] - node[along])
      const slant = centre === undefined ? Math.sign(other[across] - node[across]) : 0
      return { node, side, slant, order: other[across], key: [node.id, along, side, centre ?? `to ${slant}`].join() }
    })
    return { edge, along, across, centre, ports }
  })
  const allPorts = routes.flatMap(({ ports }) => ports).sort((a, b) => a.order - b.order)
  return routes.map(({ edge, along, across, centre, ports }) => {
    const points = ports.map(port => {
      const { node, side, slant, key } = port
      const size = { x: node.width, y: node.height }
      const peers = allPorts.filter(other => other.key === key)
      const shift = (peers.indexOf(port) - (peers.length - 1) / 2) * (slant ? Math.min(22, size[across] / 4) : 26)
      const position = (centre ?? node[across] + slant * size[across] * 0.28) + shift
      return { [along]: node[along] + (side * size[along]) / 2, [across]: position } as unknown as Position
    })
    return { ...edge, points: attachEnds(points, ports[0]!.node, ports[1]!.node) }
  })
}

/** Shrinks a `plain` cell to its text. Beside exactly one box, it moves up to that box, unless an arrow joins them. */
function fitPlainCell(node: PlacedNode, graph: Graph, size: Size): PlacedNode {
  const { column, row, span } = node.cell!
  const siblings = graph.nodes.filter(({ parent }) => parent === node.parent)
  const hasBoxAt = (dx: number, dy: number): boolean =>
    siblings.some(other => {
      const cell = other.cell!
      const isBeside = cell.column < column + dx + span && column + dx < cell.column + cell.span
      return !isPlain(other) && cell.row === row + dy && isBeside
    })
  const [dx, dy] = [+hasBoxAt(1, 0) - +hasBoxAt(-1, 0), +hasBoxAt(0, 1) - +hasBoxAt(0, -1)]
  if (span > 1 && (hasBoxAt(0, 1) || hasBoxAt(0, -1))) {
    // Between two rows, a bracket faces the way that the grid's first row suggests.
    const side =
      dy || (siblings.some(other => other.cell!.row === 0 && isPlain(other) && other.cell!.span > 1) ? 1 : -1)
    const height = size.height + 14
    return { ...node, height, y: node.y + (side * (node.height - height)) / 2, bracket: side > 0 ? 'bottom' : 'top' }
  }
  const moves = !(dx && dy) && !graph.edges.some(({ from, to }) => from === node.id || to === node.id)
  return {
    ...node,
    ...size,
    x: node.x + (moves ? (dx * (node.width - size.width)) / 2 : 0),
    y: node.y + (moves ? (dy * (node.height - size.height)) / 2 : 0),
  }
}

/** Returns undefined if a text doesn't fit its cell. */
function placeCells(
  series: Graph[],
  graph: Graph,
  fontSize: number,
  room: Size,
): (Size & Pick<Placement, 'nodes'>) | undefined {
  const nodes: PlacedNode[] = []
  let fits = true
  function placeLevel(parent: string | undefined, left: number, top: number, { width, height }: Size): Size {
    const tracks = measureTracks(series, parent, fontSize)
    const hasArrows = tracks.x.some(({ isElastic }) => isElastic)
    const xs = spreadTracks(tracks.x, left, width, hasArrows ? MAX_WIDTH_BETWEEN_ARROWS : Infinity, Infinity)
    const widest = Math.max(...xs.map(([start, end]) => end! - start!))
    const maxHeight = parent ? Infinity : Math.min(132, Math.max(1.1 * widest, 88), fontSize * 5.5)
    const ys = spreadTracks(tracks.y, top, height, maxHeight, 32)
    const isTight = parent !== undefined || [...tracks.x, ...tracks.y].some(t => t.units > 0 && t.gap === GAP.tight)
    const cells = graph.nodes.filter(node => node.parent === parent)
    for (const node of cells) {
      const { column, row, span } = node.cell!
      const [x0, x1, y0, y1] = [xs[column]![0]!, xs[column + span - 1]![1]!, ys[row]![0]!, ys[row]![1]!]
      const box = { x: (x0 + x1) / 2, y: (y0 + y1) / 2, width: x1 - x0, height: y1 - y0 }
      if (node.isGroup) {
        const padding = getTopPadding(node, fontSize)
        const inner = { width: box.width - 2 * GAP.group, height: box.height - padding - GAP.group }
        nodes.push({ ...node, ...box, text: measureSmallText(node, fontSize, Infinity) })
        placeLevel(node.id, x0 + GAP.group, y0 + padding, inner)
        continue
      }
      // A label between two empty cells may take half of each.
      const isAlone = !cells.some(
        ({ cell }) => cell!.row === row && (cell!.column + cell!.span === column || cell!.column === column + span),
      )
      const canSpread = isPlain(node) && isAlone && span === 1 && column > 0 && column < xs.length - 1
      const cellWidth =
        box.width + (canSpread ? Math.min(...[-1, 1].map(d => xs[column + d]![1]! - xs[column + d]![0]!)) : 0)
      const textWidth = cellWidth - getSymbolWidth(node, fontSize) - (isPlain(node) ? 0 : GROUP_PADDING + 4)
      const text = measureNodeText(node, graph.hasSubtitles, fontSize, textWidth)
      const size = measureBox(node, text, fontSize, 10)
      const hasBadge = node.classes.some(name => name === 'good' || name === 'bad')
      const isUnderBadge = hasBadge && isTight && box.width - text.width < 56 && box.height - text.height < 44
      fits &&= size.width <= cellWidth + (isPlain(node) ? 12 : 0) && size.height <= box.height + 0.5
      fits &&= (fontSize <= 24 || text.lines.length === node.lines.length) && (fontSize <= 20 || !isUnderBadge)
      const placed = { ...node, ...box, text, isTight }
      nodes.push(isPlain(node) ? fitPlainCell(placed, graph, size) : placed)
    }
    return { width: xs.at(-1)![1]!, height: ys.at(-1)![1]! }
  }
  const size = placeLevel(undefined, 0, 0, room)
  return fits ? { ...size, nodes } : undefined
}

/** Returns undefined if a text doesn't fit, or an arrow would cross a box. */
function placeOne(series: Graph[], graph: Graph, fontSize: number, room: Size): Placement | undefined {
  const cells = placeCells(series, graph, fontSize, room)
  if (!cells) return undefined
  const { nodes } = cells
  const edges = routeEdges(graph.edges, nodes)
  const boxes: Box[] = nodes.filter(node => !node.isGroup)
  for (const edge of edges) {
    const ends = nodes.filter(({ id }) => id === edge.from || id === edge.to)
    const others = nodes.filter(node => !ends.some(end => end === node || end.parent === node.id))
    if (others.some(node => crosses(edge.points, node, 1))) return undefined
    if (edge.lines.length === 0) continue
    const obstacles = { boxes, lines: edges.map(({ points }) => points), area: cells }
    edge.text = placeLabel(edge.points, measureSmallText(edge, fontSize), obstacles)
    if (!edge.text) return undefined
    boxes.push(edge.text)
  }
  for (const group of nodes.filter(node => node.isGroup)) {
    const name = placeGroupName(group, edges)
    if (!name) return undefined
    group.text = name
  }
  return { ...cells, look: 'stage', fontSize, edges }
}

/** Places a series of grids with the same rows and columns. Returns undefined unless all of them fit. */
export function placeGrids(series: Graph[], fontSize: number, room: Size): Placement[] | undefined {
  const placements = series.map(graph => placeOne(series, graph, fontSize, room))
  return placements.every(placement => placement !== undefined) ? placements : undefined
}
