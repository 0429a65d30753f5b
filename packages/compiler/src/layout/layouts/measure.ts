/** Measurements that several layouts share. Heights are in px, and match packages/client/src/styles/layouts/. */
import type { Paragraph, PhrasingContent } from 'mdast'
import type { DisplayWeight } from '../../text/measure/display-text.ts'
import type { SlideContent, SlideSpace } from './definition.ts'
import { toPlainText } from '../../model/nodes.ts'
import { sum } from '../../model/sum.ts'
import { countDisplayLines, countTrackedLines, measureDisplayWidths } from '../../text/measure/display-text.ts'
import { body, bodyBottom, caption, closingLine, columns, title } from '../../text/measure/geometry.ts'
import { measureExtraHeight, measureInlineHeight } from '../../text/measure/heights.ts'
import {
  countLines,
  measureContentWidths,
  measureLongestPhrase,
  toTextRuns,
  weights,
} from '../../text/measure/text-metrics.ts'

/** The height between the top and bottom margins. */
export function getFullHeight({ footnoteHeight }: SlideSpace): number {
  return bodyBottom - title.top - footnoteHeight
}

/** The text widths of the frame that has its title at the side. */
export const SIDE = { title: 284, body: 504 } as const

const RE_UNSPACED_SCRIPT = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/u

/** Chinese and Japanese lines can't start with punctuation, which takes a character along from the line before. */
function getUsableWidth(children: PhrasingContent[], size: number, width: number): number {
  return RE_UNSPACED_SCRIPT.test(toPlainText(children)) ? width - size / 2 : width
}

/** Height of running text. Infinity if a word would have to break. */
export function measureText(
  children: PhrasingContent[],
  size: number,
  width: number,
  leading: number,
  weight: number = weights.text,
): number {
  if (children.length === 0) return 0
  const runs = toTextRuns(children, size, weight)
  // Only the smallest size may break a Japanese phrase.
  if ((size > body.small ? measureLongestPhrase(runs) : measureContentWidths(runs).min) > width) return Infinity
  const lines = countLines(runs, getUsableWidth(children, size, width))
  return (lines * leading + measureExtraHeight(children, lines, leading)) * size
}

interface DisplayOptions {
  leading?: number
  weight?: DisplayWeight
  maxLines?: number
  canBreakWords?: boolean
}

/** Height of text in the title font. Infinity if it has too many lines, or if a word would have to break. */
export function measureDisplay(
  children: PhrasingContent[],
  size: number,
  width: number,
  { leading = title.lineHeight, weight = 'title', maxLines = Infinity, canBreakWords = false }: DisplayOptions = {},
): number {
  const lines = countDisplayLines(children, size, getUsableWidth(children, size, width), weight)
  if (lines > maxLines) return Infinity
  if (!canBreakWords && measureDisplayWidths(children, size, weight).min > width) return Infinity

  return (lines * leading + measureExtraHeight(children, lines, leading)) * size
}

/** Returns the largest size at which the title above a picture has one line. */
export function findOneLineTitleSize(children: PhrasingContent[]): number | undefined {
  return [title.size, 34, 32].find(size => countTrackedLines(children, size, columns.full) === 1)
}

function measureParagraphs(blocks: Paragraph[], width: number, type: typeof caption | typeof closingLine): number {
  return sum(blocks.map(({ children }) => type.gap + measureInlineHeight(children, width, type.size, type.lineHeight)))
}

/** Height of the text below the title, including the space above it. */
export function measureCaption(lead: Paragraph[], width: number = columns.full): number {
  return measureParagraphs(lead, width, caption)
}

/** Height of the text below the figure, including the space above it. */
export function measureClosing(closing: Paragraph[], width: number = columns.full): number {
  return measureParagraphs(closing, width, closingLine)
}

/** Height of a caption with this many lines. */
export function getCaptionHeight(lines: number): number {
  return caption.gap + lines * caption.size * caption.lineHeight + 1
}

/** Whether the text around a figure is more than a caption and a closing line. */
export function hasLongText({ lead, closing }: SlideContent): boolean {
  return (
    closing.length > 0 && (measureCaption(lead) > getCaptionHeight(3) || measureClosing(closing) > getCaptionHeight(4))
  )
}

/** The height that a title at the top, the caption and the closing line leave. */
export function getFigureHeight({ lead, closing }: SlideContent, { height }: SlideSpace): number {
  return height - measureCaption(lead) - measureClosing(closing)
}

/** The height that the closing line leaves next to a title at the side. */
export function getSideFigureHeight({ closing }: SlideContent, space: SlideSpace): number {
  return getFullHeight(space) - measureClosing(closing, SIDE.body)
}

/** The extra space between a title at the side and its caption. */
const SIDE_CAPTION_GAP = 10
const SIDE_TITLE_SIZES = [44, 38, 32]

/** Finds the largest size at which the title and its caption fit in a side column. Only the smallest may be tall. */
export function findSideTitleSize(
  { lead }: SlideContent,
  space: SlideSpace,
  width: number = SIDE.title,
  sizes = SIDE_TITLE_SIZES,
): number | undefined {
  const captionWords = lead.map(({ children }) => measureText(children, caption.size, width, caption.lineHeight))
  const below = SIDE_CAPTION_GAP + Math.max(measureCaption(lead, width), ...captionWords)
  return sizes.find(
    size =>
      measureDisplay(space.title, size, width, { maxLines: size === sizes.at(-1) ? 6 : 4 }) + below <=
      getFullHeight(space),
  )
}

/** Height that stays free unless the text has its smallest size. */
const BREATHING_ROOM = 16
/** A name stands out from its text if it is this much larger. */
const NAME_RATIO = 1.25

/**
 * Finds the largest text size that fits, and the largest name size that goes with it.
 * @param names name sizes, largest first
 * @param texts text sizes, largest first
 * @param getSpareHeight the height that is left at these sizes: negative if they don't fit
 */
export function findSizes(
  names: number[],
  texts: number[],
  getSpareHeight: (name: number, text: number) => number,
): { name: number; text: number } | undefined {
  for (const text of texts) {
    const [minName, minSpare] = text === texts.at(-1) ? [text + 1, 0] : [text * NAME_RATIO, BREATHING_ROOM]
    const name = names.find(name => name >= Math.min(minName, names[0] ?? 0) && getSpareHeight(name, text) >= minSpare)
    if (name) return { name, text }
  }
  return undefined
}

/** The title as a small label above a statement or quotation. */
const LABEL = { size: 25, lineHeight: 1.36, gap: 20 }

export function measureLabel({ title }: SlideSpace, width: number): number {
  return countLines(toTextRuns(title, LABEL.size, 500), width) * LABEL.size * LABEL.lineHeight + LABEL.gap
}
