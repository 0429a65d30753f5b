import type { TextEdit } from '../../text/apply-edits.ts'
import type { CodeLineTest } from '../scanner/find-code.ts'
import type { BlockContext, Dialect } from './dialect.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { formatPaneStart } from './shared/format-markdown.ts'
import { isAloneOnLine } from './shared/lines.ts'

/** A slide's first lines. Unlike Slidev's front matter, no `---` closes them. */
const RE_PROPERTIES =
  /(?:^\s{0,9}|\n---[ \t]*\n\n?)(?:(?:class|name|count|template|background-\w+): .*\n){1,9}[^a-z\t -]/
const RE_CONTENT_CLASS = /^\.[a-z][\w-]*\[/m
const RE_NOTES = /^\?{3}[ \t]*$/m

const RE_RULE = /^---[ \t]*$/
const RE_PROPERTY = /^(?:class|name|layout|count|template|exclude|background-(?:image|color|size|position)):(?:[ \t]|$)/
/** The opening of a content class: `.footnote[`, `.red.bold[`. */
const RE_CLASS = /(?<![^\s[(*_])(?:\.[a-z][\w-]*)+\[/gi
const RE_PANE = /^\.(?:pull-(?:left|right)|(?:left|right)(?:-column|-\d+)?|column)\b/i
const MAX_CLASS_CONTENT_LENGTH = 5000

/** Strips the layout syntax of remark.js and xaringan. */
function convertRemarkSlides(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  if (!lines.some((line, at) => RE_RULE.test(line) && !isCode(at))) return text
  lines.forEach((line, at) => {
    if (isCode(at)) return
    if (at === 0 || RE_RULE.test(line)) blankProperties(lines, at === 0 && !RE_RULE.test(line) ? 0 : at + 1)
    if (/^--[ \t]*$/.test(line)) lines[at] = ''
  })
  return unwrapContentClasses(lines.join('\n'), isCode).replace(/!\[:\w[^\]\n]*\]\(/g, '![](')
}

/** Blanks the properties at the top of a slide. Between two `---` lines they are Slidev front matter and stay. */
function blankProperties(lines: string[], from: number): void {
  const first = lines.findIndex((line, at) => at >= from && line.trim() !== '')
  const end = lines.findIndex((line, at) => at >= first && !RE_PROPERTY.test(line))
  if (first >= 0 && end > first && !RE_RULE.test(lines[end]!)) lines.fill('', first, end)
}

/** `.red[text]` → text. Column classes become panes. */
function unwrapContentClasses(text: string, isCode: CodeLineTest): string {
  const lineAt = createLineLookup(text)
  const ends = matchBrackets(text)
  const edits = [...text.matchAll(RE_CLASS)].flatMap(({ 0: opening, index }): TextEdit[] => {
    const from = index + opening.length
    const end = ends.get(from - 1)
    if (end === undefined || end - from > MAX_CLASS_CONTENT_LENGTH || isCode(lineAt(index))) return []
    const isPane = RE_PANE.test(opening) && isAloneOnLine(text, index, from) && isAloneOnLine(text, end, end + 1)
    const isLast = !RE_PANE.test(text.slice(end + 1, end + 80).trimStart())
    return [
      { start: index, end: from, replacement: isPane ? formatPaneStart('') : '' },
      { start: end, end: end + 1, replacement: isPane && isLast ? PANES_END : '' },
    ]
  })
  return applyEdits(text, edits)
}

/** Maps the offset of each opening bracket to that of its closing bracket. */
function matchBrackets(text: string): Map<number, number> {
  const ends = new Map<number, number>()
  const open: number[] = []
  for (const { 0: bracket, index } of text.matchAll(/[[\]]/g)) {
    const start = bracket === ']' ? open.pop() : undefined
    if (start !== undefined) ends.set(start, index)
    else if (bracket === '[') open.push(index)
  }
  return ends
}

function countLines(text: string, pattern: RegExp): number {
  return text.split('\n').filter(line => pattern.test(line)).length
}

/** Needs several slides, because an article can have a rule and any one of the markers. */
function isRemarkDeck(text: string): boolean {
  const rules = countLines(text, RE_RULE)
  const hasLayout = RE_CONTENT_CLASS.test(text) || text.includes('\nlayout: true\n') || RE_PROPERTIES.test(text)

  if (rules > 0 && hasLayout) return true

  const steps = text.split('\n\n--\n').length - 1
  return rules > 1 ? steps > 0 || RE_NOTES.test(text) : steps > 1 && /^notes?:/im.test(text)
}

/** remark.js and xaringan slides. Their speaker notes are handled in `speaker-notes/`. */
export const remarkSlides: Dialect = {
  name: 'remark',
  selectors: { frontmatter: /xaringan::|^(?:verticalSeparator|revealOptions):/m, markup: [isRemarkDeck] },
  blocks: [{ rewrite: convertRemarkSlides }],
  // A lone `--` is an incremental step, or a vertical slide in reveal.js.
  line: ({ line, lines, at }) =>
    /^--[ \t]*$/.test(line) && !lines[at - 1]?.trim() && /^(?:\s*$|#)/.test(lines[at + 1] ?? '') ? '' : undefined,
}
