/**
 * Checks that an edit had its intended effect. Only the compiler knows what ends up on a slide, so the editor compiles
 * the edited text first and keeps it only if the check passes.
 */
import type { SlideRange } from '#compiler/source'
import type { EditorDeck, EditorSlide } from '../worker/types.ts'
import { toAlphanumeric, toSearchFragments } from '../normalize-text.ts'

export type EditCheck = (before: EditorDeck, after: EditorDeck) => boolean

const normalizeWords = (text: unknown) =>
  String(text ?? '')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
const RE_IGNORED_HTML = /<h1\b[\s\S]*?<\/h1>|<sup class="footnote">[\s\S]*?<\/sup>|<[^>]*>|&#?\w+;/g
/** Extracts the words of a slide's HTML, without its title and footnote numbers. */
const htmlToWords = (html: string) => normalizeWords(html.replaceAll(RE_IGNORED_HTML, ' '))
/** Returns a slide's body text. */
const getBodyText = ({ parts }: EditorSlide) => Object.values(parts).map(htmlToWords).filter(Boolean).join(' ')
/** Returns the title without a continuation suffix such as "(2/3)". */
const getTitleText = ({ frontmatter }: EditorSlide) =>
  normalizeWords(String(frontmatter.title ?? '').replace(/ \(\d+\/\d+\)$/, ''))

function countOccurrences(texts: string[]): Map<string, number> {
  const counts = new Map<string, number>()
  texts.forEach(text => counts.set(text, (counts.get(text) ?? 0) + 1))
  return counts
}

/** Counts the texts in `from` that are missing from `to`, including duplicates. */
function countMissing(from: string[], to: string[]): number {
  const left = countOccurrences(to)
  return from.filter(text => {
    const remaining = left.get(text) ?? 0
    left.set(text, remaining - 1)
    return remaining <= 0
  }).length
}

/** Checks that slide `at` (0-based) and its continuations have the title, and that no other title changed. */
export function createTitleCheck(at: number, title: string): EditCheck {
  return (before, after) => {
    const [old, current] = [before, after].map(({ slides }) => slides.map(getTitleText)) as [string[], string[]]
    return (
      current[at] === normalizeWords(title) &&
      old.length === current.length &&
      old.every((words, i) => words === current[i] || (words === old[at] && current[i] === current[at]))
    )
  }
}

/** Checks that slide `at` was removed, and no other except those that continue its paragraph. */
export function createRemovalCheck(at: number): EditCheck {
  return (before, after) => {
    const count = before.slides.length - after.slides.length
    const removed = before.slides.slice(at, at + count)
    const continuesPrevious = ({ lines: [first] }: EditorSlide, i: number) => first <= removed[i]!.lines[1]

    return (
      count > 0 &&
      removed.slice(1).every(continuesPrevious) &&
      before.slides.toSpliced(at, count).every((slide, i) => getBodyText(slide) === getBodyText(after.slides[i]!))
    )
  }
}

/** Checks that exactly the range stopped being public, and that nothing became public. Slide breaks may move. */
export function createHidingCheck({ first, last }: SlideRange): EditCheck {
  return (before, after) => {
    const kept = before.publicLines.filter(line => line < first || line > last)
    // Each of the two markers adds a line.
    const expected = new Set(kept.map(line => (line > last ? line + 2 : line)))
    const actual = new Set(after.publicLines)
    return (
      expected.size === actual.size &&
      [...actual].every(line => expected.has(line)) &&
      countHidingErrors(after) <= countHidingErrors(before)
    )
  }
}

function countHidingErrors({ errors }: EditorDeck): number {
  return errors.filter(({ code }) => code === 'ambiguous-hide' || code === 'unclosed-comment').length
}

/** Checks that two slides became one with the text of both. */
export function createJoinCheck(at: number): EditCheck {
  return (before, after) => {
    const joined = after.slides[at] && getBodyText(after.slides[at])
    return (
      after.slides.length === before.slides.length - 1 &&
      joined !== undefined &&
      before.slides.slice(at, at + 2).every(slide =>
        getBodyText(slide)
          .split(' ')
          .every(word => joined.includes(word)),
      )
    )
  }
}

/** Checks that some slide shows this text. */
export function createVisibilityCheck(text: string): EditCheck {
  return (_, after) => {
    const fragments = toSearchFragments(text)
    return after.slides.some(slide => {
      const shown = toAlphanumeric(`${getTitleText(slide)} ${getBodyText(slide)}`)
      return fragments.every(piece => shown.includes(piece))
    })
  }
}

/** Checks that the question is in the notes of slide `at`, and that no slide's content changed. */
export function createQuestionCheck(at: number, words: string): EditCheck {
  return (before, after) =>
    htmlToWords(after.slides[at]?.note ?? '').includes(normalizeWords(words)) &&
    countMissing(before.slides.map(getBodyText), after.slides.map(getBodyText)) === 0
}

export const hasFewerErrors: EditCheck = (before, after) => after.errors.length < before.errors.length

export const hasMoreSlides: EditCheck = (before, after) => after.slides.length > before.slides.length
