import type { ElkExtendedEdge, ElkNode, ElkPort } from 'elkjs/lib/elk-api.js'
import type { Position } from '#base/geometry'
import type {
  Direction,
  Graph,
  GraphEdge,
  GraphNode,
  PlacedEdge,
  PlacedNode,
  Placement,
  Size,
  TextBlock,
} from '../flowchart/types.ts'
import type { Link } from './list-links.ts'
import type { ElkLayout } from './run-elk.ts'
import { getMarkerSize } from '../convert-state-diagram.ts'
import {
  attachEnds,
  crosses,
  findLongestSegment,
  GROUP_PADDING,
  placeGroupName,
  placeLabel,
  slideLabel,
} from './geometry.ts'
import { layOutGroups } from './lay-out-groups.ts'
import { addMemberChains, findTurnedGroups, listAncestors, listLinks, listMembers } from './list-links.ts'
import { getSmallSize, isPlain, measureBox, measureNodeText, measureSmallText } from './measure.ts'
import { createPort } from './run-elk.ts'
import { wrapRows } from './wrap-rows.ts'

/** ELK's direction, the sides on which arrows leave and arrive, and the two sides that returns use. */
const DIRECTIONS = {
  LR: ['RIGHT', 'EAST', 'WEST', 'NORTH', 'SOUTH'],
  RL: ['LEFT', 'WEST', 'EAST', 'NORTH', 'SOUTH'],
  TB: ['DOWN', 'SOUTH', 'NORTH', 'EAST', 'WEST'],
  BT: ['UP', 'NORTH', 'SOUTH', 'EAST', 'WEST'],
} as const

/** In em. A narrower description would have a word or two per line. */
const DESCRIPTION_WIDTH = 9.5

/** In px. Arrows run `betweenRanks`, and turn `beforeNode` or, if they end in a cross, 10 px earlier. */
const SPACINGS = {
  wide: {
    betweenRanks: 48,
    beforeNode: 26,
    betweenNodes: 16,
    besideNode: 22,
    betweenEdges: 16,
    padding: 16,
    minWidth: 80,
  },
  tight: {
    betweenRanks: 28,
    beforeNode: 20,
    betweenNodes: 10,
    besideNode: 12,
    betweenEdges: 10,
    padding: 10,
    minWidth: 48,
  },
}

export interface FlowchartOptions {
  direction: Direction
  fontSize: number
  /** Labels wrap at this width. */
  textWidth: number
  /** One width for all boxes, instead of one per rank. */
  isEven?: boolean
  /** What is added to the smallest boxes and gaps. */
  box?: Size
  gap?: Size
  /** Saves room: each box has its own size, and the gaps are narrow. */
  isTight?: boolean
  /** The most nodes in one rank. */
  rankLimit?: number
  /** A horizontal chart wraps into rows of this width. */
  rowWidth?: number
  /** Puts the names of horizontal turned groups at their left, which saves height. */
  hasSideNames?: boolean
  /** Gives a self-loop with a label one side of its node to itself. */
  separatesLoops?: boolean
}

/** What every attempt at one layout shares. */
interface Chart {
  series: Graph[]
  links: Link[]
  turned: Map<string, Direction>
  options: FlowchartOptions
}

function getSpacing({ isTight }: FlowchartOptions): (typeof SPACINGS)['wide'] {
  return isTight ? SPACINGS.tight : SPACINGS.wide
}

function getLargest(sizes: Size[]): Size {
  return { width: Math.max(0, ...sizes.map(s => s.width)), height: Math.max(0, ...sizes.map(s => s.height)) }
}

function measureText(node: GraphNode, graph: Graph, { direction, fontSize, textWidth }: FlowchartOptions): TextBlock {
  const isHorizontal = /L/.test(direction)
  if (node.isGroup) return measureSmallText(node, fontSize, graph.hasDescriptions && !isHorizontal ? textWidth : 360)

  const minWidth = graph.hasDescriptions && isHorizontal ? DESCRIPTION_WIDTH * getSmallSize(fontSize) : 0
  return measureNodeText(node, graph.hasSubtitles, fontSize, Math.max(textWidth, minWidth))
}

/** Finds the turned group that a node is laid out in. */
function findOwner({ series, turned }: Chart, id: string): string | undefined {
  return listAncestors(series[0]!.nodes, id).findLast(group => turned.has(group.id))?.id
}

