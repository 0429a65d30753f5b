import { sentencesOf } from '../prose/sentences.ts'

/** Lines of some code, and for each its place in the whole. */
export interface Shown { lines: string[], places: number[] }

/** A remark of so many lines may say only its beginning; it must become shorter by as many as stand behind. */
const LONG = { from: 3, by: 2 }
/** Characters that say something: a shorter sentence takes the next one with it. */
const LEAST = 20

const RE_LINE = /^(\s*(?:\/{2,}!?|#|--|;+))(?=\s|$)\s?(.*)$/
const RE_OPENING = /^(\s*(?:[ru]?"""|[ru]?'''|\/\*\*?|<!--))\s?(.*)$/
const CLOSINGS = [['"""', '"""'], ['\'\'\'', '\'\'\''], ['*', '*/'], ['<!--', '-->']] as const
/** Where a remark turns from words to a list, to tags or to marks for a program. */
const RE_NO_WORDS = /^(?:$|[-*•+@:<]|\d+[.)]\s|(?:Args|Parameters|Returns|Raises|Examples?):)/
/** Lines behind `#` that are no remarks: commands of root, and headings. */
const RE_PROMPTS = /^(?:sh|shell|bash|zsh|console|terminal|shell-?session|te?xt|plain|md|markdown)?$/i

/**
 * Code whose long remarks say only what they begin with, and "…": the author wrote the rest to be read. A remark that
 * leads to what stands below it, by a colon, stays whole, and so does all that isn't made of sentences.
 */
export function withShortRemarks(lines: string[], language: string): Shown {
  const shown: Shown = { lines: [], places: [] }
  for (let at = 0; at < lines.length;) {
    const end = endOfRemark(lines, at, language)
    const remark = lines.slice(at, end)
    const short = remark.length >= LONG.from ? shortened(remark) : undefined
    const kept = short && remark.length - short.length >= LONG.by ? short : remark
    shown.lines.push(...kept)
    shown.places.push(...kept.map((_, i) => at + i))
    at = end
  }
  return shown
}

/** The line behind the remark that begins on a line, or behind that line. */
function endOfRemark(lines: string[], at: number, language: string): number {
  const opening = RE_OPENING.exec(lines[at]!)
  if (opening) {
    const closing = closingOf(opening[1]!)
    const end = opening[2]!.includes(closing) ? at : lines.findIndex((line, i) => i > at && line.includes(closing))
    // Code behind the end of a remark belongs to nobody.
    return end > at && lines[end]!.trimEnd().endsWith(closing) ? end + 1 : at + 1
  }
  const mark = RE_LINE.exec(lines[at]!)?.[1]
  if (mark === undefined || (mark.trim() === '#' && RE_PROMPTS.test(language)))
    return at + 1
  const next = lines.findIndex((line, i) => i > at && RE_LINE.exec(line)?.[1] !== mark)
  return next < 0 ? lines.length : next
}

function closingOf(opening: string): string {
  return CLOSINGS.find(([sign]) => opening.endsWith(sign))![1]
}

/** A remark's first sentence, on the lines on which it stands; nothing where it doesn't begin with one. */
function shortened(remark: string[]): string[] | undefined {
  const opening = RE_OPENING.exec(remark[0]!)
  const closing = opening && closingOf(opening[1]!)
  const isOpenedAlone = opening?.[2] === ''
  const from = isOpenedAlone ? 1 : 0
  const words = remark.slice(from).map((line, i) => wordsOf(line, i + from === 0, closing))
  const end = words.findIndex(line => RE_NO_WORDS.test(line))
  const said = beginningOf(end < 0 ? words : words.slice(0, end))
  if (said === undefined)
    return undefined
  const kept = remark.slice(from, from + said.lines)
  const last = kept.at(-1)!
  kept[kept.length - 1] = `${last.slice(0, last.indexOf(words[said.lines - 1]!) + said.length).trimEnd()}\u00A0…`
  if (!closing)
    return kept
  const gap = closing === '*/' || closing === '-->' ? ' ' : ''
  if (isOpenedAlone && kept.length > 1)
    return [remark[0]!, ...kept, remark.at(-1)!]
  const first = isOpenedAlone ? `${remark[0]!.trimEnd()}${gap}${kept[0]!.replace(/^\s*(?:\*\s)?/, '')}` : kept[0]!
  return [first, ...kept.slice(1)].map((line, i, all) => i === all.length - 1 ? `${line}${gap}${closing}` : line)
}

/** The words of a remark's line, without its marks. */
function wordsOf(line: string, isFirst: boolean, closing: string | null): string {
  if (!closing)
    return RE_LINE.exec(line)![2]!.trim()
  const inner = isFirst ? RE_OPENING.exec(line)![2]! : closing === '*/' ? line.replace(/^\s*\*(?!\/)\s?/, '') : line
  return inner.replace(closing, '').trim()
}

/** How many lines the first sentence takes that says something, and how much of the last of them. */
function beginningOf(words: string[]): { lines: number, length: number } | undefined {
  const flat = words.join(' ')
  // Remarks often go on in lower case behind a full stop.
  const cased = flat.slice(0, 1000).replace(/(?<=\p{L}{2}[.!?] )\p{Ll}/gu, letter => letter.toUpperCase().charAt(0))
  const sentence = sentencesOf(cased, 'en').find(({ end }) => end >= LEAST)
  const isProse = /^["'`(]?\p{L}/u.test(flat) && /\p{L}{2,}\s+\p{L}{2,}/u.test(flat)
  if (!sentence || !isProse || /[:：]$/.test(flat.slice(0, sentence.end)))
    return undefined
  let before = 0
  for (const [i, line] of words.entries()) {
    if (sentence.end <= before + line.length)
      return { lines: i + 1, length: sentence.end - before }
    before += line.length + 1
  }
  return undefined
}
