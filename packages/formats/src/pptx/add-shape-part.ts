import type { PartType, PptxPackage } from './pptx-package.ts'
import type { PartContext } from './xml/part-context.ts'
import { addMedia, addPart } from './pptx-package.ts'

export type TextStyle = Pick<PartContext, 'schemeColors' | 'font' | 'language'>

/** Adds a slide, a layout or a master. */
export function addShapePart(
  pptx: PptxPackage,
  path: string,
  type: PartType,
  style: TextStyle,
  render: (context: PartContext) => string,
): void {
  // ID 1 belongs to the shape tree.
  let lastId = 1
  addPart(pptx, path, type, addRelationship =>
    render({ ...style, addRelationship, addMedia: file => addMedia(pptx, file), createShapeId: () => ++lastId }),
  )
}
