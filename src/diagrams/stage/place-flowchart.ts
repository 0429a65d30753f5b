import type { ELK, ElkExtendedEdge, ElkNode, ElkPort } from 'elkjs/lib/elk-api.js'
import type { Point } from '../layout-types.ts'
import type { Graph, GraphEdge, GraphNode, PlacedEdge, PlacedNode, Placement, Size, TextBlock } from './types.ts'
import { getMarkerSize } from '../convert-state-diagram.ts'
import { attachEnds, crosses, GROUP_PADDING, placeGroupName, placeLabel } from './geometry.ts'
import { isPlain, measureBox, measureNodeText, measureSmallText } from './measure.ts'
import { wrapRows } from './wrap-rows.ts'

/** Loaded with the first flowchart: it has 1.6 MB. */
let engine: Promise<ELK> | undefined

/** ELK's direction, the sides on which arrows leave and arrive, and the two sides that returns use. */
const DIRECTIONS = {
  LR: ['RIGHT', 'EAST', 'WEST', 'NORTH', 'SOUTH'],
  RL: ['LEFT', 'WEST', 'EAST', 'NORTH', 'SOUTH'],
  TB: ['DOWN', 'SOUTH', 'NORTH', 'EAST', 'WEST'],
  BT: ['UP', 'NORTH', 'SOUTH', 'EAST', 'WEST'],
} as const

export interface FlowchartOptions {
  direction: keyof typeof DIRECTIONS
  fontSize: number
  /** Labels wrap at this width. */
  textWidth: number
  /** One width for all boxes, instead of one per rank. */
  isEven?: boolean
  /** What is added to the smallest boxes and gaps. */
  box?: Size
  gap?: Size
  /** A horizontal chart wraps into rows of this width. */
  rowWidth?: number
}

/** An arrow, with its version in each graph of the series that has it. */
interface Link {
  from: string
  to: string
  versions: (GraphEdge | undefined)[]
  /** It closes a cycle. */
  isReturn?: boolean
}

/** Lists the arrows of all graphs, so that one layout has room for each. */
export function mergeEdges(series: Graph[]): Link[] {
  const links: Link[] = []
  for (const [i, { edges }] of series.entries()) {
    for (const edge of edges) {
      const { from, to } = edge
      const known = links.find(link => link.from === from && link.to === to && !link.versions[i])
      if (known) known.versions[i] = edge
      else links.push({ from, to, versions: series.map((_, at) => (at === i ? edge : undefined)) })
    }
  }
  const seen = new Set<string>()
  const visit = (path: string[]): void => {
    if (seen.has(path[0]!)) return
    seen.add(path[0]!)
    for (const link of links.filter(({ from }) => from === path[0])) {
      link.isReturn = path.includes(link.to)
      visit([link.to, ...path])
    }
  }
  const starts = links.filter(({ from }) => !links.some(({ to }) => to === from))
  for (const { from } of [...starts, ...links]) visit([from])
  return links
}

function getLargest(sizes: Size[]): Size {
  return { width: Math.max(0, ...sizes.map(s => s.width)), height: Math.max(0, ...sizes.map(s => s.height)) }
}

function measureText(node: GraphNode, { hasSubtitles }: Graph, { fontSize, textWidth }: FlowchartOptions): TextBlock {
  return node.isGroup ? measureSmallText(node, fontSize, 360) : measureNodeText(node, hasSubtitles, fontSize, textWidth)
}

/** Gives the boxes one height and one width, or one per rank. A group's size is that of its name. */
function sizeNodes(series: Graph[], links: Link[], options: FlowchartOptions): Map<string, Size> {
  const { fontSize, isEven, box = { width: 0, height: 0 } } = options
  const ranks = new Map<string, number>()
  const getRank = (id: string): number => {
    const before = (): number[] => links.flatMap(link => (link.to === id && !link.isReturn ? getRank(link.from) : []))
    return ranks.get(id) ?? ranks.set(id, Math.max(-1, ...before()) + 1).get(id)!
  }
  const nodes = series[0]!.nodes.map(({ id }) => {
    const versions = series.map(({ nodes }) => nodes.find(node => node.id === id)!)
    const marker = getMarkerSize(id, /L/.test(options.direction))
    const sizes = versions.map(node => {
      const text = measureText(node, series[0]!, options)
      return marker ?? (node.isGroup ? text : measureBox(node, text, fontSize, 16))
    })
    const hasOwnSize = (node: GraphNode): boolean =>
      node.isGroup || isPlain(node) || ['diamond', 'pod'].includes(node.shape) || node.classes.includes('remark')
    return { id, ...getLargest(sizes), isBox: !marker && !versions.every(hasOwnSize) }
  })
  const boxes = nodes.filter(({ isBox }) => isBox)
  const getWidth = (id: string): number =>
    Math.max(80, ...boxes.map(other => (isEven || getRank(other.id) === getRank(id) ? other.width : 0))) + box.width
  const least = getLargest(boxes).height
  const height = Math.max(least, Math.min(least + box.height, 132, ...boxes.map(({ id }) => 0.8 * getWidth(id))))
  return new Map(nodes.map(node => [node.id, node.isBox ? { width: getWidth(node.id), height } : node]))
}

