import type { LaidEdge, LaidGroup, LaidNode, Layout, Point } from './laid.ts'
import type { Drawing, Told } from './svg.ts'
import { isActor } from '../components/symbols/symbols.ts'
import {
  contentWidth,
  fitted,
  fittedNode,
  fittedWay,
  isRunningPod,
  margin,
  stretch,
  symbolGap,
  symbolOf,
  symbolSize,
} from './fit.ts'
import { edgeType, layoutType } from './layout.ts'
import { outline } from './shapes.ts'
import { drawHead, drawing, drawLines, drawSymbol, escape, frame, nodeGroup, number, radius } from './svg.ts'
import { drawEnds, drawTable } from './table.ts'

/** A node with its words. `number`: what stands there where people are asked for the name. */
export function drawNode(node: LaidNode, scale: number, number?: number): string {
  const type = layoutType * scale
  if (node.table)
    return drawTable(node, node.table, scale)
  if (isRunningPod(node)) {
    return nodeGroup(
      ['node', 'running', ...node.classes],
      node.id,
      undefined,
      outline({ ...node, shape: 'pod' }, node.x - node.width / 2, node.y - node.height / 2)
      + drawLines(node.label.lines, node.x, node.y, type, 'middle'),
    )
  }
  const symbol = symbolOf(node.classes)
  const size = type * symbolSize
  const lead = symbol ? size + type * symbolGap : 0
  const width = contentWidth(node, scale)
  const start = node.x - width / 2
  const middle = node.shape === 'cylinder' ? node.y + 3 : node.y
  const words = symbol
    ? drawSymbol(symbol, start, middle - size / 2, size)
    + drawLines(node.label.lines, start + lead, middle, type, 'start')
    : drawLines(node.label.lines, node.x, middle, type, 'middle')
  const asked = symbol && number !== undefined
    ? `<g class="asked" font-size="24">${drawLines([String(number)], node.x - 5, middle, 24, 'end')}`
    + `${drawSymbol(symbol, node.x + 5, middle - 12, 24)}</g>`
    : ''
  const classes = ['node', ...node.label.lines.length > 2 && !node.label.isWrapped ? ['headed'] : [], ...node.classes]
  return nodeGroup(
    classes,
    node.id,
    isActor(symbol) ? symbol : undefined,
    `${outline(node, node.x - node.width / 2, node.y - node.height / 2)}`
    + `${asked ? `<g class="named">${words}</g>${asked}` : words}`,
    node.colour,
  )
}

/** Whether one group lies in another. */
function contains(outer: LaidGroup, inner: LaidGroup): boolean {
  return outer.x <= inner.x
    && outer.y <= inner.y
    && outer.x + outer.width >= inner.x + inner.width
    && outer.y + outer.height >= inner.y + inner.height
}

export function drawGroup(group: LaidGroup, nested: boolean): string {
  return `<g class="${['group', ...(nested ? ['nested'] : []), ...group.classes].join(' ')}" `
    + `data-node="${escape(group.id)}"><rect class="area" x="${number(group.x)}" y="${number(group.y)}" `
    + `width="${number(group.width)}" height="${number(group.height)}" rx="${radius}"/></g>`
}

/** Where a group's name begins: at the left, or after the first edges that would run through it, while it has room. */
function nameStart(group: LaidGroup, y: number, width: number, type: number, edges: Point[][]): number {
  const left = group.x + type * 0.7
  const crossings = edges.flatMap(points => points.slice(1).flatMap((point, i) => {
    const before = points[i]!
    const spans = Math.abs(point.x - before.x) < 2 && Math.min(point.y, before.y) < y && Math.max(point.y, before.y) > y
    return spans && point.x > group.x && point.x < group.x + group.width ? [point.x] : []
  })).sort((a, b) => a - b)
  const room = type * 0.9
  const starts = [left, ...crossings.map(x => x + room)]
  return (
    starts.find(
      start =>
        start + width < group.x + group.width - room && crossings.every(x => x < start || x > start + width + room),
    ) ?? left
  )
}

/** A group's name, beside the edges that enter it where it can be, else over them. */
export function drawGroupName(group: LaidGroup, nested: boolean, scale: number, edges: Point[][]): string {
  const type = layoutType * scale
  const y = group.y + type * 0.95
  const x = nameStart(group, y, group.label.width * scale, type, edges)
  return `<g class="group-name${nested ? ' nested' : ''}" data-node="${escape(group.id)}">`
    + `<rect x="${number(x - 3)}" y="${number(y - type * 0.6)}" width="${number(group.label.width * scale + 6)}" `
    + `height="${number(type * 1.2)}"/>${drawLines(group.label.lines, x, y, type, 'start')}</g>`
}

/** A path along orthogonal points whose corners are rounded. */
function roundedPath(points: Point[], corner: number): string {
  return points.map((point, index) => {
    const before = points[index - 1]
    const after = points[index + 1]
    if (!before)
      return `M${number(point.x)} ${number(point.y)}`
    if (!after)
      return `L${number(point.x)} ${number(point.y)}`
    const towards = (other: Point) => {
      const length = Math.hypot(other.x - point.x, other.y - point.y)
      const share = length ? Math.min(corner, length / 2) / length : 0
      return `${number(point.x + (other.x - point.x) * share)} ${number(point.y + (other.y - point.y) * share)}`
    }
    return `L${towards(before)}Q${number(point.x)} ${number(point.y)} ${towards(after)}`
  }).join('')
}

