import type { Page } from 'playwright-core'
import type { AnimationFields } from '../animated-edges.ts'
import type { ArrowHead, NodeShape } from '../layout-types.ts'
import type { PageGlobals } from '../page/index.ts'
import type { Direction, Graph, GraphEdge, GraphNode } from './types.ts'
import { readEdgeAnimation } from '../animated-edges.ts'
import { hasDirectives } from '../choose-renderer.ts'
import { isKnownClass, shapes } from '../shapes.ts'

/** What Mermaid's parsers return for a flowchart's node (`flowDb.ts`) and for a block (`blockDB.ts`). */
interface MermaidNode {
  id: string
  label?: string[]
  shape?: string
  type?: string
  cssClasses?: string
  classes?: string[]
  parentId?: string
  isGroup?: boolean
  dir?: string
  columns?: number
  widthInColumns?: number
  children?: MermaidNode[]
}

interface MermaidEdge extends AnimationFields {
  start: string
  end: string
  label?: string[]
  thickness?: string
  pattern?: string
  /** A string in a state diagram. */
  style?: string[] | string
  arrowTypeStart?: string
  arrowTypeEnd?: string
}

export interface GraphOptions {
  isOutline?: boolean
  isBuiltIn?: boolean
}

const HEADS: Record<string, ArrowHead> = { arrow_point: 'arrow', arrow_cross: 'cross', arrow_circle: 'circle' }
const RE_FOREIGN_SHAPE = /^(?:icon|image|block_arrow)/

function toEdge(edge: MermaidEdge): GraphEdge {
  return {
    from: edge.start,
    to: edge.end,
    lines: edge.label?.filter(Boolean) ?? [],
    heads: [HEADS[edge.arrowTypeStart!] ?? 'none', HEADS[edge.arrowTypeEnd!] ?? 'none'],
    dashed: edge.pattern === 'dotted',
    thick: edge.thickness === 'thick',
    animation: readEdgeAnimation(edge),
    style: edge.style?.toString(),
    isInvisible: edge.thickness === 'invisible',
  }
}

function toDirection(name?: string): Direction | undefined {
  return name?.replace('TD', 'TB') as Direction | undefined
}

/** A pod with a name of one or two characters is drawn as a running pod, as in the cluster view. */
function isRunningPod(classes: string[], lines: string[]): boolean {
  return classes.includes('pod') && lines.length === 1 && [...lines[0]!].length <= 2
}

/** Other shapes of a flowchart become boxes or ellipses. Images, icons and a grid's arrows are left to Mermaid. */
function toShape(name: string): NodeShape | undefined {
  if (RE_FOREIGN_SHAPE.test(name)) return undefined
  return shapes[name] ?? (name.includes('circ') ? 'ellipse' : 'box')
}

/** Its shape is undefined if Podium doesn't draw it. */
function toNode(node: MermaidNode, _: number, all: MermaidNode[]): GraphNode {
  const name = (node.shape ?? node.type)!
  // Boxes have round corners, so the difference only matters next to square ones.
  const isRounded = name.startsWith('round') && all.some(other => (other.shape ?? other.type)!.startsWith('square'))
  const classes = (node.classes ?? node.cssClasses?.split(' ') ?? []).map(name => name.trim())
  const lines = node.label?.some(Boolean) ? node.label : []
  return {
    id: node.id,
    lines,
    shape: isRunningPod(classes, lines) ? 'pod' : isRounded ? 'rounded' : toShape(name)!,
    classes: classes.filter(name => name && name !== 'default'),
    parent: node.parentId,
    isGroup: node.isGroup ?? name === 'composite',
    direction: toDirection(node.dir),
  }
}

/** Fills rows as Mermaid does: a cell that is too wide sticks out of its row. */
function listCells({ children = [], columns: declared = -1 }: MermaidNode, parent?: string): GraphNode[] {
  const getSpan = (block: MermaidNode): number => block.widthInColumns ?? 1
  const rowLength = declared > 0 ? declared : children.reduce((sum, block) => sum + getSpan(block), 0)
  let next = 0
  const cells = children.map(block => {
    const cell = { column: next % rowLength, row: Math.floor(next / rowLength), span: getSpan(block) }
    next += Math.min(cell.span, rowLength - cell.column)
    return cell
  })
  const rows = Math.ceil(next / rowLength)
  const columns = Math.max(rowLength, ...cells.map(({ column, span }) => column + span))

  return children.flatMap((block, i) => {
    if (block.type === 'space') return []
    // Mermaid gives a block without a name a random ID.
    const id = block.id?.startsWith('id-') ? `block-${i}` : block.id
    const cell = { ...cells[i]!, columns, rows }
    return [{ ...toNode(block, i, children), id, parent, cell }, ...listCells(block, id)]
  })
}