/** Any other line can be followed both ways, so a shared trunk would join the far ends too. */
function isOneWay({ heads }: GraphEdge): boolean {
  return heads[0] === 'none' && heads[1] !== 'none'
}

/** Builds ELK's input. `paddings` has the extra room at the left and right of groups. */
function createElkGraph(
  series: Graph[],
  links: Link[],
  options: FlowchartOptions,
  paddings: Map<string, number[]>,
): ElkNode {
  const { fontSize, textWidth, gap = { width: 0, height: 0 } } = options
  const [direction, exit, entry, ...returnSides] = DIRECTIONS[options.direction]
  const sizes = sizeNodes(series, links, options)
  const forward = links.filter(link => !link.isReturn)
  const hasLabels = forward.some(({ versions }) => versions.some(edge => edge?.lines.length))
  const ports = new Map([...sizes.keys()].map(id => [id, new Map<string, ElkPort>()]))
  const addPort = (node: string, side: string, name: string): string[] => {
    const id = JSON.stringify([node, side, name])
    ports.get(node)!.set(id, { id, layoutOptions: { 'port.side': side } })
    return [id]
  }
  let returns = 0
  const edges = links.map((link, i): ElkExtendedEdge => {
    const { from, to, versions, isReturn } = link
    const texts = versions.flatMap(edge => (edge ? measureSmallText(edge, fontSize, Math.min(textWidth, 160)) : []))
    const label = getLargest([...texts, { width: 1, height: 1 }])
    // If any arrow has a label, all get one, so that the ranks stay aligned.
    const labels = label.width > 1 || (hasLabels && !isReturn) ? [{ text: 'label', ...label }] : []
    if (isReturn) {
      const side = returnSides[returns++ % 2]!
      return {
        id: `edge ${i}`,
        labels,
        sources: addPort(to, side, `to ${i}`),
        targets: addPort(from, side, `from ${i}`),
      }
    }
    // Sharing both a trunk and a head would suggest connections that don't exist. Different heads would overprint.
    const canShare = versions.every((edge, at) => {
      if (edge && !edge.isInvisible && !isOneWay(edge) && !series[0]!.joinsTwoWayLinks) return false
      const others = edge ? forward.filter(other => other !== link && other.versions[at]) : []
      return !others.some(other => other.from === from) || !others.some(other => other.to === to)
    })
    const looks = new Set(
      versions.flatMap(edge => (edge ? [edge.heads, edge.dashed, edge.thick, edge.style].join() : [])),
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
  const [along, beside] = /L/.test(options.direction) ? [gap.width, gap.height] : [gap.height, gap.width]
  const hasCrosses = series.some(graph => graph.edges.some(({ heads }) => heads.includes('cross')))
  const spacing = {
    'elk.direction': direction,
    'layered.spacing.nodeNodeBetweenLayers': `${hasLabels ? 24 + along / 2 : 48 + along}`,
    'layered.spacing.edgeNodeBetweenLayers': `${(hasCrosses ? 36 : 26) + along / (hasLabels ? 4 : 2)}`,
    'layered.spacing.edgeEdgeBetweenLayers': '16',
    'spacing.nodeNode': `${16 + beside}`,
    'spacing.edgeNode': `${22 + beside / 4}`,
    'spacing.edgeEdge': '16',
    'spacing.edgeLabel': '6',
    'spacing.nodeSelfLoop': '30',
    'layered.nodePlacement.bk.fixedAlignment': 'BALANCED',
    'layered.edgeLabels.sideSelection': 'ALWAYS_UP',
  }
  const listChildren = (parent?: string): ElkNode[] =>
    series[0]!.nodes
      .filter(node => node.parent === parent)
      // Mermaid lists groups last to first.
      .reduce<GraphNode[]>((list, node) => (node.isGroup ? [node, ...list] : [...list, node]), [])
      .map(({ id, isGroup }): ElkNode => {
        const { width, height } = sizes.get(id)!
        const node = { id: `node ${id}`, ports: [...ports.get(id)!.values()] }
        if (!isGroup)
          return {
            ...node,
            width,
            height,
            layoutOptions: { 'portConstraints': 'FIXED_SIDE', 'portAlignment.default': 'DISTRIBUTED' },
          }
        const [left, right] = (paddings.get(id) ?? [0, 0]).map(extra => extra + GROUP_PADDING)
        const padding = `[top=${height + GROUP_PADDING + 2},left=${left},bottom=${GROUP_PADDING},right=${right}]`
        return { ...node, children: listChildren(id), layoutOptions: { ...spacing, 'elk.padding': padding } }
      })
  const layoutOptions = {
    ...spacing,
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
  const reaches = (id: string, point: Point): boolean => {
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

function isBetween(point: Point, a: Point, b: Point): boolean {
  return (['x', 'y'] as const).every(axis => (point[axis] - a[axis]) * (point[axis] - b[axis]) <= 1)
}

function readPlacement(
  result: ElkNode,
  graph: Graph,
  edges: (GraphEdge | undefined)[],
  links: Link[],
  options: FlowchartOptions,
): Placement {
  const flatten = (node: ElkNode): ElkNode[] => [node, ...(node.children ?? []).flatMap(flatten)]
  const boxes = new Map(flatten(result).map(node => [node.id, node as Required<ElkNode>]))
  const nodes = graph.nodes.map((node): PlacedNode => {
    const { x, y, width, height } = boxes.get(`node ${node.id}`)!
    return { ...node, x: x + width / 2, y: y + height / 2, width, height, text: measureText(node, graph, options) }
  })
  const getNode = (id: string): PlacedNode => nodes.find(node => node.id === id)!
  const placed = graph.edges.map((edge): PlacedEdge => {
    const index = edges.indexOf(edge)
    const { sections, labels } = result.edges![index]!
    const route = sections!.flatMap(section => [section.startPoint, ...(section.bendPoints ?? []), section.endPoint])
    const points = attachEnds(links[index]!.isReturn ? route.toReversed() : route, getNode(edge.from), getNode(edge.to))
    const text = measureSmallText(edge, options.fontSize, Math.min(options.textWidth, 160))
    const { x = 0, y = 0, width = 0, height = 0 } = labels?.[0] ?? {}
    return {
      ...edge,
      points,
      text: edge.lines.length > 0 ? { ...text, x: x + width / 2, y: y + height / 2 } : undefined,
    }
  })
  const size = { width: result.width!, height: result.height! }
  const placement = { ...size, fontSize: options.fontSize, nodes, edges: placed.filter(edge => !edge.isInvisible) }
  for (const edge of placement.edges) straighten(edge, placement)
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
export async function placeFlowcharts(series: Graph[], options: FlowchartOptions): Promise<Placement[] | undefined> {
  const elk = await (engine ??= import('elkjs/lib/elk.bundled.js').then(({ default: Elk }) => new Elk()))
  const links = mergeEdges(series)
  const paddings = new Map<string, number[]>()
  // A group that is narrower than its name is widened. If arrows then leave no room, the name gets a margin of its own.
  for (let attempt = 0; attempt < 4; attempt++) {
    const result = await elk.layout(createElkGraph(series, links, options, paddings)).catch(() => undefined)
    if (!result?.edges!.every(({ sections }) => sections?.length)) return undefined
    const placements = series.map((graph, i) =>
      readPlacement(
        result,
        graph,
        links.map(({ versions }) => versions[i]),
        links,
        options,
      ),
    )
    let isDone = true
    for (const { nodes, edges } of placements) {
      for (const group of nodes.filter(node => node.isGroup)) {
        const name = placeGroupName(group, edges)
        const missing = (group.text.width - group.width) / 2 + GROUP_PADDING + 1
        const isNarrow = missing > 1 && !paddings.has(group.id)
        if (name) group.text = name
        else paddings.set(group.id, isNarrow ? [missing, missing] : [group.text.width, 0])
        isDone &&= name !== undefined
      }
    }
    if (isDone) return applyRowWidth(placements, options)
  }
  return undefined
}
