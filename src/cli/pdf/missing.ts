import type { PrintedSlide } from './print-page.ts'
import { lettersOf } from './read-pdf.ts'

const RE_RIGHT_TO_LEFT = /[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}]/u
/** Scripts that a machine may have no font for, by their names in English. */
const SCRIPTS = [
  'Hebrew',
  'Arabic',
  'Han',
  'Hiragana',
  'Katakana',
  'Hangul',
  'Thai',
  'Devanagari',
  'Bengali',
  'Tamil',
  'Telugu',
  'Kannada',
  'Malayalam',
  'Gujarati',
  'Gurmukhi',
  'Sinhala',
  'Myanmar',
  'Khmer',
  'Lao',
  'Georgian',
  'Armenian',
  'Ethiopic',
  'Tibetan',
]

/** Where Noto calls its font otherwise than Unicode the script. */
const FONTS: Record<string, string> = { Han: 'SC', Hiragana: 'JP', Katakana: 'JP', Hangul: 'KR' }

/**
 * What is wrong with a PDF, a line a page, judged by what the browser showed when it was printed; empty if nothing is.
 * @param expected the slides that were printed, in order
 * @param pages the text of the PDF's pages
 */
export function missing(expected: PrintedSlide[], pages: string[]): string[] {
  if (pages.length !== expected.length)
    return [`${pages.length} pages instead of ${expected.length}`]
  const problems = problemsIn(expected, pages)
  const fontless
    = problems.length === 0 ? [] : scriptsWithoutFont(expected.map(({ text }) => text).join(' '), pages.join(' '))
  return fontless.length === 0
    ? problems
    : [
        `this machine has no font with ${fontless.join(' and ')} letters: `
        + `install one, such as Noto Sans ${FONTS[fontless[0]!] ?? fontless[0]}`,
      ]
}

function problemsIn(expected: PrintedSlide[], pages: string[]): string[] {
  return expected.flatMap(({ slide, title, text }, index) => {
    const there = lettersOf(pages[index]!)
    if (!isThere(title, there) && !hasPlainWords(title, there))
      return [`page ${index + 1}: the title of slide ${slide}, "${title}", is missing`]
    const words = [...new Set(text.split(/\s+/).filter(word => lettersOf(word) !== ''))]
    const absent = words.filter(word => !isThere(word, there))
    return absent.length > words.length / 10
      ? [
          `page ${index + 1} (slide ${slide}): ${absent.length} of ${words.length} words are missing, `
          + `such as "${absent.slice(0, 3).map(lettersOf).join(' ')}"`,
        ]
      : []
  })
}

/**
 * Whether a page has some words. From right to left a PDF has letters as they are drawn:
 * in another order, and joined ones as one.
 */
function isThere(words: string, there: string): boolean {
  const letters = lettersOf(words)
  if (there.includes(letters) || !RE_RIGHT_TO_LEFT.test(words))
    return there.includes(letters)
  const all = [...new Set(letters)]
  return all.filter(letter => there.includes(letter)).length >= all.length * 0.7
}

/** Whether the words of a title are there around its formulas, whose signs a PDF has in an order of their own. */
function hasPlainWords(title: string, there: string): boolean {
  const words = title.split(/\s+/)
  const plain = words.filter(word => /^\p{L}{2,}$/u.test(word))
  return plain.length > 0 && plain.length < words.length && plain.every(word => there.includes(lettersOf(word)))
}

/** Scripts that the slides have and the PDF has next to nothing of: the browser drew boxes in their place. */
function scriptsWithoutFont(shown: string, printed: string): string[] {
  const count = (text: string, script: string) =>
    text.normalize('NFKC').match(new RegExp(`\\p{Script=${script}}`, 'gu'))?.length ?? 0
  return SCRIPTS.filter(script => count(shown, script) > 0 && count(printed, script) < count(shown, script) / 10)
}
