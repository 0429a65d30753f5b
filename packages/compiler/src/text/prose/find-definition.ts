import type { Paragraph } from 'mdast'
import { toPlainText } from '../../model/nodes.ts'
import { findNodes } from '../../model/tree.ts'
import { articles, complementOpenings, definingVerbs, namingVerbs } from '../word-lists/definitions.ts'
import { buildWordPattern } from '../word-lists/word-pattern.ts'
import { listStems } from './words.ts'

const TERM = String.raw`(?<![\p{L}\p{N}])(?<term>[\p{L}\p{N}]{3,40})`
const COMPLEMENT = String.raw` \([^()]{1,40}\)| ${buildWordPattern(complementOpenings)}(?: [\p{L}'’-]{1,30}){1,3}`
const QUOTE = String.raw`(?:\s?["“”„«»]\s?)?`
const ARTICLE = String.raw`(?:${buildWordPattern(articles)} |l['’])?`

// The lookahead lets a complement's last word be a term too.
const RE_DEFINED = new RegExp(
  `${TERM}(?=${QUOTE}(?:${COMPLEMENT})? ${buildWordPattern(definingVerbs)}(?!\\p{L}))`,
  'giu',
)
const RE_NAMED = new RegExp(`(?<!\\p{L})${buildWordPattern(namingVerbs)} ${ARTICLE}${QUOTE}${TERM}`, 'giu')
const RE_ARTICLE = new RegExp(`^${buildWordPattern(articles)}$`, 'iu')

/** In characters. The other words of a term, as in "aggregated range proof", are this close to the matched one. */
const TERM_REACH = 30
/** Dropping shorter words replaces a stop list. */
const MIN_STEM_LENGTH = 4

/** A word that may be defined, and the words around it. */
interface Mention {
  term: string
  phrase: string
}

function findMentions(text: string, pattern: RegExp): Mention[] {
  return Array.from(text.matchAll(pattern), match => {
    const end = match.index + match[0].length
    return { term: match.groups!.term!, phrase: text.slice(Math.max(0, match.index - TERM_REACH), end + TERM_REACH) }
  })
}

function isInHeading({ term }: Mention, heading: Set<string>): boolean {
  const stems = [...listStems(term)]
  return stems.length > 0 && stems.every(stem => heading.has(stem)) && !RE_ARTICLE.test(term)
}

/** One word of a long heading is rarely its subject. */
function coversHeading({ phrase }: Mention, heading: Set<string>): boolean {
  const stems = listStems(phrase)
  const significant = [...heading].filter(stem => stem.length >= MIN_STEM_LENGTH)
  return 2 * significant.filter(stem => stems.has(stem)).length >= significant.length
}

/** Counts the signs that a text defines the heading's term: "X is a", "is called X", and X in italics. */
function rateDefinition(paragraphs: Paragraph[], heading: Set<string>): number {
  const text = paragraphs.map(node => toPlainText(node)).join(' ')
  const italics = findNodes(paragraphs, 'emphasis').map(node => ({
    term: toPlainText(node),
    phrase: toPlainText(node),
  }))
  const signs = [findMentions(text, RE_DEFINED), findMentions(text, RE_NAMED), italics]
    .map(mentions => mentions.filter(mention => isInHeading(mention, heading)))
    .filter(mentions => mentions.length > 0)

  return signs.length > 1 || signs.flat().some(mention => coversHeading(mention, heading)) ? signs.length : 0
}

/** Finds the text that most clearly defines a word of the heading, and of equals the first. Returns -1 if none does. */
export function findDefinitionIndex(texts: Paragraph[][], heading: string): number {
  const stems = listStems(heading)
  const ratings = texts.map(paragraphs => rateDefinition(paragraphs, stems))
  return ratings.indexOf(ratings.reduce((best, rating) => Math.max(best, rating), 1))
}
