import type { DeckEntry } from '../../model/deck-config.ts'
import type { Diagnostic } from '../../model/diagnostics.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { closestMatch } from 'leven'

/** Slides that every deck has, whatever its article's headings. */
const BUILT_IN_IDS = ['cover', 'end']

/**
 * Warns about each deck config entry that matches nothing in the article, as after renaming a heading. Pass all slides,
 * including those outside the short version.
 */
export function findUnmatchedEntries(
  deckConfig: DeckEntry | undefined,
  { article, structure: { sections, coverAnchors } }: TransformContext,
  slides: Slide[],
): Diagnostic[] {
  if (!deckConfig?.slides) return []
  const lines = new Map([
    ...slides.map(({ id, source }) => [id, source.first] as const),
    ...sections.map(({ id, firstLine }) => [id, firstLine] as const),
  ])
  const keys = Object.keys(deckConfig.slides)
  const unusedIds = [...lines.keys()].filter(id => !keys.includes(id) && !BUILT_IN_IDS.includes(id))
  const suggestFix = (key: string): string => {
    const [heading = '', name] = key.split('/')
    const suggestion = closestMatch(key, unusedIds, { maxDistance: Math.ceil(key.length / 3) })
    if (suggestion !== undefined) return `did you mean ${suggestion} (line ${lines.get(suggestion)})?`
    if (coverAnchors.includes(key)) return "use the key cover for the article's title"
    return name !== undefined && lines.has(heading)
      ? `name a list item under ${heading} (line ${lines.get(heading)}) that has its own slide, ` +
          'or remove the entry'
      : `write {#${heading}} at the end of its heading, or remove the entry`
  }
  const isHidden = (id: string) => article.hiddenIds.has(id) && !lines.has(id)

  const isUnmatched = (key: string) => !lines.has(key) && !BUILT_IN_IDS.includes(key) && !isHidden(key.split('/')[0]!)

  const entryMessages = keys
    .filter(isUnmatched)
    .map(
      key =>
        `${key}: no ${key.includes('/') ? 'item' : 'heading'} of ${deckConfig.article} has this id; ${suggestFix(key)}`,
    )
  // An ID that has an entry is reported there.
  const needMessages = Object.entries(deckConfig.slides).flatMap(([key, { needs = [] }]) =>
    needs
      .filter(id => isUnmatched(id) && !keys.includes(id))
      .map(id => `slides.${key}.needs: no heading of ${deckConfig.article} has the id ${id}. Correct it, or remove it`),
  )

  return [...entryMessages, ...needMessages].map(message => ({
    code: 'unmatched-config',
    file: 'deck.config.ts',
    message,
  }))
}
