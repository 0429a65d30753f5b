import type { RootContent } from 'mdast'
import type { LayoutName } from '../../model/deck-config.ts'
import type { SelectableLayout } from '../../model/selectable-layouts.ts'
import type { Slide } from '../../model/slide.ts'
import type { TypeScale } from '../../text/measure/geometry.ts'
import type { LayoutDefinition, LayoutRole, SlideContent, TextBox } from './definition.ts'
import { isImageBlock, isLinkList } from '../../model/blocks.ts'
import { body, caption, columns, gaps } from '../../text/measure/geometry.ts'
import { pickQuote, pickSentences, pickStatement } from '../selection/pick-blocks.ts'
import { NOTE_TYPE } from '../title-slides/measure.ts'
import { arrangeBars } from './bars.ts'
import { arrangeCards } from './cards.ts'
import { arrangeCodeCallouts } from './code-callouts.ts'
import { arrangeCodeDrawing } from './code-drawing.ts'
import { arrangeCodePair, arrangeTallCode, arrangeTerminal } from './code.ts'
import { parseContent } from './content.ts'
import { arrangeFigure, arrangeFigures } from './figures.ts'
import { arrangeFormula } from './formula.ts'
import { arrangeGallery, canShareSlide, captionWithAltText } from './gallery.ts'
import {
  arrangeHalfPhoto,
  arrangeImageBesideText,
  arrangePhoto,
  arrangePlaceholder,
  hasTextBesideImage,
} from './images.ts'
import { arrangeLinks, arrangeLongList, arrangeShortList } from './lists.ts'
import { getCaptionHeight, hasLongText } from './measure.ts'
import { arrangeProsAndCons } from './pros-cons.ts'
import { arrangeQuestion } from './question.ts'
import { arrangeQuote } from './quote.ts'
import { arrangeStatement } from './statement.ts'
import { arrangeStepRows, arrangeSteps } from './steps.ts'
import { arrangeTimeline } from './timeline.ts'

/** A layout that authors can select says what it needs. No other layout does. */
type Selectable = LayoutDefinition & { needs: string }
type Automatic = LayoutDefinition & { needs?: never }
type LayoutTable = { [Name in LayoutName]: Name extends SelectableLayout ? Selectable : Automatic }

function defineLayout<T extends LayoutDefinition>(definition: NoInfer<T>): T {
  return definition
}

function defineList(needs: string, arrange: LayoutDefinition['arrange'], pick?: LayoutDefinition['pick']): Selectable {
  return { needs, arrange, pick, hasList: true, hasCaption: true }
}

function defineSideList(...args: Parameters<typeof defineList>): Selectable {
  return { ...defineList(...args), hasSideTitle: true }
}

const CAPTION: TypeScale = { size: caption.size, small: caption.size, lineHeight: caption.lineHeight }

/** The text column next to a figure. */
export function getColumnBox({ height }: { height: number }): TextBox {
  return { width: columns.text, height, type: body }
}

