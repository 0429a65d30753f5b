import type { RootContent } from 'mdast'
import type { LayoutDefinition, LayoutRole, SlideContent, TextBox } from './layouts/definition.ts'
import type { TypeScale } from './measure/geometry.ts'
import type { Slide } from './slide.ts'
import { hasTextBeside, isExplanation, isNarrowCode, isPanorama } from './layouts/conditions.ts'
import { parseContent } from './layouts/content.ts'
import { pickQuote, pickSentences, pickStatement } from './layouts/pick-blocks.ts'
import { isImageBlock, isLinkList } from './markdown/blocks.ts'
import { body, columns, statement } from './measure/geometry.ts'

function defineLayout(definition: LayoutDefinition): LayoutDefinition {
  return definition
}

const DISPLAY: TypeScale = { size: 24, small: 24, large: 24, lineHeight: 1.36 }
export const CAPTION_TYPE: TypeScale = { size: 18, small: 18, large: 18, lineHeight: 1.4 }

/** The text column next to a figure. */
export function getColumnBox({ height }: { height: number }): TextBox {
  return { width: columns.text, height, type: body }
}

function getStatementBox({ height }: { height: number }): TextBox {
  return { width: columns.full - 28, height, type: statement }
}

/** Every layout that the compiler emits. Each needs a Vue component of the same name. */
export const LAYOUTS = {
  'cover': defineLayout({
    role: 'cover',
    fit: 'text',
    minutes: 0.5,
    title: { size: 60, width: 700, maxLines: 4 },
    getTextBox: ({ titleLines }) => ({
      width: 640,
      height: 552 - 40 - 116 - 20 - titleLines * 60 * 1.02,
      type: DISPLAY,
    }),
  }),
  'section': defineLayout({
    role: 'divider',
    needs: 'a heading',
    fit: 'text',
    minutes: 0.5,
    title: { size: 52, width: 800, maxLines: 2 },
    getTextBox: ({ titleLines }) => ({ width: 720, height: 552 - 258 - 60 - titleLines * 52 * 1.06, type: DISPLAY }),
  }),
  'statement': defineLayout({
    needs: 'a paragraph',
    pick: pickStatement,
    matches: ({ lead, figures }) => figures.length === 0 && lead.length <= 1,
    fit: 'text',
    canMerge: true,
    canEnlargeText: true,
    getTextBox: getStatementBox,
  }),
  'picture-text': defineLayout({
    fit: 'text',
    slot: 'picture',
    getTextBox: getColumnBox,
    matches: ({ figure, lead }) =>
      figure !== undefined && isImageBlock(figure) && !isPanorama(figure) && hasTextBeside(figure, lead),
  }),
  'picture': defineLayout({
    fit: 'text',
    slot: 'picture',
    getTextBox: () => ({ width: columns.full, height: 52, type: CAPTION_TYPE }),
    matches: ({ figure }) => figure !== undefined && isImageBlock(figure),
  }),
  'code-text': defineLayout({
    fit: 'code',
    canMerge: true,
    slot: 'code',
    canEnlargeText: true,
    getTextBox: ({ height }) => ({ width: columns.besideCode, height, type: body }),
    matches: ({ figure, lead }) => figure?.type === 'code' && isNarrowCode(figure.value) && isExplanation(lead),
  }),
  'code': defineLayout({
    fit: 'code',
    canMerge: true,
    matches: ({ figure }) => figure?.type === 'code',
  }),
  'table': defineLayout({
    fit: 'table',
    canMerge: true,
    matches: ({ figure }) => figure?.type === 'table',
  }),
  'quote': defineLayout({
    needs: 'a quotation or a paragraph',
    pick: pickQuote,
    fit: 'quote',
    canMerge: true,
    matches: ({ figure }) => figure?.type === 'blockquote',
  }),
  'links': defineLayout({
    fit: 'list',
    hasList: true,
    matches: ({ figure }) => figure?.type === 'list' && isLinkList(figure),
  }),
  'bullets': defineLayout({
    needs: 'a list or paragraphs',
    pick: pickSentences,
    fit: 'list',
    hasList: true,
    canMerge: true,
    matches: ({ figure }) => figure?.type === 'list',
  }),
  'question': defineLayout({
    role: 'question',
    needs: 'a list of up to five short choices, or none',
    fit: 'list',
    hasList: true,
  }),
  'names': defineLayout({
    fit: 'list',
    hasList: true,
  }),
  'name': defineLayout({
    fit: 'text',
    getTextBox: space =>
      space.isSingleParagraph
        ? getStatementBox(space)
        : { width: space.hasSlots ? columns.text : columns.full, height: space.height, type: body },
  }),
  'comparison': defineLayout({
    fit: 'comparison',
  }),
  'stack': defineLayout({
    fit: 'stack',
    canMerge: true,
  }),
  'end': defineLayout({
    role: 'ending',
    fit: 'text',
    minutes: 0.5,
    title: { size: 60, width: 720, maxLines: 3 },
    getTextBox: () => ({ width: 640, height: 120, type: DISPLAY }),
  }),
}

export type LayoutName = keyof typeof LAYOUTS

export const LAYOUT_NAMES = Object.keys(LAYOUTS) as LayoutName[]

export const SELECTABLE_LAYOUTS = LAYOUT_NAMES.filter(name => LAYOUTS[name].needs ?? LAYOUTS[name].aliasOf)

/** Returns the layout that a name stands for. */
export function resolveLayout(name: LayoutName): LayoutName {
  return LAYOUT_NAMES.find(other => other === LAYOUTS[name].aliasOf) ?? name
}

/** Returns the role of a slide, or of the layout that a config requests. */
export function getRole({ layout }: { layout?: LayoutName }): LayoutRole {
  return (layout && LAYOUTS[layout].role) ?? 'content'
}

function findFallback(content: SlideContent): LayoutName {
  return LAYOUT_NAMES.find(name => LAYOUTS[name].matches?.(content)) ?? 'stack'
}

/** Puts blocks on a slide, in the fallback layout for their kind. */
export function placeBlocks(slide: Slide, blocks: RootContent[]): Slide {
  const content = parseContent(blocks)
  const layout = findFallback(content)
  const { slot } = LAYOUTS[layout]
  if (!slot) return { ...slide, layout, body: blocks, slots: [] }
  // In an article, the sentence after an image is its caption. A verbatim slide keeps it below.
  const closing = slide.isVerbatim && content.closing.length > 0 ? { closing: content.closing.length } : undefined
  return {
    ...slide,
    layout,
    body: [...content.lead, ...content.closing],
    slots: [{ name: slot, nodes: content.figures }],
    props: { ...slide.props, ...closing },
  }
}

/** Returns a slide's blocks in the order that `placeBlocks` takes. */
export function getPlacedBlocks({ body, slots, props }: Slide): RootContent[] {
  return body.toSpliced(body.length - Number(props.closing ?? 0), 0, ...slots.flatMap(({ nodes }) => nodes))
}