function getDirection({ turned, options }: Chart, owner?: string): Direction {
  return owner === undefined ? options.direction : turned.get(owner)!
}

/** Gives the boxes one height and one width, or one per rank. A group's size is that of its name. */
function sizeNodes(chart: Chart): Map<string, Size> {
  const { series, links, options } = chart
  const { fontSize, isEven, isTight, box = { width: 0, height: 0 } } = options
  const { padding, minWidth } = getSpacing(options)
  const ranks = new Map<string, number>()
  const getRank = (id: string): number => {
    const before = (): number[] =>
      links.flatMap(({ ends, isReturn }) => (ends[1] === id && !isReturn ? getRank(ends[0]) : []))
    return ranks.get(id) ?? ranks.set(id, Math.max(-1, ...before()) + 1).get(id)!
  }
  const nodes = series[0]!.nodes.map(({ id }) => {
    const versions = series.map(({ nodes }) => nodes.find(node => node.id === id)!)
    const marker = getMarkerSize(id, /L/.test(getDirection(chart, findOwner(chart, id))))
    const sizes = versions.map(node => {
      const text = measureText(node, series[0]!, options)
      return marker ?? (node.isGroup ? text : measureBox(node, text, fontSize, padding))
    })
    const hasOwnSize = (node: GraphNode): boolean =>
      node.isGroup || isPlain(node) || ['diamond', 'pod'].includes(node.shape) || node.classes.includes('remark')
    return { id, ...getLargest(sizes), isBox: !marker && !versions.every(hasOwnSize) }
  })
  const boxes = nodes.filter(({ isBox }) => isBox)
  // Equal widths in a rank take room only where its boxes are side by side.
  const hasOwnWidths = isTight && !/L/.test(options.direction)
  const sharesWidth = (id: string, other: string): boolean =>
    isEven || (hasOwnWidths ? id === other : getRank(id) === getRank(other))
  const getWidth = (id: string): number =>
    Math.max(minWidth, ...boxes.map(other => (sharesWidth(id, other.id) ? other.width : 0))) + box.width
  const least = getLargest(boxes).height
  const height = Math.max(least, Math.min(least + box.height, 132, ...boxes.map(({ id }) => 0.8 * getWidth(id))))
  const getHeight = (own: number): number =>
    isTight || series[0]!.hasDescriptions ? Math.min(own + box.height, height) : height
  return new Map(
    nodes.map(node => [node.id, node.isBox ? { width: getWidth(node.id), height: getHeight(node.height) } : node]),
  )
}

/** Any other line can be followed both ways, so a shared trunk would join the far ends too. */
function isOneWay({ heads }: GraphEdge): boolean {
  return heads[0] === 'none' && heads[1] !== 'none'
}

function hasLabels({ links }: Chart, owner?: string): boolean {
  return links.some(link => link.owner === owner && !link.isReturn && link.versions.some(edge => edge?.lines.length))
}

/** A label anywhere adds its own size to the gaps, which leaves room for both heads. */
function hasBareTwoWayArrow(chart: Chart, owner?: string): boolean {
  const edges = chart.links.filter(link => link.owner === owner).flatMap(({ versions }) => versions)
  return !hasLabels(chart, owner) && edges.some(edge => edge && !edge.heads.includes('none'))
}