/** Every layout, in the order in which they are tried. Each needs a Vue component of the same name. */
export const LAYOUTS: LayoutTable = {
  'cover': defineLayout({
    role: 'cover',
    fit: 'text',
    minutes: 0.5,
    title: { size: 44, width: columns.full, maxLines: 4 },
    getTextBox: () => ({ width: columns.full, height: 0, type: NOTE_TYPE }),
  }),
  'section': defineLayout({
    role: 'divider',
    needs: 'a heading',
    fit: 'text',
    minutes: 0.5,
    title: { size: 38, width: 758, maxLines: 3 },
    getTextBox: () => ({ width: 758, height: 170, type: NOTE_TYPE }),
  }),
  'question': defineLayout({
    role: 'question',
    needs: 'a list of up to five short choices, or none',
    arrange: arrangeQuestion,
    fit: 'list',
    hasList: true,
  }),
  'timeline': defineList('three to six `**2024** – text` items of about 8 words', arrangeTimeline),
  'figure': defineList('one `- **64×** text` item of up to 18 words', arrangeFigure),
  'figures': defineList('two to four `- **64×** text` items of about 16 words', arrangeFigures),
  'steps': defineList('two to five `1. **Name** – text` items of about 10 words', arrangeSteps),
  'step-rows': defineSideList('two to six items of about 10 words, and a title without long words', arrangeStepRows),
  'cards': defineList('two to six `- **Name** – text` items, with about 50 words in all', arrangeCards),
  'pros-cons': defineLayout({
    needs: '`**Pros**`, a list, `**Cons**` and a list, with about four items of 9 words each',
    arrange: arrangeProsAndCons,
    hasCaption: true,
  }),
  'short-list': defineSideList(
    'two to seven items of about 9 words, and a title without long words',
    arrangeShortList,
    pickSentences,
  ),
  'long-list': defineSideList('two to six sentences, with about 75 words in all', arrangeLongList, pickSentences),
  'links': defineLayout({
    needs: 'a list',
    arrange: arrangeLinks,
    hasSideTitle: true,
    matches: ({ figure }) => figure?.type === 'list' && isLinkList(figure),
    fit: 'list',
    hasList: true,
    hasCaption: true,
  }),
  'bullets': defineLayout({
    needs: 'a list or paragraphs',
    pick: pickSentences,
    matches: ({ figure }) => figure?.type === 'list',
    fit: 'list',
    hasList: true,
    hasCaption: true,
    canMerge: true,
  }),
  'terminal': defineLayout({
    needs: 'a code block of up to 9 lines and 75 columns',
    arrange: arrangeTerminal,
    hasCaption: true,
  }),
  'tall-code': defineLayout({
    needs: 'a code block of up to 20 lines and 60 columns, and a title without long words',
    arrange: arrangeTallCode,
    hasSideTitle: true,
    hasCaption: true,
  }),
  'code-pair': defineLayout({
    arrange: arrangeCodePair,
    hasCaption: true,
    hasCodeLabels: true,
    usesBottomMargin: true,
  }),
  'code-callouts': defineLayout({
    arrange: arrangeCodeCallouts,
    hasList: true,
    hasCaption: true,
    hasCodeLabels: true,
    sharesClicks: true,
    usesBottomMargin: true,
  }),
  'code-drawing': defineLayout({
    needs: 'a code block of about 12 lines of 38 characters, then a `.drawing.svg`, and no list or pause',
    arrange: arrangeCodeDrawing,
    hasCaption: true,
    hasCodeLabels: true,
    sharesClicks: true,
    placesImage: true,
    joinsImage: true,
  }),
  'code': defineLayout({
    needs: 'a code block',
    matches: ({ figure }) => figure?.type === 'code',
    fit: 'code',
    hasCaption: true,
    canMerge: true,
  }),
  'bars': defineLayout({
    needs: 'a two-column table with short labels, and two to six plain, non-negative amounts of one unit',
    arrange: arrangeBars,
    hasCaption: true,
  }),
  'table': defineLayout({
    needs: 'a table',
    matches: ({ figure }) => figure?.type === 'table',
    fit: 'table',
    hasCaption: true,
    canMerge: true,
  }),
  'quote': defineLayout({
    needs: 'a quotation or a paragraph',
    pick: pickQuote,
    arrange: arrangeQuote,
    matches: ({ figure }) => figure?.type === 'blockquote',
    fit: 'quote',
    hasCaption: true,
    canMerge: true,
  }),
  'formula': defineLayout({ needs: 'one display formula', arrange: arrangeFormula, hasCaption: true }),
  'photo': defineLayout({
    needs: 'an image, and at most two lines of text',
    arrange: arrangePhoto,
    hasCaption: true,
    slot: 'picture',
  }),
  'photo-half': defineLayout({
    needs: 'one photo, at most about 40 words of text or list items, and no pause',
    arrange: arrangeHalfPhoto,
    hasSideTitle: true,
    hasList: true,
    joinsImage: true,
    slot: 'picture',
  }),
  'picture-text': defineLayout({
    needs: 'an image and text',
    arrange: arrangeImageBesideText,
    hasSideTitle: true,
    matches: hasTextBesideImage,
    fit: 'text',
    getTextBox: getColumnBox,
    hasList: true,
    slot: 'picture',
  }),
  'picture': defineLayout({
    needs: 'an image',
    matches: ({ figure }) => figure !== undefined && isImageBlock(figure),
    fit: 'text',
    getTextBox: () => ({ width: columns.full, height: getCaptionHeight(3) + gaps.paragraph, type: CAPTION }),
    hasCaption: true,
    slot: 'picture',
  }),
  'placeholder': defineLayout({ arrange: arrangePlaceholder, hasCaption: true }),
  'statement': defineLayout({
    needs: 'a paragraph',
    pick: pickStatement,
    arrange: arrangeStatement,
    matches: ({ lead, figures }) => figures.length === 0 && lead.length <= 1,
    fit: 'text',
    // What fits here also fits in the title font, at the smallest size.
    getTextBox: () => ({ width: 790, height: 320, type: CAPTION }),
    canMerge: true,
  }),
  'comparison': defineLayout({ fit: 'comparison', hasCaption: true, hasCodeLabels: true }),
  'stack': defineLayout({ fit: 'stack', canMerge: true, hasCodeLabels: true }),
  'end': defineLayout({
    role: 'ending',
    fit: 'text',
    minutes: 0.5,
    title: { size: 44, width: columns.full, maxLines: 3 },
    getTextBox: () => ({ width: columns.full, height: 170, type: NOTE_TYPE }),
  }),
  'takeaways': defineLayout({
    role: 'ending',
    hasList: true,
    // Only content that fits gets this layout.
    fit: 'text',
    getTextBox: () => ({ width: columns.full, height: Infinity, type: NOTE_TYPE }),
  }),
}

