import type { PdfRow } from './parse-rows.ts'
import { endsSentence, isFullLine, startsLowercase } from './parse-rows.ts'

/** The lines of one paragraph or list item. */
export interface PdfBlock {
  rows: [PdfRow, ...PdfRow[]]
  /** `sign` is an item with a bullet or dash; `number` is one with a number or letter. */
  kind: 'text' | 'sign' | 'number'
}

/** Bullets from word processors, including private-use characters of symbol fonts. */
const RE_BULLET = /^[•●○▪◦‣·■□►▶➢➤❖✓✔\uF000-\uF0FF](?=\s|$|\p{L})/u
const RE_DASH = /^[-–—*](?=\s)/
const RE_NUMBER = /^(?:\d{1,3}[.)]|\(?(?:[a-z]|[ivx]{2,4})\))\s/

/** `2.1 Naming` */
const RE_SECTION = /^\d{1,2}(?:\.\d{1,2})+\.?\s\p{Lu}/u

const isLoneBullet = ({ text }: PdfRow) => RE_BULLET.test(text) && text.length === 1

export const stripBullet = (line: string): string => line.trim().replace(RE_BULLET, '').replace(RE_DASH, '').trim()

/**
 * Whether a line continues the previous one. `after`, the line below, distinguishes a heading from a sentence's end.
 */
function continuesBlock(row: PdfRow, before: PdfRow, after: PdfRow | undefined, width: number): boolean {
  if (RE_BULLET.test(row.text) || (RE_SECTION.test(row.text) && endsSentence(before))) return false
  if (isLoneBullet(before)) return true
  const isWithin = isFullLine(before, row, width) && !endsSentence(before)
  if (RE_DASH.test(row.text) || RE_NUMBER.test(row.text))
    return isWithin && row.above === 'line' && !RE_DASH.test(before.text)
  if (row.above === 'line')
    return (
      isFullLine(before, row, width) &&
      !(endsSentence(before) && !endsSentence(row) && after && !isFullLine(row, after, width))
    )
  return isWithin && (row.above === 'page' || startsLowercase(row))
}

/** Finds the words of justified lines that were extracted as one line per word. */
function findJustifiedWords(rows: PdfRow[], width: number): Set<PdfRow> {
  const found = new Set<PdfRow>()
  for (let from = 0; from < rows.length;) {
    let to = from + 1
    while (/^\S+$/.test(rows[to - 1]!.text) && rows[to]?.above === 'line') to++
    const words = rows.slice(from, to - 1)
    const length = words.reduce((sum, { text: words }) => sum + words.length + 1, 0)
    if (words.length > 2 && words.some(startsLowercase) && length > width * 0.5 && length < width * 1.1)
      words.forEach(row => found.add(row))
    from = to
  }
  return found
}

function getBlockKind({ text }: PdfRow): PdfBlock['kind'] {
  return RE_NUMBER.test(text) ? 'number' : RE_BULLET.test(text) ? 'sign' : 'text'
}

/** Groups lines into blocks at deliberate line breaks. */
export function groupIntoBlocks(rows: PdfRow[], width: number): PdfBlock[] {
  const blocks: PdfBlock[] = []
  const justifiedWords = findJustifiedWords(rows, width)
  rows.forEach((row, i) => {
    if (i > 0 && (justifiedWords.has(rows[i - 1]!) || continuesBlock(row, rows[i - 1]!, rows[i + 1], width)))
      blocks.at(-1)!.rows.push(row)
    else blocks.push({ rows: [row], kind: getBlockKind(row) })
  })
  const isDashed = (block?: PdfBlock) => block !== undefined && RE_DASH.test(block.rows[0].text)
  // A single dashed line is an attribution and not a list.
  return blocks.map((block, i) =>
    isDashed(block) && (isDashed(blocks[i - 1]) || isDashed(blocks[i + 1])) ? { ...block, kind: 'sign' } : block,
  )
}
