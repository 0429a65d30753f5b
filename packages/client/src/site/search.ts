import type { View } from './page-state.ts'
import type { Term, TermMatch } from './search-terms.ts'
import type { SearchPassage, SearchStep, TableOfContents, Unit } from './table-of-contents.ts'
import { sum } from '#compiler/sum'
import { findSection, getReadingLink, getSlideLink } from './links.ts'
import { createQueryParser } from './search-query.ts'
import { cleanText, findTerm, normalizeForSearch } from './search-terms.ts'

const MAX_RESULTS = 20
/** A result that lacks a term is listed only if it has this share of the best score. */
const MIN_PARTIAL_SCORE = 0.3
const CURRENT_LESSON_BOOST = 2
const DEFINITION_BOOST = 1.5
/** Keeps a word that occurs once, such as a question's verb, from outweighing the others. */
const FREQUENCY_SMOOTHING = 5
const WEIGHTS = { heading: 2, caption: 1, text: 1, explanation: 1, label: 0.6 }
const RE_SENTENCE_END = /(?<=[.!?…])\s+(?=\p{Lu})|(?<=[。！？])|\n/u

/** The content of search.json: each deck's passages, by its folder. */
export type SearchIndex = Record<string, SearchPassage[]>

export interface SearchResult {
  /** A passage outside the chapters, such as the glossary, has none. */
  unit?: Unit
  /** Relative to the site's root. */
  link: string
  isSlide: boolean
  heading: string
  /** The range to mark in the heading. */
  headingMatch?: TermMatch
  /** The text before the match, the match, and the text after it. */
  excerpt: [string, string, string]
}

/** A heading, a sentence, a caption or a label. */
interface Field {
  kind: keyof typeof WEIGHTS
  text: string
  normalized: string
  step?: SearchStep
}

interface Entry {
  passage: SearchPassage
  folder: string
  unit?: Unit
  /** The route of the slide that has its heading. */
  slide?: string
  fields: Field[]
}

interface FieldMatch extends Field {
  /** For the whole query, then for each keyword. */
  matches: (TermMatch | undefined)[]
}

function createField(kind: Field['kind'], written = '', step?: SearchStep): Field {
  const text = cleanText(written)
  return { kind, text, normalized: normalizeForSearch(text), step }
}

/** Of equal matches, the first is shown. A label of one word says less than a sentence. */
function listFields({ heading, text, explanation = '', steps = [] }: SearchPassage): Field[] {
  const labels = steps.flatMap(step => step.labels?.map(label => createField('label', label, step)) ?? [])

  return [
    createField('heading', heading),
    ...steps.map(step => createField('caption', step.caption, step)),
    ...labels.filter(({ normalized }) => normalized.includes(' ')),
    ...text.split(RE_SENTENCE_END).map(sentence => createField('text', sentence)),
    ...explanation.split(RE_SENTENCE_END).map(sentence => createField('explanation', sentence)),
    ...labels.filter(({ normalized }) => !normalized.includes(' ')),
  ].filter(field => field.text)
}

function listEntries(index: SearchIndex, contents: TableOfContents): Entry[] {
  const decks = new Map(contents.units.map(unit => [unit.folder, unit]))

  return [...decks].flatMap(([folder, first]) =>
    (index[folder] ?? []).map(passage => {
      const position = findSection(contents, first.lesson, passage.id)
      const unit = contents.isCourse ? first : position?.unit
      return { passage, folder, unit, slide: passage.slide ?? position?.section?.slide, fields: listFields(passage) }
    }),
  )
}

function matchFields({ fields }: Entry, terms: readonly Term[]): FieldMatch[] {
  return fields
    .map(field => ({ ...field, matches: terms.map(term => findTerm(term, field.normalized)) }))
    .filter(({ matches }) => matches.some(Boolean))
}

const hasTerm = (fields: readonly FieldMatch[], term: number) => fields.some(({ matches }) => matches[term])
const getTermScore = ({ kind, matches }: FieldMatch, term: number) => WEIGHTS[kind] * (matches[term]?.quality ?? 0)

/** Whether a heading is just the query, or what all of its keywords stand for. */
function isDefinition({ kind, text, matches: [phrase, ...keywords] }: FieldMatch): boolean {
  const isWhole = (match?: TermMatch) => match?.start === 0 && match.end === text.length
  return kind === 'heading' && (isWhole(phrase) || keywords.every(isWhole))
}

/** Terms count more if they are rare, in the heading, repeated, or in the same field. */
function scoreFields(fields: readonly FieldMatch[], rarities: readonly number[]): number {
  const termScores = rarities.map((rarity, term) => {
    const scores = fields.map(field => getTermScore(field, term))
    return rarity * (Math.max(...scores) + Math.log1p(sum(scores)) / 2)
  })
  const fieldScores = fields.map(field => sum(rarities.map((rarity, term) => rarity * getTermScore(field, term))))

  return (sum(termScores) + Math.max(...fieldScores)) * (isDefinition(fields[0]!) ? DEFINITION_BOOST : 1)
}

