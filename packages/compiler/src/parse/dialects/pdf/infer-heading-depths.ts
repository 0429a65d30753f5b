import type { PdfBlock } from './group-into-blocks.ts'
import { endsSentence, startsLowercase } from './parse-rows.ts'

const MAX_HEADING_LENGTH = 80
const RE_SENTENCE = /[.!:;,…。！：；，=][\])"'”’»]*$/u
const RE_TITLE = /^["“«¿¡(]?[\p{Lu}\p{Lt}\p{Lo}\d][^=→⇌⇒]*$/u
/** `3.1 Introduction`, `II. The Cotton Gin` */
const RE_NUMBERED = /^(?:(\d{1,2}(?:\.\d{1,2})*)\.?|[IVXL]+[.)])\s+["“«¿¡]?[\p{Lu}\p{Lo}]/u
/** `Chapter 3`, `Step 2: Describe the pattern` */
const RE_LABEL = /^\p{Lu}\p{L}+ (?:\d+|[IVXL]+)$/u
const RE_LABELLED = /^\p{Lu}\p{L}+ \d+(?:$|\s?[:–—-]\s)/u
/** Figure and table captions are not headings. */
export const RE_CAPTION = /^(?:fig|abb|bild|tab|рис|[図图圖表]|그림)\p{L}*\.?\s*\d/iu

/** Whether a block looks like a title: one short line that is not a sentence. */
function isTitle(blocks: PdfBlock[], i: number): boolean {
  const {
    rows: [{ text }, ...others],
    kind,
  } = blocks[i]!
  const next = blocks[i + 1]?.rows[0]
  const isOfList = kind === 'sign' || (kind === 'number' && [i - 1, i + 1].some(at => blocks[at]?.kind === 'number'))
  const isCut = next?.above === 'line' && startsLowercase(next)
  return (
    others.length === 0 &&
    !isOfList &&
    !isCut &&
    text.length <= MAX_HEADING_LENGTH &&
    RE_TITLE.test(text) &&
    /\p{L}{2}|\p{Lo}/u.test(text) &&
    !RE_SENTENCE.test(text) &&
    !RE_CAPTION.test(text)
  )
}

/** Whether a block is body text and not a table row. */
function isBodyText({ rows, kind }: PdfBlock, title: PdfBlock): boolean {
  const standsAlone = [title.rows[0], rows[0]].every(({ above }) => above !== 'line')
  return kind !== 'text' || endsSentence(rows.at(-1)!) || (standsAlone && rows.length > 1)
}

/** A question between a title and a list is part of the content. */
function isQuestionBeforeList(blocks: PdfBlock[], i: number): boolean {
  const {
    rows: [{ text, above }],
  } = blocks[i]!
  return above === 'line' && /[?？]$/u.test(text) && (blocks[i + 1]?.kind ?? 'text') !== 'text'
}

const isLabel = ({ rows: [{ text }] }: PdfBlock) => RE_LABEL.test(text)
const isNumbered = ({ rows: [{ text }] }: PdfBlock) => RE_LABELLED.test(text) || RE_NUMBERED.test(text)

/** Whether a line is positioned like a title: after a blank line or a finished sentence. */
function isSetApart(blocks: PdfBlock[], i: number): boolean {
  const before = blocks[i - 1]
  return (
    before === undefined ||
    before.kind !== 'text' ||
    endsSentence(before.rows.at(-1)!) ||
    blocks[i]!.rows[0].above !== 'line' ||
    isNumbered(blocks[i]!)
  )
}

/** Selects the document title and the heading directly above the first text. A label belongs to the title below it. */
function selectDocumentTitles(titles: PdfBlock[]): PdfBlock[] {
  const [title, ...others] = titles.length > 1 && isLabel(titles[0]!) ? titles.slice(1) : titles
  return [title!, ...others.slice(-1)]
}

/** Of more than two consecutive candidates, keeps the numbered ones and the last. */
function selectHeadings(titles: PdfBlock[]): PdfBlock[] {
  return titles.length <= 2 ? titles : titles.filter((title, i) => i === titles.length - 1 || isNumbered(title))
}

/** Returns 2 for `3.1 Introduction`, and 0 for an unnumbered heading. */
function countNumberParts({ rows: [{ text }] }: PdfBlock): number {
  const [numbered, number = ''] = RE_NUMBERED.exec(text) ?? []
  return numbered === undefined ? 0 : number.split('.').length
}

/** Finds headings, grouping consecutive ones. */
function findHeadings(blocks: PdfBlock[]): PdfBlock[][] {
  const found: PdfBlock[][] = []
  for (let i = 0; i < blocks.length; i++) {
    if (!isTitle(blocks, i) || !isSetApart(blocks, i)) continue
    let end = i + 1
    while (end < blocks.length && isTitle(blocks, end) && !isQuestionBeforeList(blocks, end)) end++
    const titles = blocks.slice(i, end)
    const isAbove = end < blocks.length && isBodyText(blocks[end]!, titles.at(-1)!)
    if (i === 0) found.push(isAbove ? selectDocumentTitles(titles) : selectDocumentTitles(titles).slice(0, 1))
    else if (end < blocks.length) found.push(isAbove ? selectHeadings(titles) : titles.filter(isNumbered))
    i = end - 1
  }
  return found
}

/**
 * Infers headings in text that has no formatting.
 * @param blocks paragraphs and list items
 * @returns each heading's depth. The document title, with any label above it, is 1. Unnumbered headings nest under
 * numbered ones.
 */
export function inferHeadingDepths(blocks: PdfBlock[]): Map<PdfBlock, number> {
  const found = findHeadings(blocks)
  const depths = new Map<PdfBlock, number>()
  const highest = found
    .flat()
    .map(countNumberParts)
    .filter(Boolean)
    .reduce((one, other) => Math.min(one, other), Infinity)
  const top = blocks.length > 1 && isLabel(blocks[0]!) && !found[0]?.includes(blocks[0]!) ? blocks[1] : blocks[0]
  let above = 1
  for (const titles of found) {
    let depth = above
    for (const title of titles) {
      const parts = countNumberParts(title)
      if (title === top) {
        depth = 1
      } else if (parts > 0) {
        depth = 2 + parts - highest
        above = depth
      } else {
        depth++
      }
      depths.set(title, Math.min(depth, 6))
    }
  }
  return depths
}
