import type { Deck } from '../../model/deck.ts'
import type { FoundDrawing } from '../../model/image-lookup.ts'
import { getPlacedBlocks } from '../../layout/layouts/registry.ts'
import { findNodes } from '../../model/tree.ts'

function isEmpty(drawing?: FoundDrawing): boolean {
  return drawing?.partKeys?.length === 0 && !drawing.photoUrls?.length
}

/** Lists the first line of each slide with a drawing that shows nothing, usually because it is malformed. */
export function listEmptyDrawingLines({ slides }: Deck): number[] {
  return slides
    .filter(slide => findNodes(getPlacedBlocks(slide), 'image').some(({ data }) => isEmpty(data?.svgDrawing)))
    .map(({ source }) => source.first)
}
