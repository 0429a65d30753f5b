/** Footnotes and image credits appear at the foot of the slide that has their mark. The lengths are those of footer.css. */
import type { Code, List, Nodes, Paragraph, PhrasingContent } from 'mdast'
import type { Math } from '../../model/mdast.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { createText, toPlainText, withData } from '../../model/nodes.ts'
import { createParagraph, getSlideBlocks, isIllustrated } from '../../model/slide.ts'
import { renderFormula } from '../../text/math/render-formula.ts'
import { columns } from '../../text/measure/geometry.ts'
import { measureInlineHeight } from '../../text/measure/heights.ts'
import { sliceInline } from '../../text/prose/split-sentences.ts'
import { truncateInline } from '../../text/prose/truncate-inline.ts'
import { replaceImagesWithAlt } from '../../transform/images/alt-text.ts'
import { findFootnoteNumbers, listPublicBlocks } from '../../transform/public-content.ts'
import { splitCredits } from '../layouts/credits.ts'
import { getRole, LAYOUTS } from '../layouts/registry.ts'
import { fitsOnOneSlide } from './fit-slide.ts'
import { fitWithPinnedText } from './keep-pinned-text.ts'
import { reuseFit } from './reuse-fit.ts'

const TYPE = { size: 16, lineHeight: 21 }
/** What the space around the footnotes takes from the body, in px. */
const PADDING = 14
const MAX_HEIGHT = PADDING + 5 * TYPE.lineHeight
/** What the widest side column leaves, in px. */
const WIDTH_BESIDE_COLUMN = 440
/** More footnotes than this share their lines. */
const MAX_PARAGRAPHS = 4
/** The lengths to which all of a slide's footnotes are cut, in turn, until they fit. */
const LENGTH_CAPS = [Infinity, 500, 340, 220, 160, 105, 70, 40]

type FootnoteTexts = ReadonlyMap<number, PhrasingContent[]>

/** Returns each public footnote as one paragraph that starts with its number. */
function collectTexts({ article }: TransformContext): FootnoteTexts {
  const texts = new Map<number, PhrasingContent[]>()
  if (!article.tree.children.some(({ data }) => data?.footnote)) return texts
  for (const block of listPublicBlocks(article)) {
    const number = block.data?.footnote
    if (number === undefined || block.data?.isUnreferenced) continue
    const content = flattenToLine(replaceImagesWithAlt(block))
    const start = texts.get(number)
    const label: PhrasingContent = { type: 'strong', children: [createText(String(number))] }
    const prefixLength = `[${number}] `.length
    texts.set(
      number,
      start
        ? [...start, createText(' '), ...content]
        : [label, createText('\u00A0'), ...sliceInline(content, prefixLength, Infinity)],
    )
  }
  return texts
}

function listFootnotes(slide: Slide, texts: FootnoteTexts): PhrasingContent[][] {
  const blocks = getSlideBlocks(slide)
  const credits = blocks.map(({ data }) => data?.credit).filter(credit => credit !== undefined)
  const numbers = new Set(
    texts.size > 0 ? [...slide.title, ...blocks, ...credits.flat()].flatMap(findFootnoteNumbers) : [],
  )
  // A footnote can refer to another.
  for (const number of numbers)
    texts
      .get(number)
      ?.flatMap(findFootnoteNumbers)
      .forEach(next => numbers.add(next))
  const footnotes = [...numbers].sort((a, b) => a - b).map(number => texts.get(number))
  return [...credits, ...footnotes].filter(text => text !== undefined)
}

function measureFootnotes(paragraphs: Paragraph[], width: number): number {
  const leading = TYPE.lineHeight / TYPE.size
  return paragraphs.reduce(
    (sum, { children }) => sum + Math.round(measureInlineHeight(children, width, TYPE.size, leading)),
    PADDING,
  )
}

/** Returns undefined if there are too many to show even the start of each. */
function layOutFootnotes(footnotes: PhrasingContent[][], maxHeight: number) {
  for (const cap of LENGTH_CAPS) {
    const cut = footnotes.map(text => truncateInline(text, cap))
    const rows = cut.length > MAX_PARAGRAPHS ? [joinParts(cut, ' · ')] : cut
    const paragraphs = rows.map(row => createParagraph(row))
    const height = measureFootnotes(paragraphs, columns.full)
    if (height <= maxHeight)
      return { paragraphs, height, sideHeight: measureFootnotes(paragraphs, WIDTH_BESIDE_COLUMN) }
  }
  return undefined
}

/** Fits a fitted slide again. Returns undefined if the footnotes would cost it any of its content. */
function refitAboveFootnotes(slide: Slide, { language }: { language: string }): Slide[] | undefined {
  const { size, columns, codeSize, denseCode, formulaScale, ...props } = slide.props
  const reset = { ...slide, props: size === 'dense' ? { ...props, size } : props }
  if (slide.isVerbatim && !fitsOnOneSlide(reset, language)) return undefined
  const report = createReporter('')
  const parts = fitWithPinnedText(reset, { language, report })
  return report.warnings.length === 0 ? parts : undefined
}

