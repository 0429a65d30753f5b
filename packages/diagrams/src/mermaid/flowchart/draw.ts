/** Paints a flowchart or a grid, whichever placer it comes from. */
import type { Position } from '#base/geometry'
import type { SymbolName } from '../../symbols.ts'
import type { ArrowHead } from '../layout-types.ts'
import type { DiagramMetadata, RenderedDiagram } from '../svg-utils.ts'
import type { Box, Graph, PlacedEdge, PlacedNode, Placement, TextBlock } from './types.ts'
import { escapeHtml } from '#base/html'
import { isActor } from '../../symbols.ts'
import { drawBadge, drawNodeShape, findSymbol } from '../shapes.ts'
import { CORNER_RADIUS, overlaps } from '../stage/geometry.ts'
import { listAncestors } from '../stage/list-links.ts'
import { getSymbolWidth, isPlain, LINE_HEIGHT, SYMBOL_SIZE } from '../stage/measure.ts'
import {
  addClasses,
  createNodeGroup,
  createSvgDocument,
  drawHead,
  drawLines,
  drawSymbol,
  formatNumber,
  radius,
  scaleDrawing,
} from '../svg-utils.ts'

/** The radii are in px, and the heads are scale factors. */
const LOOKS = {
  stage: { nodeRadius: CORNER_RADIUS, groupRadius: 18, badgeRadius: 15, head: 1.75, thickHead: 2.2 },
  tight: { nodeRadius: radius, groupRadius: 12, badgeRadius: 9, head: 1.5, thickHead: 2.2 },
  rows: { nodeRadius: radius, groupRadius: radius, badgeRadius: 9, head: 1, thickHead: 1 },
  map: { nodeRadius: radius, groupRadius: radius, badgeRadius: 9, head: 1.5, thickHead: 1.5 },
}

type Look = (typeof LOOKS)[Placement['look']]

/** How far before its tip a wide line ends, in px. */
const HEAD_LENGTHS: Record<ArrowHead, number> = { none: 0, open: 2, arrow: 14, circle: 12, cross: 26 }

/** Where arrows share a trunk, the last of these is on top. */
const EDGE_TONES = ['muted', 'bad', '', 'thick']

const NUMBER_SIZE = 24

function joinClasses(...names: (string | false | undefined)[]): string {
  return names.filter(Boolean).join(' ')
}

function drawRect(classes: string, { x, y, width, height }: Box, rx = 0): string {
  const position = `x="${formatNumber(x - width / 2)}" y="${formatNumber(y - height / 2)}"`
  return `<rect class="${classes}" ${position} width="${formatNumber(width)}" height="${formatNumber(height)}" rx="${rx}"/>`
}

function drawText({ lines, width, height, isLeftAligned }: TextBlock, centre: Position): string {
  const x = formatNumber(isLeftAligned ? centre.x - width / 2 : centre.x)
  const anchor = isLeftAligned ? '' : ' text-anchor="middle"'
  let bottom = centre.y - height / 2

  return lines
    .map(({ text, size, isSubtitle }) => {
      bottom += size * LINE_HEIGHT
      const position = `x="${x}" y="${formatNumber(bottom - size * 0.25)}"`
      const attributes = `${isSubtitle ? 'class="detail" ' : ''}${position} font-size="${size}"${anchor}`
      return text && `<text ${attributes}>${escapeHtml(text)}</text>`
    })
    .join('')
}

/** Draws the label of an arrow or the name of a group. */
function drawFreeText(text: TextBlock & Position, isInGroup = false): string {
  const ground = text.ground ? drawRect(joinClasses('ground', isInGroup && 'inside'), { ...text, ...text.ground }) : ''
  return ground + drawText(text, text)
}

function drawBracket({ x, y, width, height, bracket }: PlacedNode): string {
  const side = bracket === 'top' ? -1 : 1
  const start = `${formatNumber(x - width / 2 + 2)} ${formatNumber(y + (side * height) / 2)}`
  return `<path class="bracket" d="M${start}v${-8 * side}h${formatNumber(width - 4)}v${8 * side}"/>`
}

