import type { Dialect } from './dialect.ts'
import type { Edit } from './parts/gathered.ts'
import { edited, lineFinder } from './parts/gathered.ts'
import { side, SIDES_END } from './parts/sides.ts'
import { isAlone } from './parts/tag-scan.ts'

/**
 * Whether a text may have slides for remark or xaringan: a slide's properties, words in `.name[…]`.
 * Their notes are in `speaker/`.
 */
const RE_REMARK = /^(?:\?{3}[ \t]*$|class:[ \t]\w|\.[a-z][\w-]*\[)/m

const RE_RULE = /^---[ \t]*$/
const RE_PROPERTY = /^(?:class|name|layout|count|template|exclude|background-(?:image|color|size|position)):(?:[ \t]|$)/
/** What opens words that only look different: `.footnote[`, `.red.bold[`. */
const RE_CLASS = /(?<![^\s[(*_])(?:\.[a-z][\w-]*)+\[/gi
const RE_SIDE = /^\.(?:pull-(?:left|right)|(?:left|right)(?:-column|-\d+)?|column)\b/i
/** Characters between such a mark and its end. */
const LONGEST = 5000

/**
 * Slides for remark and xaringan as an article: nothing is left of what only sets the page.
 * @param text Markdown
 * @param isCode whether a line, from 0, lies in code
 */
function fromRemark(text: string, isCode: (line: number) => boolean): string {
  const lines = text.split('\n')
  if (!lines.some((line, at) => RE_RULE.test(line) && !isCode(at)))
    return text
  lines.forEach((line, at) => {
    if (isCode(at))
      return
    if (at === 0 || RE_RULE.test(line))
      withoutProperties(lines, at === 0 && !RE_RULE.test(line) ? 0 : at + 1)
    if (/^--[ \t]*$/.test(line))
      lines[at] = ''
  })
  return withoutClasses(lines.join('\n'), isCode).replace(/!\[:\w[^\]\n]*\]\(/g, '![](')
}

/** Takes away what stands at a slide's top for remark; between two lines of dashes it is Slidev's. */
function withoutProperties(lines: string[], from: number): void {
  const first = lines.findIndex((line, at) => at >= from && line.trim() !== '')
  const end = lines.findIndex((line, at) => at >= first && !RE_PROPERTY.test(line))
  if (first >= 0 && end > first && !RE_RULE.test(lines[end]!))
    lines.fill('', first, end)
}

/** `.red[words]` → words; columns stand side by side. */
function withoutClasses(text: string, isCode: (line: number) => boolean): string {
  const lineAt = lineFinder(text)
  const ends = bracketsIn(text)
  const edits = [...text.matchAll(RE_CLASS)].flatMap(({ 0: mark, index }): Edit[] => {
    const from = index + mark.length
    const end = ends.get(from - 1)
    if (end === undefined || end - from > LONGEST || isCode(lineAt(index)))
      return []
    const isSide = RE_SIDE.test(mark) && isAlone(text, index, from) && isAlone(text, end, end + 1)
    const isLast = !RE_SIDE.test(text.slice(end + 1, end + 80).trimStart())
    return [
      { start: index, end: from, by: isSide ? side('') : '' },
      { start: end, end: end + 1, by: isSide && isLast ? SIDES_END : '' },
    ]
  })
  return edited(text, edits)
}

/** For each bracket that opens, the one that closes it. */
function bracketsIn(text: string): Map<number, number> {
  const ends = new Map<number, number>()
  const open: number[] = []
  for (const { 0: bracket, index } of text.matchAll(/[[\]]/g)) {
    const start = bracket === ']' ? open.pop() : undefined
    if (start !== undefined)
      ends.set(start, index)
    else if (bracket === '[')
      open.push(index)
  }
  return ends
}

/** Slides for remark and xaringan. */
export const remark: Dialect = {
  blocks: [{ sign: RE_REMARK, rewrite: fromRemark }],
  // On its own it says what comes later on a slide, or for reveal.js on one below.
  line: ({ line, lines, at }) =>
    /^--[ \t]*$/.test(line) && !lines[at - 1]?.trim() && /^(?:\s*$|#)/.test(lines[at + 1] ?? '') ? '' : undefined,
}
