/** Numbers on a slide that count or order things, and so needn't be written in the article. */
import type { FoundNumber } from '../text/prose/numbers.ts'
import type { CitableBlock } from './cited-article.ts'
import type { SlideLine } from './slide-lines.ts'
import { findNumbers } from '../text/prose/numbers.ts'
import { listStems, splitWords } from '../text/prose/words.ts'

const RE_SENTENCE_END = /[.!?]\s|[;\n。]/
const RE_CONJUNCTION = /,? (?:and|or|et|ou|und|oder|y) /
/** What precedes a sentence's first comma may be an opening phrase instead of an item. */
const RE_OPENING = /^(?:in|on|at|for|with|by|after|before|if|when|however|then|today|here|so|also|finally)\b/i
const MAX_ITEM_WORDS = 6
/** From the second. */
const ORDINALS = [
  'second|deuxième|zweite|segund',
  'third|troisième|dritte|tercer',
  'fourth|quatrième|vierte|cuart',
  'fifth|cinquième|fünfte|quint',
].map(words => new RegExp(String.raw`(?<!\d |\bper |\ba )\b(?:${words})[aeonr]?\b`, 'i'))

/** Counts the items of each "A, B and C" in a sentence. */
function countEnumerations(sentence: string): number[] {
  return sentence
    .split(RE_CONJUNCTION)
    .slice(0, -1)
    .flatMap(clause => {
      const parts = clause.replace(/^.*: |\([^()]*\)/g, '').split(', ')
      const start = Math.max(
        0,
        parts.findLastIndex(part => splitWords(part).length > MAX_ITEM_WORDS),
      )
      const count = parts.length - start + 1
      return start === 0 && count > 2 && RE_OPENING.test(parts[0]!) ? [count, count - 1] : [count]
    })
}

/** Returns the stems of the words after a number, which say what it counts. */
function findNouns(text: string, number: FoundNumber): string[] {
  const after = text.slice(text.indexOf(number.text) + number.text.length)
  const words = splitWords(after.split(/[|.,:;]/)[0]!).slice(0, 2)
  return [...listStems(words.filter(word => word.length > 3).join(' '))]
}

/** Whether the passage names as many items as a number in `text` says, and gives no number of its own for them. */
export function countsNamedItems(
  number: FoundNumber,
  text: string,
  passage: readonly CitableBlock[],
  language: string,
): boolean {
  const nouns = findNouns(text, number)
  if (number.unit !== undefined || nouns.length === 0) return false
  const sentences = passage.flatMap(block => (block.node.type === 'code' ? [] : block.text.split(RE_SENTENCE_END)))
  const related = sentences.filter(sentence => nouns.some(noun => listStems(sentence).has(noun)))
  const isStated = related.some(sentence =>
    findNumbers(sentence, language).some(
      other => Number(other.value) > 1 && findNouns(sentence, other).some(noun => nouns.includes(noun)),
    ),
  )
  if (isStated) return false
  const counts = related.flatMap(countEnumerations)
  const value = Number(number.value)
  // Almost every passage has an "and", so pairs don't count.
  if (!number.isSpelled || counts.some(count => count > 2)) return value > 2 && counts.includes(value)
  const unrelated = sentences.flatMap(countEnumerations)
  const ordinals = ORDINALS.findLastIndex(pattern => sentences.some(sentence => pattern.test(sentence))) + 2
  const deepest = Math.max(...passage.map(({ headings }) => headings.length))
  const sections = passage.filter(({ depth, headings }) => depth !== undefined && headings.length === deepest).length
  return [...counts, ...unrelated, ordinals, sections].includes(value)
}

const RE_NAMED_STEP = /(?<!\p{L})(step|stage|phase|part|round|étape|schritt|paso|ステップ|步骤) ?\d\d?(?!\d|[.,]\d)/giu
const RE_MARKED_STEP = /(?<=^|\| )\(?\d\d?[.):] |[\u2460-\u2473]/gu
/** A cell or label that is a number, or starts with one before a capital letter. */
const RE_BARE_STEP = /(?<=^|\| )\d\d?(?= \p{Lu}\p{Ll}| \||$)/gu

