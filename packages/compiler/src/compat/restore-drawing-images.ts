import type { Image, Nodes } from 'mdast'
import { rewriteTree } from '../model/tree.ts'

/** Releases up to 9d3ebe8a laid a `.drawing.svg` out as an ordinary image. */
export function restoreDrawingImages<T extends Nodes>(tree: T): T {
  return rewriteTree(tree, { enter: restoreImage })
}

function restoreImage(node: Nodes): Image | undefined {
  if (node.type !== 'image' || !node.data?.svgDrawing) return undefined

  const { drawing, svgDrawing, ...data } = node.data
  return { ...node, data: { ...data, ...svgDrawing.statedSize } }
}
