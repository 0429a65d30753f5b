import type { NoteSpan } from './extract-notes.ts'
import type { LineIndex } from './line-index.ts'
import { createLineNote } from './find-line-notes.ts'
import { hasNotesClass, isNotesName } from './patterns.ts'

/** `::: notes`, `::: {.notes}` or `:::{notes}`. Bare colons close the div. */
const RE_COLONS = /^[ \t>]*:{3,}(?!:)(.*)$/
/** Microsoft Learn directives, which have no closing fence. */
const RE_LEAF_DIRECTIVE = /^[ \t]*(?:image|code|row|column|zone|moniker|video)\b/

/** Finds notes in Pandoc, Quarto and MyST fenced divs. An unclosed div extends to the next heading. */
export function findFencedDivNotes(text: LineIndex): NoteSpan[] {
  const { lines, isCode, findEnd } = text
  const open: { from: number; isNotes: boolean }[] = []
  const notes: NoteSpan[] = []
  lines.forEach((line, at) => {
    const words = RE_COLONS.exec(line)?.[1]
      ?.replace(/:+[ \t]*$/, '')
      .trim()
    if (words === undefined || RE_LEAF_DIRECTIVE.test(words) || isCode(at)) return
    if (words !== '') {
      open.push({ from: at, isNotes: isNotesDiv(words) })
      return
    }
    const div = open.pop()
    if (div?.isNotes) {
      const { start, words } = createLineNote(text, div.from, at, lines[div.from]!.length)
      notes.push({ start, end: createLineNote(text, at, at + 1, 0).end, words })
    }
  })
  const unclosed = open.filter(({ isNotes }) => isNotes)
  return [
    ...notes,
    ...unclosed.map(({ from }) => createLineNote(text, from, findEnd.part(from + 1), lines[from]!.length)),
  ]
}

/** `notes`, `{.notes .small}`, `{notes}`, `{#n1 .notes data-x="1"}`, `{class="notes"}` */
function isNotesDiv(info: string): boolean {
  const [, name = ''] = /^\{?([\w-]+)/.exec(info) ?? []
  const classes = info.replace(/"[^"]*"|'[^']*'/g, '').matchAll(/\.([\p{L}\p{N}-]+)/gu)
  return (
    [name, ...[...classes].map(([, className]) => className!)].some(isNotesName) ||
    hasNotesClass(` ${info.replace(/[{}]/g, ' ')}`)
  )
}