/** ELK's direction and gaps, for the chart or inside a turned group. */
function createSpacing(chart: Chart, owner?: string): Record<string, string> {
  const { gap = { width: 0, height: 0 }, rankLimit } = chart.options
  const { betweenRanks, beforeNode, betweenNodes, besideNode, betweenEdges } = getSpacing(chart.options)
  const direction = getDirection(chart, owner)
  const [along, beside] = /L/.test(direction) ? [gap.width, gap.height] : [gap.height, gap.width]
  // A turned group adds its frame and name to the height, so vertical arrows are shorter.
  const shortest = chart.turned.size > 0 && !/L/.test(direction) ? Math.min(34, betweenRanks) : betweenRanks
  // On a shorter arrow, two heads would merge into a diamond.
  const length = hasBareTwoWayArrow(chart, owner) ? SPACINGS.wide.betweenRanks : shortest
  const isLabelled = hasLabels(chart, owner)
  const hasCrosses = chart.series.some(graph => graph.edges.some(({ heads }) => heads.includes('cross')))

  return {
    'elk.direction': DIRECTIONS[direction][0],
    'layered.spacing.nodeNodeBetweenLayers': `${isLabelled ? (length + along) / 2 : length + along}`,
    'layered.spacing.edgeNodeBetweenLayers': `${beforeNode + (hasCrosses ? 10 : 0) + along / (isLabelled ? 4 : 2)}`,
    'layered.spacing.edgeEdgeBetweenLayers': `${betweenEdges}`,
    'spacing.nodeNode': `${betweenNodes + beside}`,
    'spacing.edgeNode': `${besideNode + beside / 4}`,
    'spacing.edgeEdge': `${betweenEdges}`,
    'spacing.edgeLabel': '6',
    'spacing.nodeSelfLoop': '30',
    'layered.nodePlacement.bk.fixedAlignment': 'BALANCED',
    'layered.edgeLabels.sideSelection': 'ALWAYS_UP',
    ...(rankLimit && {
      'layered.layering.strategy': 'COFFMAN_GRAHAM',
      'layered.layering.coffmanGraham.layerBound': `${rankLimit}`,
    }),
  }
}

/** Makes room for a group's name, above its nodes or beside them. `extra` is added at the left and right. */
function createPadding({ turned, options }: Chart, id: string, sizes: Map<string, Size>, extra = [0, 0]): string {
  const rows = options.hasSideNames ? [...turned.keys()].filter(group => /L/.test(turned.get(group)!)) : []
  const isRow = rows.includes(id)
  // One width for all names keeps the columns aligned.
  const nameWidth = isRow ? getLargest(rows.map(row => sizes.get(row)!)).width + GROUP_PADDING : 0
  const top = GROUP_PADDING + (isRow ? 0 : sizes.get(id)!.height + 2)
  const [left, right] = extra.map(width => width + GROUP_PADDING) as [number, number]

  return `[top=${top},left=${left + nameWidth},bottom=${GROUP_PADDING},right=${right}]`
}

/** Returns take the two sides in turn. ELK lets them cross a self-loop's label, so that loop prefers a free side. */
function assignReturnSides({ links, turned, options }: Chart): Map<Link, number> {
  const returns = links.filter(({ isReturn, ends }) => isReturn && !ends.some(id => turned.has(id)))
  const loops = returns.filter(({ from, to, versions }) => from === to && versions.some(edge => edge?.lines.length))
  const sides = new Map(returns.map((link, index) => [link, index % 2]))

  for (const loop of loops) {
    const others = returns.filter(other => other !== loop && [other.from, other.to].includes(loop.from))
    const usedSides = new Set(others.filter(({ from, to }) => from !== to).map(other => sides.get(other)))

    if (options.separatesLoops) {
      for (const other of others) sides.set(other, 1)
      sides.set(loop, 0)
    } else if (usedSides.size === 1) {
      sides.set(loop, usedSides.has(0) ? 1 : 0)
    }
  }
  return sides
}

