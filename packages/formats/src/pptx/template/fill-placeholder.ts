/** Hands text over to a template's placeholder, which then decides its position, font, colour and bullets. */
import type { TextParagraph, TextShape } from '../types.ts'
import type { LayoutPlaceholder } from './types.ts'
import { SINGLE_LINE_HEIGHT } from '../xml/text-xml.ts'
import { LEVEL_SCALES } from './built-in-template.ts'

/** In font sizes. The fonts aren't known here, so these are estimates. */
const LETTER_WIDTH = 0.54
const LIST_INDENT = 1.4
const PARAGRAPH_GAP = 0.4
const MIN_SIZE = 8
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

function fits(paragraphs: TextParagraph[], { box, letterWidth = 1 }: LayoutPlaceholder, size: number): boolean {
  const heights = paragraphs.map((paragraph, index) => {
    const ownSize = size * getLevelScale(paragraph)
    const indent = paragraph.marker ? ((paragraph.level ?? 0) + 1) * LIST_INDENT * size : 0
    const width = Math.max(1, (box.width - indent) / (ownSize * LETTER_WIDTH * letterWidth))
    const lines = getText(paragraph)
      .split('\n')
      .reduce((count, line) => count + countLines(line, width), 0)
    // A placeholder for one line is often lower than that line.
    return (
      ownSize * (lines === 1 && paragraphs.length === 1 ? 0 : lines * SINGLE_LINE_HEIGHT + (index && PARAGRAPH_GAP))
    )
  })
  return heights.reduce((sum, height) => sum + height, 0) <= box.height
}

/** Returns the placeholder's own font size, or the largest smaller one at which the text fits. */
export function findFittingSize(paragraphs: TextParagraph[], placeholder: LayoutPlaceholder): number {
  let { size } = placeholder
  while (size > MIN_SIZE && !fits(paragraphs, placeholder, size)) size *= 0.96
  return size
}

/** Returns the style of most of a paragraph's text. What differs from it is emphasis. */
function findBaseRun({ runs }: TextParagraph) {
  return runs.toSorted((a, b) => b.text.length - a.text.length)[0]
}

/** The font size defaults to the largest that fits. */
export function fillPlaceholder(
  paragraphs: TextParagraph[],
  placeholder: LayoutPlaceholder,
  size = findFittingSize(paragraphs, placeholder),
): TextShape {
  const isTitle = /title/i.test(placeholder.type) && placeholder.type !== 'subTitle'

  function restyle(paragraph: TextParagraph): TextParagraph {
    const { runs, marker, level = 0, isRtl, click } = paragraph
    const isBullet = marker?.type === 'bullet' && marker.character === '•'
    const inheritsMarker = placeholder.hasBullets ? isBullet : !marker && level === 0
    const plainColor = runs.find(({ isBold, isCode, link }) => !isBold && !isCode && !link)?.color
    const baseColor = plainColor ?? findBaseRun(paragraph)?.color

    return {
      runs: runs.map(run => ({
        ...run,
        size: size < placeholder.size ? size * getLevelScale(paragraph) : undefined,
        // On a cover, the background may be anything.
        color: run.color === baseColor || isTitle ? undefined : run.color,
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

  const { box } = placeholder
  return { type: 'text', role: 'other', box, paragraphs: paragraphs.map(restyle), placeholder, inherits: 'frame' }
}