/**
 * Parses a flowchart, a state diagram or a block diagram with Mermaid.
 * @throws Error with Mermaid's message if the source is invalid
 */
export async function parseGraph(page: Page, source: string): Promise<Omit<Graph, 'hasSubtitles'>> {
  const json = await page.evaluate(async source => {
    const { mermaid, decodeText, readLabel } = globalThis as unknown as PageGlobals
    await mermaid.parse(source)
    const { db, type } = await mermaid.mermaidAPI.getDiagramFromText(source)
    const { nodes, edges } = type === 'block' ? { nodes: [db.getBlock('root')], edges: db.getEdges() } : db.getData()
    const title = decodeText(db.getAccTitle?.())
    const description = decodeText(db.getAccDescription?.())
    return JSON.stringify({ nodes, edges, title, description, direction: db.getDirection?.() }, (_, part) =>
      typeof part?.label === 'string' ? { ...part, label: readLabel(part.label, part.labelType) } : part,
    )
  }, source)
  const parsed: Pick<Graph, 'title' | 'description'> & {
    nodes: MermaidNode[]
    edges: MermaidEdge[]
    direction?: string
  } = JSON.parse(json)
  const direction = toDirection(parsed.direction)
  const nodes = direction ? parsed.nodes.map(toNode) : listCells(parsed.nodes[0]!)
  return { title: parsed.title, description: parsed.description, direction, nodes, edges: parsed.edges.map(toEdge) }
}

/** Whether Podium's layouts can show all of a graph. */
export function canDrawGraph({ direction, nodes, edges }: Omit<Graph, 'hasSubtitles'>): boolean {
  const byId = new Map(nodes.map(node => [node.id, node]))
  const isWithin = (id: string | undefined, group: string): boolean =>
    id !== undefined && (id === group || isWithin(byId.get(id)?.parent, group))
  const canDrawNode = ({ id, shape, isGroup, cell, parent }: GraphNode): boolean =>
    shape !== undefined && (!isGroup || (nodes.some(node => node.parent === id) && !(cell && parent)))
  const canDrawEdge = ({ from, to }: GraphEdge): boolean =>
    byId.has(from) &&
    byId.has(to) &&
    (from === to ? direction !== undefined && !byId.get(from)!.isGroup : !isWithin(from, to) && !isWithin(to, from))
  return nodes.length > 0 && nodes.every(canDrawNode) && edges.every(canDrawEdge)
}

/** The talk's style sheets know its classes, and its boxes all have the same corners. */
function adaptNode(node: GraphNode, isBuiltIn?: boolean): GraphNode {
  if (isBuiltIn) return { ...node, shape: node.shape === 'rounded' ? 'box' : node.shape }
  return { ...node, classes: node.classes.filter(isKnownClass) }
}

/** Like `parseGraph`, but returns undefined if Podium's layouts can't show the diagram. */
export async function readGraph(
  page: Page,
  source: string,
  { isOutline = false, isBuiltIn }: GraphOptions,
): Promise<Graph | undefined> {
  const parsed = await parseGraph(page, source)
  // As in Mermaid, an empty subgraph is a node.
  const isEmpty = ({ id, cell }: GraphNode): boolean => !cell && !parsed.nodes.some(node => node.parent === id)
  const nodes = parsed.nodes.map(node => ({ ...adaptNode(node, isBuiltIn), isGroup: node.isGroup && !isEmpty(node) }))
  const graph = { ...parsed, nodes, hasSubtitles: isOutline, isBuiltIn }

  // Mermaid would ignore our comments, which is worse than an awkward arrow between a group and its own node.
  const acceptsAnyEdge = graph.direction !== undefined && (isBuiltIn || hasDirectives(source))
  return canDrawGraph(acceptsAnyEdge ? { ...graph, edges: [] } : graph) ? graph : undefined
}