/** Makes room for footnotes, and splits a slide further if necessary. `slide: this` directives have their slides by now. */
export function reserveFootnoteSpace(slides: Slide[], context: TransformContext): Slide[] {
  const texts = collectTexts(context)
  return slides.flatMap(slide => {
    const footnotes = listFootnotes(slide, texts)
    // Title slides and scenes need their whole height.
    const hasFrame = ['content', 'question'].includes(getRole(slide)) && !isIllustrated(slide)
    const isShown = !slide.directives?.some(({ text }) => text)
    const space = footnotes.length > 0 && hasFrame && isShown && layOutFootnotes(footnotes, MAX_HEIGHT)
    if (!space) return [slide]

    const reserved = { ...slide, footnoteHeight: space.height, sideFootnoteHeight: space.sideHeight }
    const parts = reuseFit('footnotes', refitAboveFootnotes, reserved, context)
    return parts ? parts.map((part, at) => ({ ...part, directives: at === 0 ? slide.directives : [] })) : [slide]
  })
}

/**
 * Moves an outline's credit from the text to its image, where an article's already is. It runs after the layout is
 * chosen, so that the slide keeps that layout.
 */
export function attachCredit(slide: Slide, language: string): Slide {
  const [image, ...others] = slide.slots[0]?.nodes ?? []
  if (!slide.isVerbatim || !LAYOUTS[slide.layout].slot || !image || !isImageBlock(image)) return slide

  const { text, credits } = splitCredits(slide.body, language)
  const { drawing, svgDrawing } = image.children[0].data ?? {}
  // A diagram's stage reaches the bottom edge.
  if (credits.length === 0 || (drawing && !svgDrawing)) return slide

  const credit = joinParts(credits, ' · ')
  const nodes = [withData(image, { credit }), ...others]
  const closing = slide.body.slice(slide.body.length - Number(slide.props.closing ?? 0))

  return {
    ...slide,
    body: text,
    slots: slide.slots.with(0, { name: 'picture', nodes }),
    footnoteHeight: (slide.footnoteHeight ?? 0) + measureFootnotes([createParagraph(credit)], columns.full),
    props: {
      ...slide.props,
      caption: slide.props.caption ? text.length : 0,
      closing: splitCredits(closing, language).text.length,
    },
  }
}

/** Puts the footnotes in the space that was reserved for them, and reports those that it can't hold. */
export function addFootnotes(slides: Slide[], context: TransformContext): Slide[] {
  const texts = collectTexts(context)
  return slides.map(slide => {
    const footnotes = listFootnotes(slide, texts)
    if (footnotes.length === 0) return slide
    const { paragraphs = [], height, sideHeight } = layOutFootnotes(footnotes, slide.footnoteHeight ?? 0) ?? {}
    const shown = toPlainText(paragraphs)
    if (!footnotes.every(text => shown.includes(toPlainText(text)))) {
      const message = "a footnote or credit doesn't fit on its slide; the full text is in presenter mode"
      context.report.notify(slide.source.first, message, 'text-shortened')
    }

    const footnoteHeight = LAYOUTS[slide.layout].hasSideTitle && slide.props.titleSize ? sideHeight : height
    return footnoteHeight ? { ...slide, footnotes: paragraphs, props: { ...slide.props, footnoteHeight } } : slide
  })
}

function joinParts(parts: PhrasingContent[][], separator: string): PhrasingContent[] {
  return parts.flatMap(part => [createText(separator), ...part]).slice(1)
}

function flattenList({ children, ordered, start }: List): PhrasingContent[] {
  const items = children.map((item, index) => {
    const marker = ordered ? `(${(start ?? 1) + index})` : '•'
    return [createText(`${marker}\u00A0`), ...flattenToLine(item)]
  })
  return joinParts(items, ' ')
}

function flattenCode({ value }: Code): PhrasingContent[] {
  const lines = value.split('\n').filter(line => line.trim() !== '')
  return joinParts(
    lines.map(line => [{ type: 'inlineCode', value: line.trim() }]),
    ' ',
  )
}

/** Some TeX, such as `\tag`, is valid only in a display formula. */
function flattenFormula({ value, data }: Math): PhrasingContent[] {
  const inline = renderFormula({ tex: value, source: value, isDisplay: false }, new Map())
  return [inline ? { type: 'inlineMath', value: inline.tex, data: inline } : createText(data.words)]
}

/** Returns a block's content as running text. */
function flattenToLine(node: Nodes): PhrasingContent[] {
  switch (node.type) {
    case 'paragraph':
    case 'heading':
    case 'tableCell':
      return node.children
    case 'list':
      return flattenList(node)
    case 'table':
      return joinParts(node.children.map(flattenToLine), '; ')
    case 'tableRow':
      return joinParts(node.children.map(flattenToLine), ', ')
    case 'blockquote':
    case 'listItem':
      return joinParts(node.children.map(flattenToLine), ' ')
    case 'code':
      return node.data?.drawn ? [] : flattenCode(node)
    case 'math':
      return flattenFormula(node)
    default:
      return []
  }
}
