import type { Dialect } from '../dialect.ts'
import type { PdfBlock } from './group-into-blocks.ts'
import type { PdfRow } from './parse-rows.ts'
import { removeHtmlComments, replaceHtmlComments } from '../../../model/html-comments.ts'
import { LINE_JOINER } from '../../../model/sentinel-characters.ts'
import { createDehyphenator } from './dehyphenate.ts'
import { groupIntoBlocks, stripBullet } from './group-into-blocks.ts'
import { findHeadersAndFooters } from './headers-footers.ts'
import { inferHeadingDepths } from './infer-heading-depths.ts'
import { endsSentence, estimateLineWidth, parsePdfRows, startsLowercase } from './parse-rows.ts'

/** Syntax that PDF text never has: headings, fences, rules and tables. */
const RE_MARKDOWN = /^ {0,3}(?:#{1,6}[ \t]|`{3}|~{3}|:{3}|={2,}[ \t]*$|-{2,}[ \t]*$|\||<h[1-6]\b)/im
/** Syntax that PDF text may have: lists, links, code and tags. Without evidence of pages, it indicates Markdown. */
const RE_PERHAPS_MARKDOWN = new RegExp(
  [
    '^[ \\t]*(?:[*+>-] |\\d+[.)] .*\\n {2})|^(?:!!!|\\?{3}|={3}) |^\\[[^\\]\\n]+\\]: ',
    '\\]\\(|\\[\\[|`[^`\\n]+`|\\{[{%]|\\\\(?:begin|item)\\b|\\$\\$|<[/!?a-z]',
    '(?<![\\p{L}\\p{N}])(\\*{1,2}|_)\\p{L}[^*_\\n]*\\1(?!\\p{L})',
  ].join('|'),
  'imu',
)

/** Ignores comments, because a directive can quote anything. */
const matchesOutsideComments = (text: string, pattern: RegExp) => pattern.test(removeHtmlComments(text))
const lacksMarkdown = (text: string) => !matchesOutsideComments(text, RE_MARKDOWN)

/**
 * Text copied from a PDF: it is hard-wrapped, its headings are unformatted, and page headers and numbers interrupt
 * sentences.
 */
export const pdf: Dialect = {
  name: 'pdf-text',
  selectors: { markup: [text => lacksMarkdown(text) && convertPdfText(text) !== text] },
  blocks: [{ detect: lacksMarkdown, rewrite: convertPdfText }],
}

/** Blanks page headers, footers and numbers without changing any offsets. */
export function blankHeadersAndFooters(text: string): string {
  return lacksMarkdown(text) ? removePageLines(text).text : text
}

function removePageLines(text: string): { text: string; rows: PdfRow[]; hasPages: boolean } {
  const all = parsePdfRows(text)
  const pageRows = findHeadersAndFooters(all)
  const lines = text.replaceAll('\f', ' ').split('\n')
  for (const row of pageRows) {
    const { at } = all[row]!
    lines[at] = replaceHtmlComments(
      lines[at]!,
      ({ source }) => source,
      part => part.replace(/\S/g, ' '),
    )
  }
  const rows = all.flatMap((row, i): PdfRow[] =>
    pageRows.has(i) ? [] : [pageRows.has(i - 1) ? { ...row, above: 'page' } : row],
  )
  return { text: lines.join('\n'), rows, hasPages: pageRows.size > 0 || text.includes('\f') }
}

function convertPdfText(source: string): string {
  const { text, rows, hasPages } = removePageLines(source)
  const width = estimateLineWidth(rows)
  if (width === undefined || (!hasPages && matchesOutsideComments(text, RE_PERHAPS_MARKDOWN))) return text
  const lines = text.split('\n')
  writeMarkdown(lines, rows, groupIntoBlocks(rows, width))
  return lines.join('\n')
}

/** Text at the start of a line that Markdown would parse as a list, quote or heading. */
const RE_OPENING = /^(?:(\d+)(?=[.)]\s)|(?=[#>]|[+*-]\s|[=-]+$))/
const escapeBlockMarker = (line: string) => line.replace(RE_OPENING, '$1\\')

/** Adds Markdown syntax to each line, in place. */
function writeMarkdown(lines: string[], rows: PdfRow[], blocks: PdfBlock[]): void {
  rows.forEach(({ at }) => (lines[at] = lines[at]!.trim()))
  const dehyphenate = createDehyphenator(rows)
  const depths = inferHeadingDepths(blocks)
  blocks.forEach((block, i) => {
    const before = blocks[i - 1]
    const depth = depths.get(block)
    block.rows.forEach((row, at) => at > 0 && joinRows(lines, block.rows[at - 1]!, row, dehyphenate))
    if (depth !== undefined) writeHeading(lines, block, depth, depth === 1 ? before : undefined)
    else if (block.kind === 'sign') writeItem(lines, block)
    else writeText(lines, block, before && depths.has(before) ? undefined : before)
  })
}

/** Joins a line to the previous one, also across a page break, and rejoins a hyphenated word. */
function joinRows(
  lines: string[],
  row: PdfRow,
  next: PdfRow,
  dehyphenate: ReturnType<typeof createDehyphenator>,
): void {
  const { at } = row
  const half = dehyphenate(row, next)
  const [rest = ''] = next.text.split(' ')
  if (half !== undefined && lines[at]!.endsWith(row.text.split(' ').at(-1)!) && lines[next.at]!.startsWith(rest)) {
    lines[at] = lines[at]!.replace(/\S+$/, () => half + rest)
    lines[next.at] = lines[next.at]!.slice(rest.length).trim() || LINE_JOINER
  }
  lines[next.at] = escapeBlockMarker(lines[next.at]!)
  if (lines.slice(at + 1, next.at).every(line => line.trim() === '')) lines.fill(LINE_JOINER, at + 1, next.at)
}

function writeHeading(lines: string[], { rows: [{ at }] }: PdfBlock, depth: number, label?: PdfBlock): void {
  const text = label ? lines.splice(label.rows[0].at, 1, '') : []
  lines[at] = `${'#'.repeat(depth)} ${[...text, lines[at]!].join(' ')}`
}

function writeItem(lines: string[], { rows: [first, second] }: PdfBlock): void {
  const text = stripBullet(lines[first.at]!)
  // A bullet may be on its own line.
  const { at } = text === '' && second ? second : first
  lines.fill('', first.at, at)
  lines[at] = `- ${text || lines[at]!}`
}

/** Separates a text block from the previous one with a paragraph break or a hard line break. */
function writeText(lines: string[], { rows: [first], kind }: PdfBlock, before?: PdfBlock): void {
  const { at, text } = first
  const isItem = kind === 'number' && (before?.kind === 'number' || /^1[.)]/.test(text)) && /^\d/.test(text)
  lines[at] = kind === 'number' ? lines[at]! : escapeBlockMarker(lines[at]!)
  const above = before?.rows.at(-1)
  if (!before || !above || isItem || above.at < at - 1) return
  const isLine = kind === 'number' || (before.kind === 'text' && (!endsSentence(above) || startsLowercase(first)))
  if (isLine) lines[at - 1] += '\\'
  else lines[at] = `+ ${LINE_JOINER}${lines[at]}`
}
