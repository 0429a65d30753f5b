import type { SerializedSlide } from './serialize-deck.ts'
import { parseSync } from '@slidev/parser'
import jsonpatch from 'fast-json-patch'
import { ArticleError } from '../../model/diagnostics.ts'
import { serializeDeck } from './serialize-deck.ts'

const RE_NUMBER = /\d+/g

let verified = new Set<string>()

export function clearVerifiedSlides(): void {
  verified.clear()
}

/**
 * Like `assertReadsBack`, but skips the slides that passed in the previous deck: a slide that ends where it should can't
 * affect the next. The first and the last slide are special to the parser, so they are always checked.
 */
export function assertChangesReadBack(slides: SerializedSlide[], file: string): void {
  // An edit changes the line numbers and times of other slides, but the parser treats all digits alike.
  const keys = slides.map(({ frontmatter: { source, ...frontmatter }, content, note }) =>
    JSON.stringify([file, frontmatter, content, note.replace(RE_NUMBER, '0')]),
  )
  const changed = slides.filter((_, at) => at === 0 || at === slides.length - 1 || !verified.has(keys[at]!))
  try {
    assertReadsBack(serializeDeck(changed), changed, file)
  } catch {
    // Reports the slide's number in the whole deck.
    assertReadsBack(serializeDeck(slides), slides, file)
  }
  verified = new Set(keys.slice(1, -1))
}

/**
 * Parses the deck with Slidev's parser and checks that it yields exactly the slides that were written.
 * @throws {ArticleError} with the source line of the first slide that differs
 */
export function assertReadsBack(deck: string, slides: SerializedSlide[], file: string): void {
  const parsed = parseSync(deck, 'slides.md').slides
  slides.forEach((expected, i) => {
    const problem = describeMismatch(parsed[i], expected)
    if (problem) {
      throw new ArticleError(
        file,
        expected.line,
        `Slidev would misread the generated deck: slide ${i + 1} ${problem}; ` + 'please report this article',
      )
    }
  })
  if (parsed.length !== slides.length) {
    throw new ArticleError(
      file,
      slides.at(-1)?.line ?? 1,
      `Slidev would read ${parsed.length} slides instead of ${slides.length}; please report this article`,
    )
  }
}

function describeMismatch(
  actual: ReturnType<typeof parseSync>['slides'][number] | undefined,
  expected: SerializedSlide,
): string | undefined {
  if (actual === undefined) return 'is missing'
  if (jsonpatch.compare(actual.frontmatter, expected.frontmatter).length > 0) return 'has different front matter'
  if (actual.content !== expected.content.trim()) return 'has different content'
  return (actual.note ?? '') === expected.note.trim() ? undefined : 'has different notes'
}