/** Such as "Leak 2: …" or "Design rule #2". Before a word, as in "Add 2 nodes", the number is a quantity. */
const RE_ITEM_NUMBER = /(?<!\p{L})(\p{L}+) (?:#|n[°º]\s?)?(\d\d?)(?=$|[,.](?!\d)|\s?[:(|–—]| - )/gu

/** Later in a title, as in "Errors fall to 2", the number is a claim. */
function opensTitle({ input, index }: RegExpExecArray): boolean {
  return splitWords(input.slice(0, index)).length <= 1
}

/**
 * Returns a function that removes the numbers that titles give to a series, from "Leak 1" on without a gap. A word that
 * the article numbers itself, as in "Python 2", is no such series.
 */
export function createSeriesRemover(titles: readonly string[], articleText: string): (text: string) => string {
  const lengths = new Map<string, number>()
  for (const [, word = '', number] of titles.flatMap(title =>
    [...title.toLowerCase().matchAll(RE_ITEM_NUMBER)].filter(opensTitle),
  )) {
    if (Number(number) === (lengths.get(word) ?? 0) + 1) lengths.set(word, Number(number))
  }

  for (const [word, length] of lengths) {
    if (length < 2 || new RegExp(String.raw`(?<!\p{L})${word} #?\d`, 'iu').test(articleText)) lengths.delete(word)
  }

  return text =>
    text.replace(RE_ITEM_NUMBER, (item, word: string, number: string) =>
      Number(number) >= 1 && Number(number) <= (lengths.get(word.toLowerCase()) ?? 0) ? word : item,
    )
}

const RE_BADGE_NUMBER = /^\d\d?$/

/**
 * Finds the badges that number steps, in any order: two or more consecutive numbers that start at 1, or continue the
 * previous slide's. A badge beyond a gap is a claim.
 */
export function findStepBadges(lines: readonly SlideLine[], previous: readonly SlideLine[]): SlideLine[] {
  const badges = lines.filter(({ isBadge, text }) => isBadge && RE_BADGE_NUMBER.test(text))
  const numbers = new Set(badges.map(({ text }) => Number(text)).filter(number => number > 0))
  const first = Math.min(...numbers)
  const lastShown = Math.max(0, ...previous.map(({ text }) => Number(text)))
  if (first > lastShown + 1 || !numbers.has(first + 1)) return []

  let last = first
  while (numbers.has(last + 1)) last++
  return badges.filter(({ text }) => Number(text) >= first && Number(text) <= last)
}

/** A number with at most a sign and a unit, or a full hour. */
const RE_TICK = /^([-−])?\+?\p{Sc}?\d[\d.,\s]*(?::00)?[\p{L}\p{Sc}%°×/]{0,8}$/u

function readTick({ text, isDiagram, isBadge }: SlideLine, language: string): number {
  const match = isDiagram && !isBadge && RE_TICK.exec(text)
  if (!match) return Number.NaN

  const value = Number(findNumbers(text, language)[0]?.value)
  return match[1] ? -value : value
}

/** Ticks are consecutive multiples of their step, or powers of ten. Measurements rarely are. */
function areTicks(first: number, second: number, third: number): boolean {
  const isClose = (value: number, expected: number) => Math.abs(value - expected) < 1e-9
  const step = second - first
  const isLinear = isClose(third - second, step) && isClose(first / step, Math.round(first / step))
  const arePowers = [first, second, third].every(value => Number.isInteger(Math.log10(value)))

  return isLinear || (arePowers && step !== 0 && isClose(third / second, second / first))
}

/** Finds the ticks of a drawing's axes: three or more labels in a row with evenly spaced numbers. */
export function findAxisTicks(lines: readonly SlideLine[], language: string): SlideLine[] {
  const values = lines.map(line => readTick(line, language))
  return values
    .slice(2)
    .flatMap((third, start) =>
      areTicks(values[start]!, values[start + 1]!, third) ? lines.slice(start, start + 3) : [],
    )
}

/** Returns a function that removes the numbers of steps from a line's text, unless the passage numbers such steps itself. */
export function createStepRemover(
  lines: readonly SlideLine[],
  passage: readonly string[],
): (line: SlideLine) => string {
  // Searched on demand, because a passage can be the whole article.
  const isNumbered = (word: string) =>
    passage.some(text => [...text.matchAll(RE_NAMED_STEP)].some(match => match[1]!.toLowerCase() === word))
  // In a table, only the first column can number the rows.
  const listBare = ({ node, text }: SlideLine) =>
    (node.type === 'tableRow' ? text.split(' | ')[0]! : text).match(RE_BARE_STEP) ?? []
  const bare = lines.flatMap(listBare)
  const isSequence = bare.length > 1 && bare.every((number, at) => Number(number) === at + 1)
  return line => {
    let left = isSequence ? listBare(line).length : 0
    return line.text
      .replace(RE_BARE_STEP, number => (left-- > 0 ? '' : number))
      .replace(RE_MARKED_STEP, '')
      .replace(RE_NAMED_STEP, (step, word: string) => (isNumbered(word.toLowerCase()) ? step : word))
  }
}
