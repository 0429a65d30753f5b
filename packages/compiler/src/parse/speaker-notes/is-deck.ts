import type { LineIndex } from './line-index.ts'
import { RE_NOTE_LINE } from './patterns.ts'

/** Syntax found only in decks: Deckset, reveal.js and Marp settings, and the slide numbers that converters write. */
const RE_DECK_SYNTAX =
  /^(?:\[\.[a-z][\w-]*(?::[^\]\n]*)?\][ \t]*$|#{1,6} \[fit\] |<!--\s*(?:\.slide|\.element|_?class|slide number):)/im

/** Deckset's settings and commands. Both are gone by the time that notes are read. */
const RE_DECKSET_SYNTAX =
  /^(?:(?:autoscale|build-lists|slide-dividers|slide-transition|slidecount|slidenumbers):[ \t]|\[\.[a-z][\w-]*[:\]]|#{1,6} ?\[fit\] |!\[(?:fit|inline|original|filtered)[\], ])/m

/** Whether a whole file was written for Deckset, however long its slides are. */
export function isDecksetFile(source: string): boolean {
  return RE_DECKSET_SYNTAX.test(source)
}

export function hasDeckSyntax(text: string): boolean {
  return RE_DECK_SYNTAX.test(text)
}

/** `paragraph` is in characters. */
const SLIDE_LIMITS = { words: 90, paragraph: 400, headings: 1 }
const MAX_LONG_SLIDE_RATIO = 1 / 5

/** Whether a text is a deck: it has deck syntax, or at least two separators divide it into short slides. */
export function isDeck({ text, lines, separators, isHeading }: LineIndex): boolean {
  if (hasDeckSyntax(text)) return true
  // Two dashes below a text line are a setext heading.
  const isBreak = (at: number) =>
    /^(?:---|<!--\s*slide:)/.test(lines[at]!) || (/^--[ \t]*$/.test(lines[at]!) && lines[at - 1]?.trim() === '')
  const breaks = [-1, ...[...separators].filter(isBreak), lines.length]
  const slides = breaks.slice(1).map((end, i) => ({ from: breaks[i]! + 1, end }))
  const isLong = ({ from, end }: { from: number; end: number }): boolean => {
    const note = lines.findIndex(
      (line, at) => at >= from && at < end && (RE_NOTE_LINE.test(line) || /^\?{3}[ \t]*$/.test(line)),
    )
    const visibleLines = lines.slice(from, note < 0 ? end : note).filter(line => !line.startsWith('^'))
    const visible = visibleLines.join('\n')
    return (
      visible.split(/\s+/).length > SLIDE_LIMITS.words ||
      visible.split(/\n[ \t]*\n/).some(({ length }) => length > SLIDE_LIMITS.paragraph) ||
      visibleLines.filter((_, at) => isHeading(from + at)).length > SLIDE_LIMITS.headings
    )
  }
  return slides.length > 2 && slides.filter(isLong).length <= slides.length * MAX_LONG_SLIDE_RATIO
}
