import type { Html, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from './context.ts'
import { isIllustrated } from '../../model/slide.ts'
import { findCodeLabel } from '../../text/code/code-label.ts'
import { escapeSyntax } from '../../text/escape-syntax.ts'
import { readBarValues } from '../layouts/bar-values.ts'
import { parseContent, restoreListItem } from '../layouts/content.ts'
import { expandFullDrawing } from '../layouts/full-drawing.ts'
import { getDiagramProps } from '../layouts/images.ts'
import { LAYOUTS } from '../layouts/registry.ts'
import { arrangeListItems, arrangeSlide } from './arrange-slide.ts'
import { fitInFallbackLayout } from './fit-slide.ts'
import { attachCredit } from './footnotes.ts'
import { growCode } from './grow-code.ts'
import { reuseFit } from './reuse-fit.ts'

function arrangeOrFit(slide: Slide, context: FitContext): Slide | Slide[] {
  return arrangeSlide(slide, context.language) ?? fitInFallbackLayout(slide, context)
}

/** Gives fitted slides their final layouts, and reports the requests that their content didn't suit. */
export function applyLayouts(fitted: Slide[], { language, report }: FitContext): Slide[] {
  const context = { language, report }
  const items = arrangeListItems(fitted, language)
  const slides = fitted
    .flatMap(
      slide => items.get(slide) ?? (slide.isArranged ? reuseFit('arrange', arrangeOrFit, slide, context) : slide),
    )
    .map(slide => attachCredit(slide, language))
    .map(expandFullDrawing)
    .map(growCode)
    .map(addFrameProps)
    .map(addCodeTitles)
    .map(markPlaceholders)
    .map(addRightChoices)
    .map(slide => ({ ...slide, body: slide.body.map(restoreListItem), notes: slide.notes.map(restoreListItem) }))
  reportUnmetRequests(slides, context)
  return slides
}

/** Tells the layout's component how many blocks are its caption and its closing line, and whether it shows only output. */
function addFrameProps(slide: Slide): Slide {
  const { body, slots, props } = slide
  if (isIllustrated(slide)) return slide
  const { lead, figures, closing } = parseContent(body)
  const below = Number(props.closing ?? closing.length)
  const counts =
    LAYOUTS[slide.layout].hasCaption && figures.length + slots.length > 0
      ? { caption: slots.length > 0 ? lead.length - below : lead.length, closing: below }
      : { caption: props.caption, closing: 0 }
  const { caption: _, closing: __, ...others } = props
  const used = Object.fromEntries(Object.entries(counts).flatMap(([key, count]) => (count ? [[key, count]] : [])))
  const diagram = getDiagramProps(slide, body.slice(body.length - below))
  const isOutput = figures.length > 0 && figures.every(block => block.type === 'code' && block.meta === 'output')
  return { ...slide, props: { ...others, ...used, ...diagram, ...(isOutput && { cellOutput: true }) } }
}

/** Tells the question layout which choices are correct, unless they were split over several slides. */
function addRightChoices(slide: Slide): Slide {
  const list = slide.layout === 'question' ? slide.body.find(block => block.type === 'list') : undefined
  const key = list?.data?.answerKey?.length === list?.children.length ? list?.data?.answerKey : undefined
  const rightChoices = key?.flatMap((isRight, index) => (isRight ? [index] : [])) ?? []
  if (rightChoices.length === 0) return slide
  return { ...slide, props: { ...slide.props, rightChoices, ...(slide.isVerbatim && { revealsAnswer: true }) } }
}

/** Puts a label above each titled code block that shares its slide. The code layouts have a bar for theirs. */
function addCodeTitles(slide: Slide): Slide {
  if (!LAYOUTS[slide.layout].hasCodeLabels) return slide
  const addTitles = (blocks: RootContent[]) =>
    blocks.flatMap((block, at): RootContent[] => {
      const title = findCodeLabel(block, blocks[at - 1])
      if (!title) return [block]
      const { startsClick, ...data } = block.data ?? {}
      const label = `<p class="code-title">${escapeSyntax(title)}</p>`
      return [
        { type: 'html', value: label, data: { order: data.order, startsClick } },
        { ...block, data } as RootContent,
      ]
    })
  return {
    ...slide,
    body: addTitles(slide.body),
    slots: slide.slots.map(slot => ({ ...slot, nodes: addTitles(slot.nodes) })),
  }
}

/** Lets the styles frame the placeholder of an image that shares its slide. The placeholder layout has its own frame. */
function markPlaceholders(slide: Slide): Slide {
  if (slide.layout === 'placeholder') return slide

  function mark(block: RootContent): RootContent {
    if (block.type !== 'paragraph' || !block.data?.missing) return block
    const start: Html = { type: 'html', value: '<span class="missing-image">' }
    return { ...block, children: [start, ...block.children, { type: 'html', value: '</span>' }] }
  }

  const slots = slide.slots.map(slot => ({ ...slot, nodes: slot.nodes.map(mark) }))
  return { ...slide, body: slide.body.map(mark), slots }
}

function reportUnmetRequests(slides: Slide[], { language, report }: FitContext): void {
  const getRequest = ({ id, config }: Slide) => `${id}\n${config.layout}`
  const settled = new Set(
    slides.filter(({ layout, config }) => !config.layout || layout === config.layout).map(getRequest),
  )
  for (const slide of slides) {
    const name = slide.config.layout
    const needs = name && LAYOUTS[name].needs
    if (!name || !needs || settled.has(getRequest(slide))) continue
    settled.add(getRequest(slide))

    const unreadable = name === 'bars' ? readBarValues(parseContent(slide.body).figure, language).unreadable : undefined
    const problem = unreadable ? `can't read "${unreadable}" as a number` : "doesn't suit this content"
    const message = `layout ${name} ${problem}, so ${slide.layout} is used. It needs ${needs}`
    // Any content that doesn't suit one fallback layout gets another, so little is lost.
    const isFallback = LAYOUTS[name].fit !== undefined
    if (isFallback || (slide.isVerbatim && !unreadable))
      report.notify(slide.source.first, message, 'layout-not-suitable')
    else report.warn(slide.source.first, message, 'layout-not-suitable')
  }
}
