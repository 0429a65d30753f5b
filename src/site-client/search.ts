import type { SearchPassage, TableOfContents, Unit } from './table-of-contents.ts'
import { findSection } from './links.ts'

const MAX_RESULTS = 40

/** The content of search.json: each deck's passages, by its folder. */
export type SearchIndex = Record<string, SearchPassage[]>

export interface SearchResult {
  folder: string
  /** A passage outside the chapters, such as the glossary, has none. */
  unit?: Unit
  id: string
  heading: string
  /** The text before the match, the match, and the text after it. */
  excerpt: [string, string, string]
}

/** Drops invisible characters, such as the word joiners that prevent line breaks. */
const cleanText = (text: string) => text.normalize('NFC').replace(/[\u00AD\u2060]/g, '')

/** Ignores case, accents and typography. It keeps the length, so that offsets apply to the original. */
function normalizeForSearch(text: string): string {
  return text
    .replace(/[‘’]/g, "'")
    .replace(/\s/g, ' ')
    .replace(/[A-Z\P{ASCII}]/gu, character => {
      const plain = character.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
      return plain.length === character.length ? plain : character
    })
}

/** Cuts out the sentence around a match, shortened at word boundaries. */
function createExcerpt(text: string, start: number, length: number): SearchResult['excerpt'] {
  const before =
    text
      .slice(0, start)
      .split(/(?<=[.!?…])\s+(?=\p{Lu}|$)|\n/u)
      .at(-1) ?? ''
  const [after = ''] = text.slice(start + length).split(/(?<=[.!?…])\s+(?=\p{Lu})|\n/u)
  return [
    before.length > 60 ? `…${before.slice(-60).replace(/^\S*\s/, '')}` : before,
    text.slice(start, start + length),
    after.length > 100 ? `${after.slice(0, 100).replace(/\s\S*$/, '')}…` : after,
  ]
}

/**
 * Returns a function that finds the passages with all words of a query, grouped by unit. Units are ordered by their
 * best match, after those of the current lesson. A match in the heading is best, then the exact phrase.
 */
export function createSearch(index: SearchIndex, contents: TableOfContents) {
  const decks = new Map(contents.units.map(unit => [unit.folder, unit]))
  const passages = [...decks].flatMap(([folder, first]) =>
    (index[folder] ?? []).map(({ id, ...passage }) => {
      const [heading, text] = [cleanText(passage.heading), cleanText(passage.text)]
      const unit = contents.isCourse ? first : findSection(contents, first.lesson, id)?.unit
      return {
        folder,
        unit,
        id,
        heading,
        text,
        plainHeading: normalizeForSearch(heading),
        plain: normalizeForSearch(text),
      }
    }),
  )
  return (query: string, currentFolder?: string): SearchResult[] => {
    const words = normalizeForSearch(cleanText(query)).split(' ').filter(Boolean)
    const phrase = words.join(' ')
    const matches = passages
      .filter(({ plainHeading, plain }) => words.every(word => plainHeading.includes(word) || plain.includes(word)))
      .map(passage => {
        const rank = passage.plainHeading.includes(phrase) ? 0 : passage.plain.includes(phrase) ? 1 : 2
        return { ...passage, rank: rank + (passage.folder === currentFolder ? 0 : 3) }
      })
      .sort((a, b) => a.rank - b.rank)
      .slice(0, MAX_RESULTS)
    const units = [...new Set(matches.map(({ unit }) => unit))]
    return matches
      .sort((a, b) => units.indexOf(a.unit) - units.indexOf(b.unit))
      .map(({ folder, unit, id, heading, text, plain }) => {
        const match = [phrase, ...words].find(term => plain.includes(term)) ?? ''
        return { folder, unit, id, heading, excerpt: createExcerpt(text, plain.indexOf(match), match.length) }
      })
  }
}
