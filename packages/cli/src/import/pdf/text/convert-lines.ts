/** Converts lines to inline Markdown or to code. */
import type { Code, PhrasingContent } from 'mdast'
import type { Mark, Span } from '#formats/mdast'
import type { Line, LineRun } from './types.ts'
import { createText } from '#compiler/source'
import { toPhrasing } from '#formats/mdast'
import { splitWhere } from '../figures/group-text.ts'
import { dropCharacters, RE_UNSPACED } from './build-lines.ts'
import { isBelow } from './group-blocks.ts'
import { findCommonest } from './typography.ts'

/** Returns the first half of a word that the end of a line splits. */
export type Dehyphenator = (line: Line, next: Line) => string | undefined

/** A dash that touches its word, or the hyphen of a range. */
const RE_CLOSED_DASH = /(?:\S[—–]|\d-)$/
const RE_OPEN_URL = /^\(?(?:https?:|www\.|\/\/)(?:.*[/_=&?.-])?$/
const MAX_CODE_COLUMNS = 200

function isSplitUrl(line: Line, next: Line): boolean {
  const lastWord = line.text.split(' ').at(-1)!
  const [nextWord = ''] = next.text.split(' ')
  const { url } = line.runs.at(-1)!
  if (url) return url === next.runs[0]!.url && url.includes(lastWord.slice(-4) + nextWord.slice(0, 3))

  return RE_OPEN_URL.test(lastWord) && (nextWord.includes('/') || (!lastWord.endsWith('.') && /[._-]\w/.test(nextWord)))
}

/** Ends a line's last run as the next line requires: with a space, with its hyphen, or with neither. */
function endLine(text: string, line: Line, next: Line, dehyphenate: Dehyphenator): string {
  if (isSplitUrl(line, next)) return text

  const half = dehyphenate(line, next)
  if (half !== undefined) return half.endsWith('-') ? text : text.slice(0, -1)

  const isUnspaced = RE_UNSPACED.test(line.text.slice(-1)) || RE_UNSPACED.test(next.text)
  return isUnspaced || RE_CLOSED_DASH.test(line.text) ? text : `${text} `
}

function toSpans(run: LineRun, ignored: Mark[]): Span[] {
  const { text, font, footnote, script, size, url } = run
  const marks = [font.isBold && 'strong', font.isItalic && 'em', script].filter(
    (mark): mark is Mark => Boolean(mark) && !ignored.includes(mark as Mark),
  )
  const plain = { marks: [], size, isCode: false }
  if (footnote) {
    const space = createText(text.endsWith(' ') ? ' ' : '')
    return [
      { ...plain, node: { type: 'footnoteReference', identifier: footnote } },
      { ...plain, node: space },
    ]
  }

  const node = createText(text.replaceAll(/ {2,}/g, ' '))
  return [{ node, marks: font.isMonospace ? [] : marks, size, isCode: font.isMonospace, link: url }]
}

/**
 * `skipped`: the length of a list marker.
 * `isHeading` drops the emphasis that the whole text has.
 */
export function convertInline(
  lines: Line[],
  dehyphenate: Dehyphenator,
  { skipped = 0, isHeading = false } = {},
): PhrasingContent[] {
  const runs = lines.flatMap((line, index) => {
    const last = line.runs.at(-1)!
    const next = lines[index + 1]
    const text = next ? endLine(last.text.trimEnd(), line, next, dehyphenate) : last.text
    return [...line.runs.slice(0, -1), { ...last, text }]
  })
  const ignored: Mark[] = isHeading ? ['strong', 'em'] : []

  return toPhrasing(dropCharacters(runs, skipped).flatMap(run => toSpans(run, ignored)))
}

/** Restores indentation and blank lines from the positions. */
export function convertCode(lines: Line[]): Code {
  const runs = lines.flatMap(line => line.runs)
  const widths = runs.map(run => (run.right - run.left) / run.text.trimEnd().length)
  const characterWidth = findCommonest(widths.map(width => [Math.round(width * 20) / 20, 1])) || 1

  // Each column of the page has its own margin.
  const columns = splitWhere(lines, (column, line) => isBelow({ ...line, left: 0 }, column.at(-1)!))

  const rows = columns.flatMap(column => {
    const sharedMargin = findMargin([...columns[0]!, ...column])
    const ownMargin = findMargin(column)
    const indent = (ownMargin - sharedMargin) / characterWidth
    const isAligned = Math.abs(indent - Math.round(indent)) < 0.15 && indent < 17
    const margin = isAligned ? sharedMargin : ownMargin

    return column.map((line, index) => {
      const hasBlankLine = index > 0 && line.baseline - column[index - 1]!.baseline > line.size * 1.9
      return (hasBlankLine ? '\n' : '') + layOutRuns(line.runs, margin, characterWidth)
    })
  })

  return { type: 'code', value: rows.join('\n') }
}

function findMargin(lines: Line[]): number {
  return lines.reduce((least, line) => Math.min(least, line.left), Infinity)
}

function layOutRuns(runs: LineRun[], margin: number, characterWidth: number): string {
  const parts = runs.map((run, index) => {
    const before = runs[index - 1]
    const spaces = Math.round((run.left - (before?.right ?? margin)) / characterWidth)
    const least = before?.text.endsWith(' ') ? 1 : 0
    return ' '.repeat(Math.min(Math.max(spaces, least), MAX_CODE_COLUMNS)) + run.text.trimEnd()
  })

  return parts.join('')
}
