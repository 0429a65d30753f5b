import type { Slide } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { FitContext } from './context.ts'
import { sortByOrder } from '../../model/slide.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { getColumnBox, LAYOUTS } from '../layouts/registry.ts'
import { condense, isAuthorsChoice } from '../selection/shorten-text.ts'
import { countTitleLines, getAvailableHeight } from './fit-title.ts'
import { reportShortened } from './report-shortened.ts'

/** Height in px that must remain free at the large size. */
export const SPARE_HEIGHT = 24

/** Fits a text slide by reducing the font size, then shortening the text and moving the rest to the notes. */
export function fitText(slide: Slide, context: FitContext): Slide[] {
  const { getTextBox = getColumnBox } = LAYOUTS[slide.layout]
  const box = getTextBox({ height: getAvailableHeight(slide), titleLines: countTitleLines(slide) })
  for (const size of ['normal', 'small'] as const) {
    if (measureBlocks(slide.body, box.width, box.type, size) <= box.height) return [setSlideSize(slide, size)]
  }
  const { shown, moved } = condense(
    slide.body,
    context.language,
    blocks => measureBlocks(blocks, box.width, box.type, 'normal') <= box.height,
  )
  if (moved.some(isAuthorsChoice)) reportShortened('text', slide.source.first, context)
  return [{ ...slide, body: shown, notes: sortByOrder([...slide.notes, ...moved]) }]
}

export function setSlideSize(slide: Slide, size: SizeName): Slide {
  return size !== 'normal' ? { ...slide, props: { ...slide.props, size } } : slide
}
