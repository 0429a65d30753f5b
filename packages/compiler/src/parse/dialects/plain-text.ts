import type { BlockContext, Syntax } from './dialect.ts'
import { isNextMarker, LIST_MARKER } from '../../model/list-markers.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { escapePipesInComments, RE_CODE_IN_ROW, RE_PIPE } from '../scanner/table-comments.ts'

/** A table's delimiter row. */
const RE_DELIMITERS = /^[ \t>|:]*-[ \t|:-]*$/

/** Detects a pipe in inline code that would split a table cell. Starts at a line's first pipe, to stay linear. */
const RE_PIPE_IN_CODE = /^[^|\n]*\|.*`[^`\n|]*(?<!\\)\|[^`\n]*`/m

function mayHaveLiteralPipes(text: string): boolean {
  return (
    RE_PIPE_IN_CODE.test(text) ||
    text.split('\n').some(line => line.includes('|') && escapePipesInComments(line) !== line)
  )
}

/** Escapes pipes in comments and inline code (`ps | grep`) in rows that would otherwise have too many cells. */
function escapeTablePipes(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  let columns = 0
  return lines
    .map((line, i) => {
      if (line.includes('|') && RE_DELIMITERS.test(line) && isHeaderRow(lines[i - 1] ?? '', line) && !isCode(i))
        columns = countCells(line)
      else if (line.trim() === '') columns = 0
      if (columns === 0 || countCells(line) <= columns) return line

      const row = isCode(i) ? line : escapePipesInComments(line)
      const escaped = row.replace(RE_CODE_IN_ROW, code => code.replace(RE_PIPE, '\\|'))
      return countCells(escaped) >= columns ? escaped : row
    })
    .join('\n')
}

const RE_FORMULA = /\$[^$]+\$|\\\([^\n]{1,200}?\\\)/g

/** With another number of cells, there is no table. A formula's pipes don't count. */
function isHeaderRow(row: string, delimiters: string): boolean {
  const counts = [row, row.replace(RE_FORMULA, '')].map(countCells)
  return row.includes('|') && counts.includes(countCells(delimiters))
}

function countCells(row: string): number {
  return (row.replace(/^[ \t>]*\||(?<!\\)\|[ \t]*$/g, '').match(RE_PIPE)?.length ?? 0) + 1
}

const RE_LETTERED_ITEM = new RegExp(`^([ \\t>]*)(${LIST_MARKER})[ \\t]+(?=\\S)`, 'm')

/** Turns lines that count `a.`, `b.` or `(i)`, `(ii)` into list items. A single such line stays text. */
function convertLetteredLists(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  const result = [...lines]
  /** The latest item at each indentation. */
  const open = new Map<number, { line: number; marker: string }>()
  lines.forEach((line, index) => {
    const [, indent = '', marker] = RE_LETTERED_ITEM.exec(line) ?? []
    const depth = line.search(/[^\s>]/)
    if (depth < 0) return
    const previous = open.get(depth)
    const isWrappedLine = !marker && /^[ \t>]*\p{Ll}/u.test(line) && /[^\s>]/.test(lines[index - 1] ?? '')
    for (const level of open.keys()) if (level >= depth && !isWrappedLine) open.delete(level)
    if (!marker || isCode(index)) return
    open.set(depth, { line: index, marker })
    if (!previous || !isNextMarker(previous.marker, marker)) return
    for (const item of [previous.line, index])
      result[item] = lines[item]?.replace(RE_LETTERED_ITEM, `${indent}- $2 `) ?? ''
  })
  return result.join('\n')
}

const FIELD = '\\p{Lu}[\\p{L}\\p{N} ]{0,24}: \\S'
const MANUAL_LIST_ITEM = '(?:\\d{1,2}°|\\p{Nd}{1,2}[．、）]|[–—]|\\(?(?:[a-zA-Z]|[ivx]{2,4})\\)) ?\\S'
/**
 * Consecutive `Status: done` fields, as Notion exports them, or list items with a marker that Markdown doesn't know.
 */
const RE_FIELDS = new RegExp(`(?:^(?:${FIELD}|${MANUAL_LIST_ITEM})[^\\n]*(?:\\n|$)){2,}`, 'gmu')
/** Bullet characters from word processors. */
const RE_BULLET = /^([ \t]*)[•●○▪◦‣・·][ \t\u3000]*(?=\S)/u

/** Detects fields and hand-typed lists. */
const RE_SIGNIFICANT_LINES = new RegExp(`^[ \\t]*[•●○▪◦‣・·]|${RE_FIELDS.source}`, 'mu')

/** Stops Markdown from joining fields and hand-typed list items into one line. */
function preserveLineBreaks(text: string, { isCode }: BlockContext): string {
  const lineAt = createLineLookup(text)
  // Both replacements preserve line numbers.
  return text
    .replace(RE_FIELDS, (fields, offset: number) =>
      isCode(lineAt(offset)) ? fields : fields.replace(/(?<![\\ ])\n(?=[^\n])/g, '\\\n'),
    )
    .split('\n')
    .map((line, i) => (RE_BULLET.test(line) && !isCode(i) ? line.replace(RE_BULLET, '$1- ') : line))
    .join('\n')
}

const OPERAND = '(?=[\\d(]|\\p{L}(?!\\p{L})|\\p{L}+\\()'
/** An emphasized symbol, as in Δ*p*, is not a multiplication. */
const NOT_EMPHASIZED_SYMBOL = '(?!(\\*{1,2})\\p{L}[\\p{L}\\p{N}]{0,8}\\1(?![\\p{L}\\p{N}(*]))'

/** Plain-text habits that Markdown misreads: multiplication, file globs and significant line breaks. */
export const plainTextConventions: Syntax = {
  blocks: [
    { detect: mayHaveLiteralPipes, rewrite: escapeTablePipes },
    { detect: RE_LETTERED_ITEM, rewrite: convertLetteredLists },
    { detect: RE_SIGNIFICANT_LINES, rewrite: preserveLineBreaks },
  ],
  inline: [
    { pattern: /(?<=\d)~(?=\d)/g, replace: () => '\\~' },
    // Products and powers: 3*4*5, 2**10, n*k*m.
    {
      pattern: new RegExp(`(?<=[\\d)]|(?<![\\p{L}\\p{N}*_])\\p{L})${NOT_EMPHASIZED_SYMBOL}\\*{1,2}${OPERAND}`, 'gu'),
      replace: ({ match }) => [...match[0]].map(() => '\\*').join(''),
    },
    // File names and globs, such as __init__.py.
    {
      pattern:
        /(?<=\/)\*{1,2}(?=\/|\.\w)|(?<=\{\/)\*(?=,)|(?<![^\s/])\*\*(?=\/)|(?<![\p{L}\p{N}_])__[a-z0-9]+(?:_[a-z0-9]+)*__(?=\.\w|\()/gu,
      replace: ({ match }) => match[0].replace(/[*_]/g, '\\$&'),
    },
  ],
}
