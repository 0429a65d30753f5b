import type { Position } from '#base/geometry'
import type { ArrowHead } from '../layout-types.ts'
import type { DiagramMetadata, RenderedDiagram } from '../svg-utils.ts'
import type { Graph, PlacedEdge, PlacedNode, Placement, TextBlock } from './types.ts'
import { escapeHtml } from '#base/html'
import { isActor } from '../../symbols.ts'
import { createRoundedPath } from '../draw-layout.ts'
import { findSymbol, symbolSize } from '../scale.ts'
import { drawBadge, drawNodeShape } from '../shapes.ts'
import { createNodeGroup, createSvgDocument, drawHead, drawSymbol, formatNumber } from '../svg-utils.ts'
import { CORNER_RADIUS } from './geometry.ts'
import { getSymbolWidth, isPlain, LINE_HEIGHT } from './measure.ts'

function drawText({ lines, height }: TextBlock, { x, y }: Position): string {
  let bottom = y - height / 2
  return lines
    .map(({ text, size, isSubtitle }) => {
      bottom += size * LINE_HEIGHT
      const position = `x="${formatNumber(x)}" y="${formatNumber(bottom - size * 0.25)}"`
      const attributes = `${isSubtitle ? 'class="detail" ' : ''}${position} font-size="${size}" text-anchor="middle"`
      return text && `<text ${attributes}>${escapeHtml(text)}</text>`
    })
    .join('')
}

function drawBracket({ x, y, width, height, bracket }: PlacedNode): string {
  const side = bracket === 'top' ? -1 : 1
  const start = `${formatNumber(x - width / 2 + 2)} ${formatNumber(y + (side * height) / 2)}`
  return `<path class="bracket" d="M${start}v${-8 * side}h${formatNumber(width - 4)}v${8 * side}"/>`
}

function drawNode(node: PlacedNode, fontSize: number): string {
  const { id, x, width, height, classes, text, bracket } = node
  const y = node.y + (node.shape === 'cylinder' ? 9 : bracket === 'top' ? 7 : bracket ? -7 : 0)
  const lead = getSymbolWidth(node, fontSize)
  const symbol = findSymbol(classes)
  const size = fontSize * symbolSize
  const parts = [
    isPlain(node) ? '' : drawNodeShape({ ...node, radius: CORNER_RADIUS }, x - width / 2, node.y - height / 2),
    bracket ? drawBracket(node) : '',
    symbol && lead ? drawSymbol(symbol, x - (lead + text.width) / 2, y - size / 2, size) : '',
    drawText(text, { x: x + lead / 2, y }),
    drawBadge(node, node.isTight ? 11 : 15, node.isTight),
  ]
  const names = ['node', ...(node.shape === 'pod' ? ['running'] : []), ...classes]
  return createNodeGroup(names, id, isActor(symbol) ? symbol : undefined, parts.join(''))
}

function drawGroup(group: PlacedNode, isNested: boolean): string {
  const { id, x, y, width, height, classes, text } = group
  const [left, top] = [x - width / 2, y - height / 2].map(formatNumber)
  const attributes = `${[isNested ? ' nested' : '', ...classes].join(' ').trimEnd()}" data-node="${escapeHtml(id)}"`
  return (
    `<g class="group${attributes}><rect class="area" x="${left}" y="${top}" width="${formatNumber(width)}" ` +
    `height="${formatNumber(height)}" rx="18"/></g>` +
    `<g class="group-name${attributes}>${drawText(text, text as Position)}${drawBadge({ ...group, shape: 'box' }, 13)}</g>`
  )
}

/** How far before its tip a line ends, in px. */
const HEAD_LENGTHS: Record<ArrowHead, number> = { none: 0, open: 2, arrow: 14, circle: 12, cross: 26 }

function moveTowards(point: Position, target: Position, distance: number): Position {
  const share = Math.min(1, distance / Math.hypot(target.x - point.x, target.y - point.y)) || 0
  return { x: point.x + (target.x - point.x) * share, y: point.y + (target.y - point.y) * share }
}

function drawEdge({ from, to, points, heads, dashed, text }: PlacedEdge, look: string): string {
  const ends = [points, points.toReversed()].map(([tip, next], i) => ({
    point: moveTowards(tip!, next!, HEAD_LENGTHS[heads[i]!]),
    head: drawHead(heads[i]!, moveTowards(tip!, next!, 2), next!, look === 'thick' ? 2.2 : 1.75),
  }))
  const path = createRoundedPath([ends[0]!.point, ...points.slice(1, -1), ends[1]!.point], 14)
  return (
    `<g class="${['edge', look, dashed && 'dashed'].filter(Boolean).join(' ')}" data-from="${escapeHtml(from)}" ` +
    `data-to="${escapeHtml(to)}"><path class="line" d="${path}"/>${ends[0]!.head}${ends[1]!.head}` +
    `${text ? drawText(text, text) : ''}</g>`
  )
}

/** Where arrows share a trunk, the last of these is on top. */
const LOOKS = ['muted', 'bad', '', 'thick']

export function drawPlacement(graph: Graph, placement: Placement, metadata: DiagramMetadata): RenderedDiagram {
  const { nodes, edges, fontSize, width, height } = placement
  const getLook = ({ from, to, heads, thick }: PlacedEdge): string => {
    const isMuted = nodes.some(({ id, classes }) => (id === from || id === to) && classes.includes('muted'))
    return heads.includes('cross') ? 'bad' : thick ? 'thick' : isMuted ? 'muted' : ''
  }
  // Clicks tell parallel arrows apart by their order, so those stay together.
  const getLayer = ({ from, to }: PlacedEdge): number => {
    const first = edges.find(edge => edge.from === from && edge.to === to)!
    // An arrow's own style extends the default one, and goes on top.
    return LOOKS.indexOf(getLook(first)) + LOOKS.length * (first.style?.length ?? 0)
  }
  const getDepth = ({ parent }: PlacedNode): number =>
    parent ? getDepth(nodes.find(({ id }) => id === parent)!) + 1 : 0
  const groups = nodes.filter(node => node.isGroup).sort((a, b) => getDepth(a) - getDepth(b))
  const parts = [
    ...groups.map(group => drawGroup(group, getDepth(group) % 2 === 1)),
    ...edges.toSorted((a, b) => getLayer(a) - getLayer(b)).map(edge => drawEdge(edge, getLook(edge))),
    ...nodes.filter(node => !node.isGroup).map(node => drawNode(node, fontSize)),
  ]
  const sizes = [...nodes, ...edges].flatMap(({ text }) => text?.lines.map(({ size }) => size) ?? [])
  return {
    svg: createSvgDocument(graph, { width, height, type: fontSize }, metadata, parts),
    minFontSize: Math.min(fontSize, ...sizes),
  }
}