/** Draws a label, with its symbol on the left. On a map, the symbol is above a `plain` label, and a box has none. */
function drawLabel(node: PlacedNode, y: number, fontSize: number): string {
  const { x, text } = node
  const symbol = findSymbol(node.classes)
  const size = fontSize * SYMBOL_SIZE
  const lead = getSymbolWidth(node, fontSize)

  if (symbol && lead)
    return drawSymbol(symbol, x - (lead + text.width) / 2, y - size / 2, size) + drawText(text, { x: x + lead / 2, y })
  if (!symbol || !node.isOnMap || !isPlain(node)) return drawText(text, { x, y })

  const above = drawSymbol(symbol, x - size * 0.75, y - size * 1.25, size * 1.5)
  return above + drawText(text, { x, y: y + size * 0.2 + text.height / 2 })
}

/** A quiz shows the `asked` part instead of the `named` one. */
function addQuizNumber(label: string, { x, y, number }: PlacedNode, symbol?: SymbolName): string {
  if (!symbol || number === undefined) return label

  const digits = drawLines([String(number)], x - 5, y, NUMBER_SIZE, 'end')
  const icon = drawSymbol(symbol, x + 5, y - NUMBER_SIZE / 2, NUMBER_SIZE)
  return `<g class="named">${label}</g><g class="asked" font-size="${NUMBER_SIZE}">${digits}${icon}</g>`
}

/** A label makes way for a cylinder's lid, and for a bracket. */
function getLabelOffset({ shape, bracket }: PlacedNode, look: Look): number {
  if (shape === 'cylinder') return look.nodeRadius * 0.75
  if (!bracket) return 0
  return bracket === 'top' ? 7 : -7
}

function drawNode(node: PlacedNode, placement: Placement): string {
  const { id, x, y, width, height, classes, fontSize = placement.fontSize } = node
  const look = LOOKS[placement.look]
  const symbol = findSymbol(classes)
  const parts = [
    isPlain(node) ? '' : drawNodeShape({ ...node, radius: look.nodeRadius }, x - width / 2, y - height / 2),
    node.bracket ? drawBracket(node) : '',
    addQuizNumber(drawLabel(node, y + getLabelOffset(node, look), fontSize), node, symbol),
    drawBadge(node, node.isTight ? 11 : look.badgeRadius, node.isTight),
  ]

  const names = ['node', ...(node.shape === 'pod' ? ['running'] : []), ...classes]
  const markup = createNodeGroup(names, id, isActor(symbol) ? symbol : undefined, parts.join(''))
  // Style sheets size a label in em.
  return node.fontSize ? `<g font-size="${fontSize}">${markup}</g>` : markup
}

function moveTowards(point: Position, target: Position, distance: number): Position {
  const share = Math.min(1, distance / Math.hypot(target.x - point.x, target.y - point.y)) || 0
  return { x: point.x + (target.x - point.x) * share, y: point.y + (target.y - point.y) * share }
}

function formatPoint({ x, y }: Position): string {
  return `${formatNumber(x)} ${formatNumber(y)}`
}

function createRoundedPath(points: Position[], corner: number): string {
  return points
    .map((point, index) => {
      const before = points[index - 1]
      const after = points[index + 1]
      if (!before) return `M${formatPoint(point)}`
      if (!after) return `L${formatPoint(point)}`

      const stepTowards = (other: Position): string =>
        formatPoint(moveTowards(point, other, Math.min(corner, Math.hypot(other.x - point.x, other.y - point.y) / 2)))
      return `L${stepTowards(before)}Q${formatPoint(point)} ${stepTowards(after)}`
    })
    .join('')
}

/** The line stops short of its markers, because it could cover their tips. */
function drawArrow({ points, heads }: PlacedEdge, headScale: number): string {
  const share = Math.min(1, headScale / LOOKS.map.head)
  const [start, end] = [points, points.toReversed()].map(([tip, next], i) => ({
    point: moveTowards(tip!, next!, HEAD_LENGTHS[heads[i]!] * share),
    head: drawHead(heads[i]!, moveTowards(tip!, next!, 2 * share), next!, headScale),
  }))

  const path = createRoundedPath([start!.point, ...points.slice(1, -1), end!.point], 14 * share)
  return `<path class="line" d="${path}"/>${start!.head}${end!.head}`
}

