import type { NoteSpan } from './extract-notes.ts'
import type { LineIndex } from './line-index.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { hasNotesClass, isNotesName, NOTES_NAME_PATTERN } from './patterns.ts'

/** Elements that can have a notes class, and components with a notes name. */
const RE_TAG = new RegExp(
  `<(/?)(aside|div|section|article|details|p|span|small|${NOTES_NAME_PATTERN})(?=[\\s/>])(?:"[^"]*"|'[^']*'|[^<>"'])*>`,
  'gi',
)

/** Finds reveal.js `<aside class="notes">` and MDX `<Notes>`. An unclosed element extends to the next heading. */
export function findElementNotes({ text, starts, findEnd }: LineIndex): NoteSpan[] {
  const open = new Map<string, { start: number; from: number; marker: string; isNotes: boolean }[]>()
  const notes: NoteSpan[] = []
  for (const { 0: tag, 1: slash, 2: tagName = '', index } of text.matchAll(RE_TAG)) {
    const name = tagName.toLowerCase()
    const end = index + tag.length
    const opened = open.get(name) ?? []
    open.set(name, opened)
    if (slash) {
      const element = opened.pop()
      if (element?.isNotes)
        notes.push({ start: element.start, end, marker: element.marker, words: text.slice(element.from, index) })
    } else if (!tag.endsWith('/>')) {
      opened.push({ start: index, from: end, marker: `<${name}>`, isNotes: isNotesName(name) || hasNotesClass(tag) })
    }
  }
  const getLine = createLineLookup(text)
  const unclosed = [...open.values()].flat().filter(({ isNotes }) => isNotes)
  return [
    ...notes,
    ...unclosed.map(({ start, from, marker }) => {
      const end = (starts[findEnd.part(getLine(from) + 1)] ?? text.length + 1) - 1
      return { start, end, unclosed: marker, words: text.slice(from, end) }
    }),
  ]
}

const RE_COMMAND = /\\note(?:<[^<>\n]*>)?(?:\[[^[\]\n]*\])?\{/g

/** Finds Beamer's `note` command, up to the matching brace. */
export function findBeamerNotes({ text }: LineIndex): NoteSpan[] {
  const commands = new Map(
    [...text.matchAll(RE_COMMAND)].map(({ 0: { length }, index }) => [index + length - 1, index]),
  )
  if (commands.size === 0) return []
  const open: number[] = []
  return [...text.matchAll(/\\.|[{}]/g)].flatMap(({ 0: brace, index }): NoteSpan[] => {
    if (brace === '{') open.push(index)
    const from = brace === '}' ? open.pop() : undefined
    const start = from === undefined ? undefined : commands.get(from)
    return start === undefined
      ? []
      : [{ start, end: index + 1, marker: '\\note{', words: text.slice(from! + 1, index) }]
  })
}
