import type { Image, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import { findLinks, isImageBlock, isLabel, isProse } from '../../model/blocks.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { getSlideBlocks, isParagraph } from '../../model/slide.ts'
import { isParent } from '../../model/tree.ts'
import { getLanguageDisplayName } from '../../text/code/resolve-language.ts'
import { title } from '../../text/measure/geometry.ts'
import { capitalizeInline, flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { countWords } from '../../text/prose/terms.ts'
import { countTitleLines } from '../fit/fit-title.ts'
import { removeRepeatedTitle } from '../selection/remove-repeated-title.ts'
import { getCodeTitle } from './code-title.ts'

/**
 * Titles a section's continuation slide after its label or figure if one of them names it, and moves the
 * heading above the title. Any other keeps the heading. The section's question and notes stay on its first slide only.
 * With `isFirstContinuation`, the first slide also continues a section and has no title from the author.
 */
export function assignContinuationTitles(
  slides: Slide[],
  context: SlideContext,
  isFirstContinuation: boolean,
): Slide[] {
  const { article, language } = context
  const retitled = slides.map((slide, i) => removeRepeatedTitle(retitleAt(slide, i), language))
  return retitled.map((slide, i) =>
    prefixDiagramTitle(slide, retitled[slides.findIndex(other => isSameDiagram(other, slides[i]!))]),
  )

  function retitleAt(slide: Slide, i: number): Slide {
    if (i === 0) return isFirstContinuation ? retitle(slide) : slide
    if (slide.id !== slides[0]!.id) return slide

    const continued = { ...slide, config: toContinuationConfig(slide.config) }
    // The author wrote the heading as the title of all this content.
    return article.meta.density === 'slides' ? continued : retitle(continued)
  }
}

function retitle(slide: Slide): Slide {
  // One image of several can't title them all.
  if (slide.props.gallery) return slide

  const labelled = titleByLabel(slide)
  return keepIfTitleFits(labelled ? { ...labelled, hasLabelTitle: true } : titleByFigure(slide)) ?? slide
}

/** A section's question, notes and minutes belong to its first slide. */
export function toContinuationConfig({ ask, notes, minutes, ...config }: SlideConfig): SlideConfig {
  return minutes === undefined ? config : { ...config, minutes: 0 }
}

/** Whether two slides show parts of the same diagram. */
function isSameDiagram(one: Slide, other: Slide): boolean {
  const [a, b] = [one, other].map(({ slots }) => slots.flatMap(({ nodes }) => nodes).find(isImageBlock)?.children[0])
  const isDrawn = a?.data?.drawing !== undefined && b?.data?.drawing !== undefined
  return isDrawn && a.position !== undefined && a.position.start.offset === b.position?.start.offset
}

/** Prefixes the title of a diagram's later part with the diagram's title, if both fit on one line. */
function prefixDiagramTitle(slide: Slide, first: Slide | undefined): Slide {
  if (!first || first === slide || toPlainText(first.title) === toPlainText(slide.title)) return slide
  const named = { ...slide, title: [...first.title, createText(': '), ...slide.title], section: first.section }
  return countTitleLines({ ...named, isPart: false }) === 1 ? named : slide
}

/** Rejects a title that would have to be truncated. */
function keepIfTitleFits(slide: Slide | undefined): Slide | undefined {
  return slide && countTitleLines(slide) <= title.maxLines ? slide : undefined
}

/** Moves the slide's heading above its new title. */
function setTitle(slide: Slide, title: PhrasingContent[]): Slide {
  return { ...slide, title, section: [...slide.section, toPlainText(slide.title)] }
}

/** The name of a programming language is a topic only in a `<summary>`, and a link never is. */
function isTopicLabel(block: RootContent): block is Paragraph {
  const isLink = toPlainText(findLinks(block)) === toPlainText(block)
  const isLanguage = !block.data?.summary && getLanguageDisplayName(toPlainText(block))
  return isLabel(block) && !isLink && !isLanguage
}

function titleByLabel(slide: Slide): Slide | undefined {
  const [first] = slide.body
  if (first && isTopicLabel(first) && slide.body.length + slide.slots.length > 1) {
    const titled = setTitle(slide, stripTrailingColon(first.children[0]))
    return { ...titled, body: slide.body.slice(1), notes: [...slide.notes, first] }
  }

  const paragraphs = slide.body.filter(isProse)
  const [opening] = [...slide.notes.filter(isProse), ...paragraphs].filter(
    ({ data }) => data?.order === first?.data?.order,
  )
  const runIn = opening && !opening.data?.keys && paragraphs.length === 1 && getRunInHeading(opening)
  return runIn ? setTitle(slide, runIn) : undefined
}

function titleByFigure(slide: Slide): Slide | undefined {
  const blocks = getSlideBlocks(slide)
  const figures = blocks.filter(block => !isParagraph(block) || isImageBlock(block))
  const [figure] = figures
  // One of several figures can't title them all.
  if (!figure || figures.length > 1 || slide.slots.length > 1) return undefined
  const figureTitle = getFigureTitle(figure)
  return figureTitle && setTitle(slide, figureTitle)
}

/** Maximum length of a derived title, in characters. */
const MAX_TITLE = 70
const RE_ENDING = /[\s.:;,。：…،؛]+$/

function getFigureTitle(figure: RootContent): PhrasingContent[] | undefined {
  if (figure.type === 'code') return getCodeTitle(figure)
  return isImageBlock(figure) && !figure.data?.hasCaption ? getImageTitle(figure.children[0]) : undefined
}

/** Alt text that an editor or a screenshot tool wrote. */
const RE_PLACEHOLDER =
  /^(?:alt text|image description|enter image|screen ?shot \d|pasted image)|\.(?:png|jpe?g|gif|svg)$/i

/** Derives a title from alt text, unless it is a file name. */
function getImageTitle(image: Image): PhrasingContent[] | undefined {
  const phrase = image.alt?.replace(/\s+/g, ' ').trim() ?? ''
  const name = phrase.replace(RE_ENDING, '')
  const isName = /\p{L}{2,}\s+\p{L}/u.test(name) && getWeightedLength(name) <= MAX_TITLE && !RE_PLACEHOLDER.test(name)
  return isName ? capitalizeInline([createText(name)]) : undefined
}

function stripTrailingColon(bold: PhrasingContent | undefined): PhrasingContent[] {
  const children = bold && isParent(bold) ? bold.children : []
  return sliceInline(children, 0, flattenInline(children).replace(RE_ENDING, '').length)
}

/** Counts characters. CJK characters count twice. */
function getWeightedLength(phrase: string): number {
  return (
    phrase.length +
    (phrase.match(/[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/gu)?.length ?? 0)
  )
}

/** Returns the bold words that open a paragraph as its heading. One word, such as "Note:", names no topic. */
export function getRunInHeading({ children: [bold, after] }: Paragraph): PhrasingContent[] | undefined {
  if (bold?.type !== 'strong' || !after) return undefined
  const text = flattenInline(bold.children)
  const isHeading = /[.:：]\s*$/.test(text) || /^\s*[:：]/.test(flattenInline([after]))
  return isHeading && countWords(text) > 1 && getWeightedLength(text) <= MAX_TITLE
    ? stripTrailingColon(bold)
    : undefined
}
