import type { Lines } from './lines.ts'
import type { Kept } from './take-out.ts'
import { keptLines } from './in-lines.ts'
import { hasClassOfNotes, isForSpeaker } from './names.ts'

/** `::: notes`, `::: {.notes}`, `:::{notes}`; colons alone close a box. */
const RE_COLONS = /^[ \t>]*:{3,}(?!:)(.*)$/
/** What Microsoft's pages have on lines of their own: nothing closes it. */
const RE_NO_BOX = /^[ \t]*(?:image|code|row|column|zone|moniker|video)\b/

/**
 * Boxes of notes between lines of colons, as Pandoc, Quarto and MyST have them.
 * One that is never closed goes on to the next heading.
 */
export function notesInBoxes(text: Lines): Kept[] {
  const { lines, isCode, endOf } = text
  const open: { from: number, isNotes: boolean }[] = []
  const notes: Kept[] = []
  lines.forEach((line, at) => {
    const words = RE_COLONS.exec(line)?.[1]?.replace(/:+[ \t]*$/, '').trim()
    if (words === undefined || RE_NO_BOX.test(words) || isCode(at))
      return
    if (words !== '') {
      open.push({ from: at, isNotes: isBoxOfNotes(words) })
      return
    }
    const box = open.pop()
    if (box?.isNotes) {
      const { start, words } = keptLines(text, box.from, at, lines[box.from]!.length)
      notes.push({ start, end: keptLines(text, at, at + 1, 0).end, words })
    }
  })
  const unclosed = open.filter(({ isNotes }) => isNotes)
  return [...notes, ...unclosed.map(({ from }) => keptLines(text, from, endOf.part(from + 1), lines[from]!.length))]
}

/** `notes`, `{.notes .small}`, `{notes}`, `{#n1 .notes data-x="1"}`, `{class="notes"}` */
function isBoxOfNotes(words: string): boolean {
  const [, name = ''] = /^\{?([\w-]+)/.exec(words) ?? []
  const classes = words.replace(/"[^"]*"|'[^']*'/g, '').matchAll(/\.([\p{L}\p{N}-]+)/gu)
  return [name, ...[...classes].map(([, given]) => given!)].some(isForSpeaker)
    || hasClassOfNotes(` ${words.replace(/[{}]/g, ' ')}`)
}
