import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { FitContext } from './context.ts'
import { isParagraph, sortByOrder } from '../../model/slide.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { measureCaption } from '../layouts/measure.ts'
import { getColumnBox, LAYOUTS } from '../layouts/registry.ts'
import { condense, isAuthorsChoice } from '../selection/shorten-text.ts'
import { getAvailableHeight } from './fit-title.ts'

/** Height in px that must remain free at the large size. */
export const SPARE_HEIGHT = 24

/** Fits a text slide by reducing the font size, then shortening the text and moving the rest to the notes. */
export function fitText(slide: Slide, context: FitContext): Slide[] {
  const { getTextBox = getColumnBox } = LAYOUTS[slide.layout]
  const box = getTextBox({ height: getAvailableHeight(slide) })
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

/** Share of the available height that the text above a figure may take. */
const MAX_LEAD_SHARE = 0.4

/** The text above a figure. */
export interface Lead {
  shown: RootContent[]
  /** For the notes. */
  moved: RootContent[]
  height: number
}

/** Fits the blocks of a slide's body, other than its figure, into their share of the height. */
export function fitLead({ body }: Slide, availableHeight: number, context: FitContext, figure?: RootContent): Lead {
  const blocks = body.filter(block => block !== figure)
  if (blocks.length === 0) return { shown: [], moved: [], height: 0 }

  const measure = (some: RootContent[]) => measureCaption(some.filter(isParagraph))
  const { shown, moved } = condense(blocks, context.language, some => measure(some) <= availableHeight * MAX_LEAD_SHARE)
  return { shown, moved, height: measure(shown) }
}

export function setSlideSize(slide: Slide, size: SizeName): Slide {
  return size !== 'normal' ? { ...slide, props: { ...slide.props, size } } : slide
}

export function reportShortened(what: string, line: number, { report }: FitContext): void {
  report.warn(line, `${what} shortened on its slide; the full text is in presenter mode`, 'text-shortened')
}
