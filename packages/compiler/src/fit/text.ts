import type { TextBox } from '../layouts/definition.ts'
import type { SizeName } from '../measure/heights.ts'
import type { Slide } from '../slide.ts'
import type { FitContext } from './context.ts'
import { CAPTION_TYPE, getColumnBox, LAYOUTS } from '../layouts.ts'
import { isImageBlock } from '../markdown/blocks.ts'
import { body, columns, panel, statement } from '../measure/geometry.ts'
import { measureBlocks } from '../measure/heights.ts'
import { countLines, measureContentWidths, toTextRuns, weights } from '../measure/text-metrics.ts'
import { isParagraph, sortByOrder } from '../slide.ts'
import { applyPosterSize, findPosterSize } from './poster-font-size.ts'
import { condense, isAuthorsChoice } from './shorten-text.ts'
import { countTitleLines, getAvailableHeight } from './title.ts'

const captionGap = 12
/** Largest scale at which a raster image still looks sharp. */
const MAX_IMAGE_SCALE = 1.6

/** Height in px that must remain free at the large size. */
export const SPARE_HEIGHT = 24

function resolveTextBox(slide: Slide): TextBox {
  const { getTextBox = getColumnBox } = LAYOUTS[slide.layout]
  return getTextBox({
    height: getAvailableHeight(slide),
    titleLines: countTitleLines(slide),
    hasSlots: slide.slots.length > 0,
    isSingleParagraph: isSingleDefinition(slide),
  })
}

/** Whether a `name` slide has only one paragraph. */
function isSingleDefinition({ layout, slots, body, plan }: Slide): boolean {
  return layout === 'name' && slots.length === 0 && !plan.actor && body.length === 1 && isParagraph(body[0]!)
}

/** Fits a text slide by reducing the font size, then shortening the text and moving the rest to the notes. */
export function fitText(original: Slide, context: FitContext): Slide[] {
  return fitTextInBox(
    isSingleDefinition(original) ? { ...original, props: { ...original.props, alone: true } } : original,
    context,
  )
    .map(applyImagePanel)
    .map(enlargeSmallImage)
}

function fitTextInBox(slide: Slide, context: FitContext): Slide[] {
  const box = resolveTextBox(slide)
  for (const size of ['large', 'normal', 'small'] as const) {
    const spare = size === 'large' ? SPARE_HEIGHT : 0
    if (
      (size !== 'large' ||
        LAYOUTS[slide.layout].canEnlargeText ||
        (slide.layout === 'name' && slide.slots.length === 0)) &&
      measureBlocks(slide.body, box.width, box.type, size) + spare <= box.height
    ) {
      return [
        applyPosterSize(
          setSlideSize(slide, size),
          size === 'large' && box.type === statement ? findPosterSize(slide.body, box.width, box.height) : undefined,
        ),
      ]
    }
  }
  const { shown, moved } = condense(
    slide.body,
    context.language,
    blocks => measureBlocks(blocks, box.width, box.type, 'normal') <= box.height,
  )
  if (moved.some(isAuthorsChoice))
    context.report.warn(
      slide.source.first,
      'text shortened on its slide; the full text is in the notes',
      'text-shortened',
    )
  return [{ ...slide, body: shown, notes: sortByOrder([...slide.notes, ...moved]) }]
}

/** A wider image would be too small in half a slide. */
const MAX_PANEL_ASPECT_RATIO = 1.35

/** Lets an image that isn't wide fill half the slide, if the title and text fit beside it. */
function applyImagePanel(slide: Slide): Slide {
  const figure = slide.slots[0]?.nodes[0]
  const { width = 0, height = 0, drawing } = figure && isImageBlock(figure) ? (figure.children[0].data ?? {}) : {}
  if (
    slide.layout !== 'picture-text' ||
    drawing ||
    !width ||
    width / height > MAX_PANEL_ASPECT_RATIO ||
    !slide.body.every(isParagraph)
  ) {
    return slide
  }
  for (const size of ['medium', 'normal'] as const) {
    const textHeight = panel.gap + measureBlocks(slide.body, panel.text, body, size)
    const title = panel.titles.find(px => {
      const runs = toTextRuns(slide.title, px, weights.title)
      return (
        measureContentWidths(runs).min <= panel.text &&
        countLines(runs, panel.text) * px * panel.lineHeight + textHeight <= panel.height
      )
    })
    if (title) return setSlideSize({ ...slide, props: { ...slide.props, panel: title } }, size)
  }
  return slide
}

/** Scales up a low-resolution image to use more of its space. */
function enlargeSmallImage(slide: Slide): Slide {
  const figure = slide.slots[0]?.nodes[0]
  const { width = 0, height = 0, drawing } = figure && isImageBlock(figure) ? (figure.children[0].data ?? {}) : {}
  if (
    !width ||
    !height ||
    drawing ||
    slide.props.gallery ||
    !['picture', 'picture-text'].includes(slide.layout) ||
    (figure && isImageBlock(figure) && /\.svg$/i.test(figure.children[0].url))
  ) {
    return slide
  }
  const textHeight =
    slide.layout === 'picture' && slide.body.length > 0
      ? measureBlocks(slide.body, columns.full, CAPTION_TYPE, 'normal') + captionGap
      : 0
  const available = slide.props.panel
    ? panel.picture
    : {
        width: slide.layout === 'picture' ? columns.full : columns.picture,
        height: getAvailableHeight(slide) - textHeight,
      }
  const scale = Math.min(available.width / width, available.height / height, MAX_IMAGE_SCALE)
  return scale > 1 ? { ...slide, props: { ...slide.props, pictureWidth: Math.floor(width * scale) } } : slide
}

export function setSlideSize(slide: Slide, size: SizeName): Slide {
  return size !== 'normal' ? { ...slide, props: { ...slide.props, size } } : slide
}