/** Builds ELK's input. `paddings` has the extra room at the left and right of groups. */
function createElkGraph(chart: Chart, paddings: Map<string, number[]>): ElkNode {
  const { series, links, turned } = chart
  const { fontSize, textWidth } = chart.options
  const sizes = sizeNodes(chart)
  const forward = links.filter(link => !link.isReturn)
  const ports = new Map([...sizes.keys()].map(id => [id, new Map<string, ElkPort>()]))
  const sideIndexes = assignReturnSides(chart)
  const edges = links.map((link, i): ElkExtendedEdge => {
    const { from, to, versions, owner, ends, isReturn } = link
    const [, exit, entry, ...returnSides] = DIRECTIONS[getDirection(chart, owner)]
    const addPort = (node: string, side: string, name: string): string[] => {
      const id = JSON.stringify([node, side, name, owner])
      ports.get(node)!.set(id, createPort(id, side))
      return [id]
    }
    const texts = versions.flatMap(edge => (edge ? measureSmallText(edge, fontSize, Math.min(textWidth, 160)) : []))
    const label = getLargest([...texts, { width: 1, height: 1 }])
    // If any arrow has a label, all get one, so that the ranks stay aligned.
    const labels = label.width > 1 || (hasLabels(chart, owner) && !isReturn) ? [{ text: 'label', ...label }] : []
    if (isReturn) {
      // The side of a node in a turned group faces its neighbour.
      const side = ends.some(id => turned.has(id)) ? undefined : returnSides[sideIndexes.get(link)!]!
      return {
        id: `edge ${i}`,
        labels,
        sources: addPort(to, side ?? exit, `to ${i}`),
        targets: addPort(from, side ?? entry, `from ${i}`),
      }
    }
    // Sharing both a trunk and a head would suggest connections that don't exist. Different heads would overprint.
    const canShare = versions.every((edge, at) => {
      if (edge && !edge.isInvisible && !isOneWay(edge)) return false
      const others = edge ? forward.filter(other => other !== link && other.versions[at]) : []
      return !others.some(other => other.from === from) || !others.some(other => other.to === to)
    })
    const looks = new Set(
      versions.flatMap(edge => (edge ? [edge.heads, edge.dashed, edge.thick, edge.animation, edge.style].join() : [])),
    )
    const look = canShare && looks.size === 1 ? [...looks].join() : `${i}`
    const isTrunk = canShare && versions.every(edge => !edge || edge.heads[0] === 'none')
    return {
      id: `edge ${i}`,
      labels,
      sources: addPort(from, exit, isTrunk ? '' : look),
      targets: addPort(to, entry, look),
    }
  })
  const listChildren = (parent?: string): ElkNode[] =>
    listMembers(series[0]!.nodes, parent).map(({ id, isGroup }): ElkNode => {
      const { width, height } = sizes.get(id)!
      const node = { id: `node ${id}`, ports: [...ports.get(id)!.values()] }
      if (!isGroup)
        return {
          ...node,
          width,
          height,
          layoutOptions: { 'portConstraints': 'FIXED_SIDE', 'portAlignment.default': 'DISTRIBUTED' },
        }
      const padding = createPadding(chart, id, sizes, paddings.get(id))
      const spacing = createSpacing(chart, turned.has(id) ? id : findOwner(chart, id))
      return { ...node, children: listChildren(id), layoutOptions: { ...spacing, 'elk.padding': padding } }
    })
  const layoutOptions = {
    ...createSpacing(chart),
    'hierarchyHandling': 'INCLUDE_CHILDREN',
    'json.shapeCoords': 'ROOT',
    'json.edgeCoords': 'ROOT',
    'elk.padding': '[top=0,left=0,bottom=0,right=0]',
    'layered.considerModelOrder.strategy': 'NODES_AND_EDGES',
  }
  return { id: 'root', layoutOptions, children: listChildren(), edges }
}

/** An arrow may meet a group anywhere on its side, so it needs no step on the way there. */
function straighten(edge: PlacedEdge, { nodes, edges, ...area }: Placement): void {
  const { points } = edge
  const [first, last] = [points[0]!, points.at(-1)!]
  const axis = Math.abs(first.x - points[1]!.x) < 1 ? 'x' : 'y'
  const reaches = (id: string, point: Position): boolean => {
    const node = nodes.find(node => node.id === id)!
    return !!node.isGroup && Math.abs(point[axis] - node[axis]) < (axis === 'x' ? node.width : node.height) / 2 - 24
  }
  const isDirect = points.length > 2 && [points[1]!, points.at(-2)!].every(p => isBetween(p, first, last))
  const line = reaches(edge.to, first)
    ? [first, { ...last, [axis]: first[axis] }]
    : reaches(edge.from, last) && [{ ...first, [axis]: last[axis] }, last]
  if (!isDirect || !line) return
  const others = edges.filter(other => other !== edge)
  const boxes = [...nodes.filter(node => !node.isGroup), ...others.flatMap(({ text }) => text ?? [])]
  const text = edge.text && placeLabel(line, edge.text, { boxes, lines: others.map(({ points }) => points), area })
  const isShared = others.some(other => other.points.some(point => crosses(line, { ...point, width: 0, height: 0 }, 8)))
  if (!isShared && !boxes.some(box => crosses(line, box, -1)) && !text === !edge.text)
    Object.assign(edge, { points: line, text })
}

/** ELK can put the label of one return where another return crosses it. */
function moveCrossedLabel(edge: PlacedEdge, { nodes, edges, ...area }: Placement): void {
  const { text } = edge
  const others = edges.filter(other => other !== edge)
  const lines = others.map(({ points }) => points)
  if (!text || !lines.some(line => crosses(line, text, 0))) return

  const boxes = [...nodes.filter(node => !node.isGroup), ...others.flatMap(other => other.text ?? [])]
  const obstacles = { boxes, lines: [...lines, edge.points], area }
  edge.text = placeLabel(findLongestSegment(edge.points), text, obstacles) ?? slideLabel(text, obstacles) ?? text
}