/** The first field that has most of the query. */
function findBestField(fields: readonly FieldMatch[], rarities: readonly number[]): FieldMatch | undefined {
  const scores = fields.map(({ matches }) => sum(matches.map((match, term) => (match?.quality ?? 0) * rarities[term]!)))
  return fields[scores.indexOf(Math.max(...scores))]
}

function findRarestMatch({ matches }: FieldMatch, rarities: readonly number[]): TermMatch | undefined {
  const found = rarities.map((rarity, term) => (matches[term] ? rarity : 0))
  return matches[found.indexOf(Math.max(...found))]
}

/** Marks the rarest term, and shortens the text around it at word boundaries. */
function createExcerpt(field: FieldMatch, rarities: readonly number[]): SearchResult['excerpt'] {
  const { kind, text, step } = field
  const { start = 0, end = 0 } = findRarestMatch(field, rarities) ?? {}
  const before = text.slice(0, start)
  // A label says little without its caption.
  const after = text.slice(end) + (kind === 'label' && step?.caption ? ` · ${cleanText(step.caption)}` : '')

  return [
    before.length > 60 ? `…${before.slice(-60).replace(/^\S*\s/, '')}` : before,
    text.slice(start, end),
    after.length > 100 ? `${after.slice(0, 100).replace(/\s\S*$/, '')}…` : after,
  ]
}

/** A heading or a step opens in the current view. A sentence may not be on a slide, so it opens the reading view. */
function resolveLink({ passage, folder, slide }: Entry, { kind, step }: Field, view?: View) {
  const route = kind === 'heading' ? slide : step?.slide
  const isSlide = route !== undefined && (view === 'slides' || passage.slide !== undefined)
  const link = isSlide ? getSlideLink(folder, route, step?.click) : getReadingLink(folder, step?.id ?? passage.id)

  return { link, isSlide }
}

const isQuotable = ({ kind, step }: Field) => kind !== 'heading' && kind !== 'explanation' && !step?.isAnswer

function createResult(entry: Entry, fields: FieldMatch[], rarities: readonly number[], view?: View): SearchResult {
  const opening = entry.fields.find(({ kind }) => kind === 'text') ?? entry.fields.find(isQuotable)
  const quoted = findBestField(fields.filter(isQuotable), rarities) ?? (opening && { ...opening, matches: [] })
  const heading = fields.find(({ kind }) => kind === 'heading')

  return {
    ...resolveLink(entry, findBestField(fields, rarities)!, view),
    unit: entry.unit,
    heading: cleanText(entry.passage.heading),
    headingMatch: heading && findRarestMatch(heading, rarities),
    excerpt: quoted ? createExcerpt(quoted, rarities) : ['', '', ''],
  }
}

/** The inverse document frequency of a term, given each passage's matches. */
function getRarity(passages: readonly FieldMatch[][], term: number): number {
  const frequency = passages.filter(fields => hasTerm(fields, term)).length
  return Math.log1p(passages.length / (frequency + FREQUENCY_SMOOTHING))
}

/** Returns a function that finds the passages with at least half of a query's keywords, best first and each once. */
export function createSearch(index: SearchIndex, contents: TableOfContents) {
  const entries = listEntries(index, contents)
  const indexText = entries.flatMap(({ fields }) => fields.map(({ normalized }) => normalized)).join('\n')
  const aliasGroups = entries.flatMap(({ passage }) => passage.aliasGroups ?? [])
  const parseQuery = createQueryParser(contents.language, indexText, aliasGroups)

  return (query: string, page: { folder?: string; view?: View } = {}): SearchResult[] => {
    const { phrase, keywords } = parseQuery(query)
    const terms = [phrase, ...keywords]
    const matched = entries.map(entry => matchFields(entry, terms))
    const rarities = terms.map((_, term) => getRarity(matched, term))

    const ranked = entries
      .flatMap((entry, index) => {
        const fields = matched[index]!
        const coverage = keywords.filter((_, keyword) => hasTerm(fields, keyword + 1)).length / keywords.length
        if (coverage < 0.5) return []

        // One word in a heading must not outweigh a passage that has all of them.
        const score = coverage * scoreFields(fields, rarities)
        const boost = contents.isCourse && entry.folder === page.folder ? CURRENT_LESSON_BOOST : 1
        return { entry, fields, coverage, score: boost * score }
      })
      .sort((a, b) => b.score - a.score)

    return ranked
      .filter(({ coverage, score }) => coverage === 1 || score >= ranked[0]!.score * MIN_PARTIAL_SCORE)
      .slice(0, MAX_RESULTS)
      .map(({ entry, fields }) => createResult(entry, fields, rarities, page.view))
  }
}
