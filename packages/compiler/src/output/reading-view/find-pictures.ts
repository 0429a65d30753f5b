import type { List, RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import { findDrawingCaptions, readCaptions } from '../../layout/slides/captions.ts'
import { isCaptionList, isImageBlock } from '../../model/blocks.ts'
import { describeDrawing } from '../describe-drawing.ts'

/** A diagram or a drawing with steps, in a passage's text. */
export interface ReadingFigure {
  /** Unique among the page's passages and figures. */
  id: string
  /** The key of its SVG. */
  name: string
  /** The marker that stands for it in `bodyHtml`. */
  position: string
  altText: string
  captions?: string[]
}

export function hasOwnPicture({ component, diagram, scene }: SlideConfig): boolean {
  return (component ?? diagram ?? scene) !== undefined
}

/** A flat list with an item for each of a diagram's `steps` describes them. */
function isStepList(block: RootContent, { diagram, steps }: SlideConfig): block is List {
  if (!diagram || block.type !== 'list' || block.children.length !== steps?.length) return false
  return block.children.every(item => item.children.length === 1)
}

/** Reads the captions of a passage's own picture, and marks their list. */
export function findOwnCaptions(
  blocks: RootContent[],
  config: SlideConfig,
): { blocks: RootContent[]; captions?: string[] } {
  const stepList = blocks.find(block => isStepList(block, config))
  const list = blocks.find(isCaptionList) ?? stepList
  if (!list || !hasOwnPicture(config)) return { blocks }

  const shown = { ...list, data: { ...list.data, isCaptions: true } }
  return {
    blocks: blocks.map(block => (block === list ? shown : block)),
    captions: list === stepList ? ['', ...readCaptions(list)] : readCaptions(list),
  }
}

/** Replaces each picture that has steps or captions, and a paragraph to itself, with a position marker. */
export function findFigures(
  original: RootContent[],
  passageId: string,
  config: SlideConfig,
  hasSteps?: (name: string) => boolean,
): { blocks: RootContent[]; figures: ReadingFigure[] } {
  // A component may rearrange its passage's text.
  if (!hasSteps || config.component) return { blocks: original, figures: [] }

  const blocks = [...original]
  const figures: ReadingFigure[] = []

  for (const [index, block] of original.entries()) {
    if (!isImageBlock(block)) continue
    const [image] = block.children
    const name = image.data?.drawing
    const list = hasOwnPicture(config) ? undefined : findDrawingCaptions(block, original[index + 1])
    if (!name || !(list || hasSteps(name))) continue

    const number = figures.length + 1
    const position = `<!-- picture ${number} -->`
    const captions = list && readCaptions(list)
    figures.push({ id: `${passageId}~${number}`, name, position, altText: describeDrawing(image), captions })
    blocks[index] = { ...block, data: { ...block.data, marker: position } }
  }
  return { blocks, figures }
}