function hasCrossedLoopLabel({ edges }: Placement): boolean {
  const labels = edges.filter(({ from, to }) => from === to).flatMap(({ text }) => text ?? [])
  return labels.some(label => edges.some(({ points }) => crosses(points, label, 0)))
}

function isBetween(point: Position, a: Position, b: Position): boolean {
  return (['x', 'y'] as const).every(axis => (point[axis] - a[axis]) * (point[axis] - b[axis]) <= 1)
}

function readPlacement(
  { boxes, routes, ...size }: ElkLayout,
  { series, links, options }: Chart,
  position: number,
): Placement {
  const graph = series[position]!
  const nodes = graph.nodes.map((node): PlacedNode => ({
    ...node,
    ...boxes.get(`node ${node.id}`)!,
    text: measureText(node, graph, options),
  }))
  const getNode = (id: string): PlacedNode => nodes.find(node => node.id === id)!
  const placed = graph.edges.map((edge): PlacedEdge => {
    const index = links.findIndex(({ versions }) => versions[position] === edge)
    const { points: route, label } = routes.get(`edge ${index}`)!
    const points = attachEnds(links[index]!.isReturn ? route.toReversed() : route, getNode(edge.from), getNode(edge.to))
    const text = measureSmallText(edge, options.fontSize, Math.min(options.textWidth, 160))
    return {
      ...edge,
      points,
      text: edge.lines.length > 0 ? { ...text, x: label?.x ?? 0, y: label?.y ?? 0 } : undefined,
    }
  })
  const edges = placed.filter(edge => !edge.isInvisible)
  const look = options.isTight ? 'tight' : 'stage'
  const placement: Placement = { ...size, look, fontSize: options.fontSize, nodes, edges }
  for (const edge of placement.edges) straighten(edge, placement)
  for (const edge of placement.edges) moveCrossedLabel(edge, placement)
  return placement
}

function applyRowWidth(
  placements: Placement[],
  { rowWidth, gap, direction }: FlowchartOptions,
): Placement[] | undefined {
  if (rowWidth === undefined) return placements
  return wrapRows(placements, { maxWidth: rowWidth, extraGap: gap?.height ?? 0, isRightToLeft: direction === 'RL' })
}

/**
 * Lays out a series of flowcharts with the same nodes, each node at one position.
 * @returns undefined if ELK can't route the arrows
 */
export async function placeFlowcharts(graphs: Graph[], options: FlowchartOptions): Promise<Placement[] | undefined> {
  const series = graphs.map(addMemberChains)
  const turned = findTurnedGroups(series, options.direction)
  const chart = { series, links: listLinks(series, turned), turned, options }
  const paddings = new Map<string, number[]>()
  // A group that is narrower than its name is widened. If arrows then leave no room, the name gets a margin of its own.
  for (let attempt = 0; attempt < 4; attempt++) {
    const layout = await layOutGroups(createElkGraph(chart, paddings))
    if (!layout) return undefined
    const placements = series.map((_, position) => readPlacement(layout, chart, position))
    if (!options.separatesLoops && placements.some(hasCrossedLoopLabel))
      return placeFlowcharts(graphs, { ...options, separatesLoops: true })

    let isDone = true
    for (const { nodes, edges } of placements) {
      for (const group of nodes.filter(node => node.isGroup)) {
        const name = placeGroupName(
          group,
          edges,
          options.hasSideNames ? nodes.filter(node => node.parent === group.id) : [],
        )
        const missing = (group.text.width - group.width) / 2 + GROUP_PADDING + 1
        const isNarrow = missing > 1 && !paddings.has(group.id)
        // An arrow may turn in the margin itself, so another attempt widens it.
        const margin = group.text.width + (paddings.get(group.id)?.[1] === 0 ? attempt * GROUP_PADDING : 0)
        if (name) group.text = name
        else paddings.set(group.id, isNarrow ? [missing, missing] : [margin, 0])
        isDone &&= name !== undefined
      }
    }
    if (isDone) return applyRowWidth(placements, options)
  }
  return undefined
}
