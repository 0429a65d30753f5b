import type { MarkPlace } from '../../compiler/mark-places.ts'
import type { Passage, Stretch } from '../../compiler/passages.ts'

/**
 * What a click changes in the article: each function takes its text and gives it back with the mark of docs/articles.md
 * that says so. Undoing is keeping the text before.
 */
const splice = (text: string, start: number, end: number, put: string) => text.slice(0, start) + put + text.slice(end)

const RE_COMMENT = /<!--[\s\S]*?-->/g

/** Where the marks around a place begin and end. */
function marksAt(text: string, { at, side }: MarkPlace): Stretch {
  const above = side === 'above' ? /(?:<!--(?:(?!-->)[\s\S])*-->\s*)*$/.exec(text.slice(0, at))![0].length : 0
  const below = side === 'behind' ? 0 : /^(?:\s*<!--[\s\S]*?-->)*/.exec(text.slice(at))![0].length
  return { start: at - above, end: at + below }
}

/** Writes `slide: WORD` for a slide, in the place of what it said before. */
export function mark(text: string, place: MarkPlace, word: string, value = ''): string {
  const { at, side, of, nth } = place
  const one = nth > 1 ? `this ${nth}, ` : 'this, '
  const what = `slide: ${of === 'one' ? one : ''}${word}`
  const said = `<!-- ${what}${value && ` ${value.trim()}`} -->`
  const { start, end } = marksAt(text, place)
  const old = [...text.slice(start, end).matchAll(RE_COMMENT)].find(([comment]) =>
    new RegExp(`^<!--\\s*${what}\\b`).test(comment))
  if (old)
    return splice(text, start + old.index, start + old.index + old[0].length, said)
  return splice(text, at, at, { below: `\n\n${said}`, above: `${said}\n\n`, behind: ` ${said}` }[side])
}

const RE_KEY = /<!--\s*slide:\s*key\s*-->/g

/** A paragraph with the mark that stands right before it. */
function withMark(text: string, { start, end }: Passage): Stretch {
  return { start: /<!--\s*slide:\s*key\s*-->[ \t]*$/.exec(text.slice(0, start))?.index ?? start, end }
}

/** How many sentences of a paragraph its author has chosen. */
export function countKeys(text: string, passage: Passage): number {
  const { start, end } = withMark(text, passage)
  return text.slice(start, end).match(RE_KEY)?.length ?? 0
}

/** Puts these sentences of a paragraph onto its slide, and no others; they come in the paragraph's order. */
export function key(text: string, passage: Passage, sentences: Stretch[]): string {
  const { start, end } = withMark(text, passage)
  const cuts = [start, ...sentences.map(sentence => sentence.start), end]
  const parts = cuts.slice(1).map((cut, i) => text.slice(cuts[i], cut).replaceAll(RE_KEY, ''))
  return splice(text, start, end, parts.join('<!-- slide: key -->'))
}

/** Begins a slide at a passage. */
export function breakAt(text: string, { start }: Passage): string {
  const line = text.lastIndexOf('\n', start - 1) + 1
  return splice(text, line, line, '<!-- slide: break -->\n\n')
}

/** Takes a mark out of the text, with the empty line that it had. */
export function unmark(text: string, at: number, length: number): string {
  const isAlone = /\n\s*$/.test(text.slice(0, at)) && /^\s*\n/.test(text.slice(at + length))
  return isAlone ? text.slice(0, at).trimEnd() + text.slice(at + length) : splice(text, at, at + length, '')
}