export function drawEdge(edge: LaidEdge, scale: number, groups: LaidGroup[]): string {
  const { points, heads, label } = edge
  const [first, second] = points
  const [beforeLast, last] = points.slice(-2)
  if (!first || !second || !beforeLast || !last)
    return ''
  const type = layoutType * scale * edgeType
  const inside = label
    && groups.some(
      group =>
        label.x > group.x && label.x < group.x + group.width && label.y > group.y && label.y < group.y + group.height,
    )
  const high = type * ((label?.lines.length ?? 0) * 1.2 + 0.2)
  const words = label
    ? `<rect class="ground${inside ? ' inside' : ''}" x="${number(label.x - (label.width * scale) / 2 - 4)}" `
    + `y="${number(label.y - high / 2)}" width="${number(label.width * scale + 8)}" `
    + `height="${number(high)}"/>${drawLines(label.lines, label.x, label.y, type, 'middle')}`
    : ''
  return `<g class="edge${edge.dashed ? ' dashed' : ''}${edge.thick ? ' thick' : ''}" `
    + `data-from="${escape(edge.from)}" data-to="${escape(edge.to)}"${label ? ` font-size="${number(type)}"` : ''}>`
    + `<path class="line" d="${roundedPath(points, 7)}"/>${drawHead(heads[0], first, second)}`
    + `${drawHead(heads[1], last, beforeLast)}${edge.ends ? drawEnds(edge.ends, points, type) : ''}${words}</g>`
}

function bounds({ nodes, groups, edges }: Layout): { left: number, top: number, right: number, bottom: number } {
  const xs: number[] = []
  const ys: number[] = []
  for (const { x, y, width, height } of nodes) {
    xs.push(x - width / 2, x + width / 2)
    ys.push(y - height / 2, y + height / 2)
  }
  for (const { x, y, width, height } of groups) {
    xs.push(x, x + width)
    ys.push(y, y + height)
  }
  for (const { points, label } of edges) {
    for (const { x, y } of points) {
      xs.push(x)
      ys.push(y)
    }
    if (label)
      xs.push(label.x - label.width / 2, label.x + label.width / 2)
  }
  return { left: Math.min(...xs), top: Math.min(...ys), right: Math.max(...xs), bottom: Math.max(...ys) }
}

/** Groups that are narrower than their own names, and those around them, grow to the right. */
function wideEnough(groups: LaidGroup[]): LaidGroup[] {
  const needOf = (group: LaidGroup): number => Math.max(
    group.width,
    group.label.width + layoutType * 1.4,
    ...groups
      .filter(other => other !== group && contains(group, other))
      .map(other => other.x - group.x + needOf(other) + layoutType * 0.4),
  )
  return groups.map(group => ({ ...group, width: needOf(group) }))
}

/**
 * What a drawing may take:
 * px, its largest type, and how far it may be stretched along x and y where there is room to spare.
 */
export interface Room { width: number, height: number, type: number, spread: { x: number, y: number } }

const onSlide: Room = { ...frame, spread: stretch }

/** Draws a laid out flowchart as SVG that fits a slide, or other `room`. */
export function draw(laid: Layout, told: Told, { width, height, type: largest, spread }: Room = onSlide): Drawing {
  const layout = { ...laid, groups: wideEnough(laid.groups) }
  const { left, top, right, bottom } = bounds(layout)
  const [room, tall] = [width - 2 * margin, height - 2 * margin]
  const scale = Math.min(room / (right - left), tall / (bottom - top), largest / layoutType)
  const fit = {
    x: Math.min(room / (right - left), scale * spread.x),
    y: Math.min(tall / (bottom - top), scale * spread.y),
    left,
    top,
    scale,
  }
  const ways = layout.edges.map(edge => fittedWay(edge, layout.nodes, fit))
  const groups = layout.groups.map(group => fitted(group, fit)).sort((a, b) => b.width * b.height - a.width * a.height)
  const body = [
    ...groups.map(group => drawGroup(group, groups.some(other => other !== group && contains(other, group)))),
    ...layout.edges.map((edge, i) => drawEdge({
      ...edge,
      points: ways[i]!,
      ...edge.label ? { label: fitted(edge.label, fit) } : {},
    }, scale, groups)),
    ...groups
      .filter(group => group.label.lines.length)
      .map(group =>
        drawGroupName(
          group,
          groups.some(other => other !== group && contains(other, group)),
          scale,
          ways,
        )),
    ...layout.nodes.map(node => drawNode(fittedNode(node, fit), scale)),
  ]
  const type = layoutType * scale
  const size = { width: (right - left) * fit.x + 2 * margin, height: (bottom - top) * fit.y + 2 * margin, type }
  return {
    svg: drawing(layout, size, told, body),
    type: layout.edges.some(edge => edge.label) ? type * edgeType : type,
  }
}
