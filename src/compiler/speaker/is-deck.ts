import type { Lines } from './lines.ts'
import { RE_NOTE_LINE } from './names.ts'

/** What only decks have: settings of Deckset, reveal.js and Marp, and the numbers that converters write. */
const RE_SIGN
  = /^(?:\[\.[a-z][\w-]*(?::[^\]\n]*)?\][ \t]*$|#{1,6} \[fit\] |<!--\s*(?:\.slide|\.element|_?class|slide number):)/im

/** What a slide holds at most: words, characters of one paragraph, headings. */
const MOST = { words: 90, paragraph: 400, headings: 1 }
/** Of five slides, one may hold more. */
const EXCEPTIONS = 1 / 5

/** Whether a text is a deck: it has a deck's signs, or at least two lines of dashes part it in short pieces. */
export function isDeck({ lines, separators, isHeading }: Lines): boolean {
  if (RE_SIGN.test(lines.join('\n')))
    return true
  // Two dashes below a line of words make a heading of it.
  const isBreak = (at: number) => /^(?:---|<!--\s*slide:)/.test(lines[at]!)
    || (/^--[ \t]*$/.test(lines[at]!) && lines[at - 1]?.trim() === '')
  const breaks = [-1, ...[...separators].filter(isBreak), lines.length]
  const slides = breaks.slice(1).map((end, i) => ({ from: breaks[i]! + 1, end }))
  const isLong = ({ from, end }: { from: number, end: number }): boolean => {
    const note = lines.findIndex(
      (line, at) => at >= from && at < end && (RE_NOTE_LINE.test(line) || /^\?{3}[ \t]*$/.test(line)),
    )
    const shown = lines.slice(from, note < 0 ? end : note).filter(line => !line.startsWith('^'))
    const text = shown.join('\n')
    return text.split(/\s+/).length > MOST.words
      || text.split(/\n[ \t]*\n/).some(({ length }) => length > MOST.paragraph)
      || shown.filter((_, at) => isHeading(from + at)).length > MOST.headings
  }
  return slides.length > 2 && slides.filter(isLong).length <= slides.length * EXCEPTIONS
}
