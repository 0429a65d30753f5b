import type { Nodes } from 'mdast'

/** Releases up to 9d3ebe8a laid a `.drawing.svg` out as an ordinary image. */
export function restoreDrawingImages<T extends Nodes>(node: T): T {
  if (node.type === 'image' && node.data?.svgDrawing) {
    const { drawing, svgDrawing, ...data } = node.data
    return { ...node, data: { ...data, ...svgDrawing.statedSize } }
  }

  return 'children' in node ? { ...node, children: node.children.map(child => restoreDrawingImages(child)) } : node
}
