/**
 * Whether a mark did what its click said. The compiler has the last word on what a slide holds, so the desk asks it
 * first and keeps a text only if the deck that comes of it is the one that was wanted.
 */
import type { ShownDeck, ShownSlide } from '../worker/shown.ts'
import { lettersOf, piecesOf } from '../letters.ts'

export type Check = (before: ShownDeck, after: ShownDeck) => boolean

const wordsOf = (text: unknown) => String(text ?? '').toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, ' ').trim()
const RE_SILENT = /<h1\b[\s\S]*?<\/h1>|<sup class="footnote">[\s\S]*?<\/sup>|<[^>]*>|&#?\w+;/g
/** What HTML says, without the slide's title and the numbers of footnotes. */
const plain = (html: string) => wordsOf(html.replaceAll(RE_SILENT, ' '))
/** What a slide says. A picture says nothing, and comes and goes with the art of the cover. */
const bodyOf = ({ parts }: ShownSlide) => Object.values(parts).map(plain).filter(Boolean).join(' ')
/** Without the number of a part: "(2/3)". */
const titleOf = ({ frontmatter }: ShownSlide) => wordsOf(String(frontmatter.title ?? '').replace(/ \(\d+\/\d+\)$/, ''))

/** How often each text stands in a list. */
function count(texts: string[]): Map<string, number> {
  const counts = new Map<string, number>()
  texts.forEach(text => counts.set(text, (counts.get(text) ?? 0) + 1))
  return counts
}

/** How many texts of one list are not in the other. */
function lost(from: string[], to: string[]): number {
  const left = count(to)
  return from.filter((text) => {
    const there = left.get(text) ?? 0
    left.set(text, there - 1)
    return there <= 0
  }).length
}

/** The slide at `at` (from 0) is called so, with all that goes on with it, and all others as before. */
export function isTitled(at: number, title: string): Check {
  return (before, after) => {
    const [old, now] = [before, after].map(({ slides }) => slides.map(titleOf)) as [string[], string[]]
    return now[at] === wordsOf(title)
      && old.length === now.length
      && old.every((words, i) => words === now[i] || (words === old[at] && now[i] === now[at]))
  }
}

/** The slide at `at` is gone, and no other one with it. */
export function isGone(at: number): Check {
  return (before, after) => {
    const others = before.slides.filter((_, i) => i !== at)
    return (
      after.slides.length === others.length && others.every((slide, i) => bodyOf(slide) === bodyOf(after.slides[i]!))
    )
  }
}

/** Two slides became one that says what both said. */
export function isJoined(at: number): Check {
  return (before, after) => {
    const joined = after.slides[at] && bodyOf(after.slides[at])
    return after.slides.length === before.slides.length - 1
      && joined !== undefined
      && before.slides.slice(at, at + 2).every(slide => bodyOf(slide).split(' ').every(word => joined.includes(word)))
  }
}

/** Some slide shows these words of the article now. */
export function isShown(text: string): Check {
  return (_, after) => {
    const pieces = piecesOf(text)
    return after.slides.some((slide) => {
      const shown = lettersOf(`${titleOf(slide)} ${bodyOf(slide)}`)
      return pieces.every(piece => shown.includes(piece))
    })
  }
}

/** The question stands in the notes of the slide at `at`, and every slide shows what it showed. */
export function isAsked(at: number, words: string): Check {
  return (before, after) =>
    plain(after.slides[at]?.note ?? '').includes(wordsOf(words))
    && lost(before.slides.map(bodyOf), after.slides.map(bodyOf)) === 0
}

/** One slide more. */
export const isBroken: Check = (before, after) => after.slides.length > before.slides.length
