import type { SymbolName } from '../components/symbols/symbols.ts'
import type { LaidEdge, LaidNode, Point } from './laid.ts'
import { symbols } from '../components/symbols/symbols.ts'
import { layoutType } from './layout.ts'

/** Space in px around a drawing. */
export const margin = 2
/** Size of a symbol, and the space after it, in em. */
export const symbolSize = 1.12
export const symbolGap = 0.42

/** The actor or thing that a node stands for: the first of its classes that has a symbol. */
export function symbolOf(classes: string[]): SymbolName | undefined {
  return classes.find((name): name is SymbolName => name in symbols)
}

/** A pod that runs: it has one or two letters for its name, and the shape and colour that pods have everywhere. */
export function isRunningPod({ classes, label }: LaidNode): boolean {
  return classes.includes('pod') && label.lines.length === 1 && [...label.lines[0]!].length <= 2
}

/** Width of what stands in a node: its symbol, if it has one, and its label. */
export function contentWidth({ classes, label }: LaidNode, scale: number): number {
  return (symbolOf(classes) ? layoutType * (symbolSize + symbolGap) : 0) * scale + label.width * scale
}

/**
 * How a layout comes onto the slide: lengths along x and y are scaled apart;
 * type and, at most so much further, boxes by `scale`.
 */
export interface Fit { x: number, y: number, left: number, top: number, scale: number }

/** A point or a box in its place on the slide. */
export function fitted<T extends Point & { width?: number, height?: number }>(thing: T, { x, y, left, top }: Fit): T {
  return {
    ...thing,
    x: (thing.x - left) * x + margin,
    y: (thing.y - top) * y + margin,
    ...thing.height === undefined ? {} : { width: thing.width! * x, height: thing.height * y },
  }
}

/**
 * A drawing with room to spare is stretched up to this along x and y, so that it fills more of its box;
 * its boxes only so far.
 */
export const stretch = { x: 1.6, y: 2, boxWidth: 1.2, boxHeight: 1.35 }

/** Least space at either side of what stands in a box, in widths of an em. */
const paddingInBox = 0.75

/** A node in its place: as large as its words need, and larger where there is room. */
export function fittedNode(node: LaidNode, fit: Fit): LaidNode {
  if (node.table)
    return { ...fitted(node, fit), width: node.width * fit.scale, height: node.height * fit.scale }
  const content = contentWidth(node, fit.scale)
  const least = Math.min(node.width * fit.x, content + 2 * paddingInBox * layoutType * fit.scale)
  const width = Math.max(least, node.width * Math.min(fit.x, fit.scale * stretch.boxWidth))
  const height = node.height * Math.min(fit.y, fit.scale * stretch.boxHeight)
  if (node.shape !== 'diamond')
    return { ...fitted(node, fit), width, height }
  // Mermaid makes a diamond as high as it is wide; it needs no more than its words do.
  const words = content + paddingInBox * layoutType * fit.scale
  const wide = Math.max(width, Math.min(node.width * fit.x, words * 1.7))
  const high = (node.label.lines.length * 1.2 + 0.4) * layoutType * fit.scale / (1 - Math.min(0.9, words / wide))
  return { ...fitted(node, fit), width: wide, height: Math.min(node.height * fit.y, high) }
}

/** An edge's way on the slide: where shapes were stretched less than the space between them, it reaches on to them. */
export function fittedWay({ from, to, points }: LaidEdge, nodes: LaidNode[], fit: Fit): Point[] {
  const way = points.map(point => fitted(point, fit))
  for (const [id, end, next] of [[from, 0, 1], [to, points.length - 1, points.length - 2]] as const) {
    const node = nodes.find(node => node.id === id)
    const [point, before] = [points[end], points[next]]
    if (node && point && before) {
      way[end] = endOn(
        fittedNode(node, fit),
        way[end]!,
        { x: (point.x - node.x) / node.width, y: (point.y - node.y) / node.height },
        Math.abs(point.x - before.x) < 1,
      )
    }
  }
  return way
}

/**
 * Where a line that stands or lies ends on a shape. `from`:
 * where it ended, in widths and heights of the shape from its middle.
 */
function endOn({ shape, x, y, width, height }: LaidNode, at: Point, from: Point, isUpright: boolean): Point {
  const isCurved = shape === 'ellipse'
  if (!isCurved && shape !== 'diamond') {
    return Math.abs(from.x) > Math.abs(from.y)
      ? { x: x + (Math.sign(from.x) * width) / 2, y: at.y }
      : { x: at.x, y: y + (Math.sign(from.y) * height) / 2 }
  }
  // How far from the middle the outline is, for a share of the other half axis.
  const reach = (share: number) => isCurved ? Math.sqrt(1 - Math.min(1, share ** 2)) : 1 - Math.min(1, share)
  return isUpright
    ? { x: at.x, y: y + Math.sign(from.y) * reach(Math.abs(at.x - x) / (width / 2)) * height / 2 }
    : { x: x + Math.sign(from.x) * reach(Math.abs(at.y - y) / (height / 2)) * width / 2, y: at.y }
}