export const LAYOUT_NAMES = Object.keys(LAYOUTS) as LayoutName[]

/** Returns the definition of the layout that a config requests, if it requests one. */
export function getRequestedLayout({ layout }: { layout?: LayoutName }): LayoutDefinition | undefined {
  return layout && LAYOUTS[layout]
}

/** Returns the role of a slide, or of the layout that a config requests. */
export function getRole({ layout }: { layout?: LayoutName }): LayoutRole {
  return (layout && LAYOUTS[layout].role) ?? 'content'
}

/** Whether a slide ends the talk. Any slides after it are the appendix. */
export function isEnding(slide: Slide): boolean {
  return getRole(slide) === 'ending' || slide.props.finalClaim === true
}

function findFallback(content: SlideContent): LayoutName {
  const name = LAYOUT_NAMES.find(name => LAYOUTS[name].matches?.(content)) ?? 'stack'
  return LAYOUTS[name].hasCaption && !LAYOUTS[name].slot && hasLongText(content) ? 'stack' : name
}

/** Puts blocks on a slide, in the fallback layout for their kind. */
export function placeBlocks(slide: Slide, blocks: RootContent[]): Slide {
  const content = parseContent(blocks)
  const layout = findFallback(content)
  const { slot } = LAYOUTS[layout]
  const images = content.figures.filter(isImageBlock)
  if (images.length === content.figures.length && canShareSlide(images.map(({ children }) => children[0])))
    return { ...slide, ...arrangeGallery(captionWithAltText(images)), body: [...content.lead, ...content.closing] }
  if (!slot) return { ...slide, layout, body: blocks, slots: [] }
  // In an article, the sentence after an image is its caption. A verbatim slide or a drawing keeps it below.
  const keepsOrder = slide.isVerbatim || images.some(({ children }) => children[0].data?.svgDrawing)
  const closing = keepsOrder && content.closing.length > 0 ? { closing: content.closing.length } : undefined
  return {
    ...slide,
    layout,
    body: blocks.filter(block => !isImageBlock(block)),
    slots: [{ name: slot, nodes: images }],
    props: { ...slide.props, ...closing },
  }
}

/** Returns a slide's blocks in the order that `placeBlocks` takes. */
export function getPlacedBlocks({ body, slots, props }: Slide): RootContent[] {
  return body.toSpliced(body.length - Number(props.closing ?? 0), 0, ...slots.flatMap(({ nodes }) => nodes))
}