function getTone({ from, to, heads, thick }: PlacedEdge, { nodes }: Placement): string {
  if (heads.includes('cross')) return 'bad'
  if (thick) return 'thick'
  return nodes.some(({ id, classes }) => (id === from || id === to) && classes.includes('muted')) ? 'muted' : ''
}

function drawEdge(edge: PlacedEdge, placement: Placement): string {
  const { from, to, dashed, animation, text } = edge
  const tone = getTone(edge, placement)
  // Flowing dots are wide in any look.
  const look = LOOKS[animation ? 'stage' : placement.look]
  const arrow = drawArrow(edge, tone === 'thick' ? look.thickHead : look.head)

  const isInGroup =
    text && placement.nodes.some(node => node.isGroup && overlaps(node, { ...text, width: 0, height: 0 }))
  const classes = joinClasses('edge', tone, dashed && 'dashed', animation && `animated ${animation}`)
  return (
    `<g class="${classes}" data-from="${escapeHtml(from)}" data-to="${escapeHtml(to)}">` +
    `${arrow}${text ? drawFreeText(text, isInGroup) : ''}</g>`
  )
}

function sortEdges(placement: Placement): PlacedEdge[] {
  // Clicks tell parallel arrows apart by their order, so those stay together.
  const getLayer = ({ from, to }: PlacedEdge): number => {
    const first = placement.edges.find(edge => edge.from === from && edge.to === to)!
    // An arrow's own style extends the default one, and goes on top.
    return EDGE_TONES.indexOf(getTone(first, placement)) + EDGE_TONES.length * (first.style?.length ?? 0)
  }
  return placement.edges.toSorted((a, b) => getLayer(a) - getLayer(b))
}

/** The area goes below the arrows, and the name above them. */
function drawGroup(group: PlacedNode, { nodes, look }: Placement): { area: string; name: string } {
  const isNested = listAncestors(nodes, group.id).length % 2 === 1
  const wrap = (kind: string, content: string): string =>
    `<g class="${joinClasses(kind, isNested && 'nested', ...group.classes)}" data-node="${escapeHtml(group.id)}">${content}</g>`

  const badge = drawBadge({ ...group, shape: 'box' }, Math.min(13, LOOKS[look].badgeRadius))
  return {
    area: wrap('group', drawRect('area', group, LOOKS[look].groupRadius)),
    name: wrap('group-name', drawFreeText(group.text as TextBlock & Position) + badge),
  }
}

export function drawPlacement(graph: Graph, placement: Placement, metadata: DiagramMetadata): RenderedDiagram {
  const { nodes, edges, fontSize, width, height, scale = 1 } = placement
  const groups = nodes
    .filter(node => node.isGroup)
    .sort((a, b) => listAncestors(nodes, a.id).length - listAncestors(nodes, b.id).length)
    .map(group => drawGroup(group, placement))
  const parts = [
    ...groups.map(({ area }) => area),
    ...sortEdges(placement).map(edge => drawEdge(edge, placement)),
    ...groups.map(({ name }) => name),
    ...nodes.filter(node => !node.isGroup).map(node => drawNode(node, placement)),
  ]

  const sizes = [...nodes, ...edges].flatMap(({ text }) => text?.lines.map(({ size }) => size) ?? [])
  const svg = createSvgDocument(graph, { width, height, type: fontSize }, metadata, parts)
  const drawing = scaleDrawing({ svg, minFontSize: sizes.length > 0 ? Math.min(...sizes) : fontSize }, scale)

  if (placement.look === 'stage' || placement.look === 'tight')
    return addClasses(drawing, joinClasses('inked staged', placement.isShared && 'repeated'))
  return graph.isBuiltIn ? drawing : addClasses(drawing, 'inked')
}
