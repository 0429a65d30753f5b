/** Hands text over to a template's placeholder, which then decides its position, font, colour and bullets. */
import type { Box, TextParagraph, TextShape } from '../types.ts'
import type { LayoutPlaceholder } from './types.ts'
import { SINGLE_LINE_HEIGHT } from '../xml/text-xml.ts'
import { LEVEL_SCALES } from './built-in-template.ts'

/** In font sizes. The fonts aren't known here, so these are estimates. */
const LETTER_WIDTH = 0.54
const LIST_INDENT = 1.4
const PARAGRAPH_GAP = 0.4
const MIN_SIZE = 8
export const SEPARATOR = ' · '
const RE_WIDE_CHARACTER = /[\u1100-\u11FF\u2E80-\uD7AF\uFF00-\uFF60]/g
/** A word with its spaces, or a character of a script that has none. */
const RE_WORD = /[\u2E80-\uD7AF]|[^\s\u2E80-\uD7AF]+\s*/g

export function getText({ runs }: TextParagraph): string {
  return runs.map(({ text }) => text).join('')
}

function getLevelScale({ level = 0 }: TextParagraph): number {
  return LEVEL_SCALES[level] ?? LEVEL_SCALES.at(-1)!
}

/** The width is in letters. */
function countLines(text: string, width: number): number {
  let lines = 1
  let used = 0
  for (const [word] of text.matchAll(RE_WORD)) {
    const length = word.replaceAll(RE_WIDE_CHARACTER, '__').length
    if (used > 0 && used + length - 1 > width) lines++
    used = used + length - 1 > width ? length : used + length
    lines += Math.floor((used - 1) / width)
  }
  return lines
}

/** Estimates the height of text in a placeholder. */
export function measureHeight(paragraphs: TextParagraph[], placeholder: LayoutPlaceholder, size: number): number {
  const { box, letterWidth = 1, lineSpacing = 1, paragraphGap = 0 } = placeholder
  const heights = paragraphs.map((paragraph, index) => {
    const ownSize = size * getLevelScale(paragraph)
    const indent = paragraph.marker ? ((paragraph.level ?? 0) + 1) * LIST_INDENT * size : 0
    const width = Math.max(1, (box.width - indent) / (ownSize * LETTER_WIDTH * letterWidth))
    const lines = getText(paragraph)
      .split('\n')
      .reduce((count, line) => count + countLines(line, width), 0)
    const gap = index > 0 ? Math.max(ownSize * PARAGRAPH_GAP, paragraphGap) : 0
    return lines * ownSize * SINGLE_LINE_HEIGHT * Math.max(1, lineSpacing) + gap
  })
  return heights.reduce((sum, height) => sum + height, 0)
}

function fits(paragraphs: TextParagraph[], placeholder: LayoutPlaceholder, size: number): boolean {
  // A placeholder for one line is often lower than that line.
  const lineHeight = size * SINGLE_LINE_HEIGHT * Math.max(1, placeholder.lineSpacing ?? 1)
  return measureHeight(paragraphs, placeholder, size) <= Math.max(placeholder.box.height, lineHeight + 0.01)
}

/** Returns the placeholder's own font size, or the largest smaller one at which the text fits. */
export function findFittingSize(paragraphs: TextParagraph[], placeholder: LayoutPlaceholder): number {
  let { size } = placeholder
  while (size > MIN_SIZE && !fits(paragraphs, placeholder, size)) size *= 0.96
  return size
}

/** Returns the colour of most of the plain text. What differs from it is emphasis. */
function findBaseColor(paragraphs: TextParagraph[]): string | undefined {
  const lengths = new Map<string | undefined, number>()
  for (const { color, text, isBold, isCode, link } of paragraphs.flatMap(({ runs }) => runs))
    lengths.set(color, (lengths.get(color) ?? 0) + text.length * (isBold || isCode || link ? 0.001 : 1))

  return [...lengths].toSorted((a, b) => b[1] - a[1])[0]?.[0]
}

/** Joins texts to one paragraph, unless they are empty. */
export function joinTexts(texts: TextShape[], getSeparator: (previous: TextShape) => string): TextParagraph[] {
  const filled = texts.filter(({ paragraphs }) => paragraphs.some(getText))
  const runs = filled.flatMap((text, index) => [
    ...(index > 0 ? [{ text: getSeparator(filled[index - 1]!) }] : []),
    ...text.paragraphs.flatMap(({ runs }) => runs),
  ])
  return runs.length > 0 ? [{ ...filled[0]!.paragraphs[0], runs }] : []
}

function addPadding({ box, padding }: LayoutPlaceholder): Box {
  const { left = 0, top = 0, right = 0, bottom = 0 } = padding ?? {}
  return { x: box.x - left, y: box.y - top, width: box.width + left + right, height: box.height + top + bottom }
}

/** The font size defaults to the largest that fits. */
export function fillPlaceholder(
  paragraphs: TextParagraph[],
  placeholder: LayoutPlaceholder,
  size = findFittingSize(paragraphs, placeholder),
): TextShape {
  const { type, needsOwnStyle, hasOwnFrame, isHanging, levelCount = 1 } = placeholder
  const isTitle = type === 'title' || type === 'ctrTitle'
  const baseColor = findBaseColor(paragraphs)

  function restyle(paragraph: TextParagraph): TextParagraph {
    const { runs, marker, level = 0, isRtl, click } = paragraph
    const isBullet = marker?.type === 'bullet' && marker.character === '•'
    const isStyled = !needsOwnStyle && (level === 0 || level < levelCount)
    const ownColor = isStyled ? undefined : placeholder.color
    const inheritsMarker = isStyled && (placeholder.hasBullets ? isBullet : !marker && level === 0 && !isHanging)

    return {
      runs: runs.map(run => ({
        ...run,
        size: size < placeholder.size || !isStyled ? size * getLevelScale(paragraph) : undefined,
        // A title may be on a band of any colour.
        color: run.color === baseColor || isTitle ? ownColor : run.color,
        background: isTitle ? undefined : run.background,
        isBold: (run.isBold && !isTitle) || undefined,
        isDisplay: false,
        letterSpacing: undefined,
      })),
      marker: inheritsMarker ? { type: 'inherited' } : marker,
      indent: (level + Number(Boolean(marker))) * LIST_INDENT * size,
      align: isRtl ? 'start' : undefined,
      level,
      isRtl,
      click,
    }
  }

  const box = addPadding(placeholder)
  const inherits = needsOwnStyle || hasOwnFrame ? 'style' : 'frame'
  // In a placeholder that is lower than one line, even the shortest title would shrink.
  const shrinksToFit = isTitle && placeholder.box.height >= size * SINGLE_LINE_HEIGHT
  return { type: 'text', role: 'other', box, paragraphs: paragraphs.map(restyle), placeholder, inherits, shrinksToFit }
}
