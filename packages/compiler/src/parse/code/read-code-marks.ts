/** Reads the comments that mark lines of code, and takes them out of it. */
import type { Code } from 'mdast'
import type { NodeOption } from '../../model/mdast.ts'
import { withData } from '../../model/nodes.ts'
import { removeCalloutMarkers } from '../../text/code/callout-markers.ts'

const RE_ANY_MARK = /\[!code |highlight-|\*!\*/
const OPENER = String.raw`\/\/|#|;;?|%%?|--|\/\*|<!--`

/** Docusaurus marks the lines below a comment, and javascript.info those between two delimiters. */
const RE_MARK_LINE =
  /^[ \t]*(?:\/\/|[#;%]|--|\/\*|<!--|\{\/\*)[ \t]*highlight-(next-line|start|end)[ \t]*(?:(?:\*\/\}?|-->)[ \t]*)?$/
const RE_DELIMITER = /\*\/?!\*/g

/** Shiki's `[!code ++]` and Gatsby's `highlight-line`, at the end of a comment. */
const RE_LAST_MARK = /(?:\[!code (?<mark>[^[\]]*)\]|highlight-line)[ \t]*(?:(?<closer>\*\/\}?|-->)[ \t]*)?$/
const RE_OPENER = new RegExp(OPENER)
const RE_EMPTY_COMMENT = new RegExp(`(?:${OPENER})$`)
/** A mark can cover several lines: `++:3`. */
const RE_MARK = /^(\S+?)(?::(\d+))?$/

type MarkKind = 'added' | 'removed' | 'highlighted'

const MARK_KINDS = new Map<string, MarkKind>([
  ['++', 'added'],
  ['--', 'removed'],
  ...['highlight', 'hl', 'focus', 'error', 'warning', 'info'].map(name => [name, 'highlighted'] as const),
])

/** Returns a line without its last mark, or undefined if it has none. The rest of a longer comment stays. */
function splitLastMark(line: string): { text: string; mark: string } | undefined {
  const match = RE_LAST_MARK.exec(line)
  if (!match) return undefined

  const { mark, closer = '' } = match.groups!
  const before = line.slice(0, match.index).trimEnd()
  if (RE_EMPTY_COMMENT.test(before)) {
    const code = before.replace(closer.endsWith('}') ? /\{?\/\*$/ : RE_EMPTY_COMMENT, '')
    return { text: code.trimEnd(), mark: mark ?? 'highlight' }
  }

  return mark !== undefined && RE_OPENER.test(before) ? { text: `${before} ${closer}`.trimEnd(), mark } : undefined
}

/** A callout's marker may follow the marks, and stays. */
function splitMarks(line: string): { text: string; marks: string[] } {
  const marks: string[] = []
  let text = removeCalloutMarkers(line)
  const calloutMarker = line.slice(text.length)

  for (let last = splitLastMark(text); last && marks.length < MARK_KINDS.size; last = splitLastMark(text)) {
    marks.unshift(last.mark.trim())
    text = last.text
  }
  return { text: text + calloutMarker, marks }
}

/** Returns what a line that only marks others says: `next-line`, `start` or `end`. */
function readMarkLine(line: string, hasDelimiters: boolean): string | undefined {
  if (hasDelimiters && line.trim() === '*!*') return 'start'
  if (hasDelimiters && line.trim() === '*/!*') return 'end'
  return RE_MARK_LINE.exec(line)?.[1]
}

/** Without its closing mark, `*!*` is code, such as an IRC mask. */
export function hasHighlightDelimiters(text: string): boolean {
  return text.includes('*!*') && text.includes('*/!*')
}

/** Moves the marks into `data.marks`. One that Podium doesn't know becomes an option, and so is reported. */
export function readCodeMarks(code: Code, isJavascriptInfo = false): Code {
  if (!RE_ANY_MARK.test(code.value)) return code

  const written = code.value.split('\n')
  const hasDelimiters = isJavascriptInfo && hasHighlightDelimiters(code.value)
  const lines: { text: string; kinds: MarkKind[] }[] = []
  const unknown: NodeOption[] = []
  /** The index of the line before which each kind of mark ends. */
  const ends: Record<MarkKind, number> = { added: 0, removed: 0, highlighted: 0 }
  let isInRange = false

  function startMark(mark: string): void {
    const [, name = '', count = 1] = RE_MARK.exec(mark) ?? []
    const kind = MARK_KINDS.get(name)
    if (kind) ends[kind] = Math.max(ends[kind], lines.length + Number(count))
    else unknown.push({ name: `[!code ${mark}]`, value: '' })
  }

  for (const line of written) {
    const command = readMarkLine(line, hasDelimiters)
    if (command) {
      if (command === 'next-line') startMark('highlight')
      else isInRange = command === 'start'
      continue
    }

    const plain = hasDelimiters ? line.replace(RE_DELIMITER, '') : line
    const { text, marks } = splitMarks(plain)
    if (isInRange || plain !== line) startMark('highlight')
    marks.forEach(startMark)

    // Alone on its line, a mark is for the next one.
    if (marks.length > 0 && text === '') continue

    lines.push({ text, kinds: (Object.keys(ends) as MarkKind[]).filter(kind => lines.length < ends[kind]) })
  }

  const value = lines.map(({ text }) => text).join('\n')
  if (value === code.value) return code

  const list = (kind: MarkKind) => lines.flatMap(({ kinds }, index) => (kinds.includes(kind) ? index : []))
  const highlights = [list('highlighted')].filter(step => step.length > 0)
  const marks = { added: list('added'), removed: list('removed'), highlights }
  return withData({ ...code, value }, { marks, hadMarks: true, options: [...(code.data?.options ?? []), ...unknown] })
}
