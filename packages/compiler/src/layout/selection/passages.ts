/** A slide shows consecutive sentences only. Joining distant ones can state something that the author didn't. */
import type { Paragraph, PhrasingContent } from 'mdast'
import type { Sentence } from '../../model/mdast.ts'
import type { TermWeights } from '../../text/prose/terms.ts'
import { findLinks } from '../../model/blocks.ts'
import { getRules } from '../../model/layout-rules.ts'
import { toPlainText } from '../../model/nodes.ts'
import { flattenInline, sliceInline, splitSentences } from '../../text/prose/split-sentences.ts'
import { countWords, getTerms, scoreTerms } from '../../text/prose/terms.ts'
import { backPhrases, backReferences, dependentOpenings, linkingAdverbs } from '../../text/word-lists/sentences.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

const MIN_WORDS = 8
export const MAX_PASSAGE_WORDS = 40
/** For a single sentence, and for a caption that needs its earlier sentences. */
export const HARD_MAX_WORDS = 55
/** In characters. Splitting a longer paragraph into sentences would take quadratic time. */
const MAX_SCANNED_LENGTH = 20_000

const RE_REFERS_BACK = new RegExp(
  `^[^\\p{L}\\p{N}]*(?:(?:\\S+ ){0,3}${buildWordPattern(backReferences)}|${buildWordPattern(dependentOpenings)})(?!\\p{L})`,
  'iu',
)
const RE_BACK_PHRASE = new RegExp(`(?<!\\p{L})${buildWordPattern(backPhrases)}(?!\\p{L})`, 'iu')
/** "In addition to…" and "De plus en plus" point to nothing earlier. */
const RE_LINKING_ADVERB = new RegExp(
  `^${buildWordPattern(linkingAdverbs)}(?!\\p{L}| (?:to|of|with|as|de|que|en) )`,
  'iu',
)
const RE_FULL_STOP = /(?![?？؟])\p{Sentence_Terminal}[\s"”»'’)）」]*$/u

interface ParagraphSentence extends Sentence {
  block: Paragraph
  nodes: PhrasingContent[]
  text: string
  words: number
  opensParagraph: boolean
  closesParagraph: boolean
}

/** Consecutive sentences. */
export interface Passage {
  sentences: ParagraphSentence[]
  first: ParagraphSentence
  last: ParagraphSentence
  words: number
}

export function listSentences(block: Paragraph, language: string): ParagraphSentence[] {
  const flat = flattenInline(block.children)
  return splitSentences(flat.slice(0, MAX_SCANNED_LENGTH), language).map(({ start, end }, i, all) => {
    const nodes = sliceInline(block.children, start, end)
    const text = toPlainText(nodes)
    const closesParagraph = i === all.length - 1 && flat.length <= MAX_SCANNED_LENGTH
    return { start, end, block, nodes, text, words: countWords(text) || 1, opensParagraph: i === 0, closesParagraph }
  })
}

/** Lists the passages of adjacent paragraphs. Only one that opens a paragraph may continue into the next. */
export function listPassages(paragraphs: Paragraph[], language: string): Passage[] {
  const all = paragraphs.flatMap(block => listSentences(block, language))
  return all.flatMap((first, from) => {
    const passages: Passage[] = []
    let words = 0
    for (const [i, last] of all.slice(from, from + HARD_MAX_WORDS).entries()) {
      words += last.words
      if (i > 0 && (words > HARD_MAX_WORDS || (last.block !== first.block && !first.opensParagraph))) break
      passages.push({ sentences: all.slice(from, from + i + 1), first, last, words })
    }
    return passages
  })
}

/** Whether a paragraph is the rest of a sentence that a formula or code interrupted. */
export function continuesSentence({ children: [first] }: Paragraph): boolean {
  return first?.type === 'text' && /^\s*\p{Ll}+[\s,]/u.test(first.value)
}

function opensWithLinkingAdverb({ text, block }: ParagraphSentence): boolean {
  return getRules(block).readsLinkingAdverbs && RE_LINKING_ADVERB.test(text)
}

/** Whether a sentence misleads without the one before it. With a final colon, "this way" points ahead instead. */
export function needsPrevious(sentence: ParagraphSentence): boolean {
  const { text, block, opensParagraph } = sentence
  const pointsBack = RE_BACK_PHRASE.test(text) || (!opensParagraph && opensWithLinkingAdverb(sentence))
  return getRules(block).keepsDependentSentences && pointsBack && !/[:：]$/.test(text)
}

function refersBack({ first }: Passage): boolean {
  return RE_REFERS_BACK.test(first.text) || opensWithLinkingAdverb(first) || needsPrevious(first)
}

/** Whether a passage points back to something that it doesn't include, directly or through its first sentence. */
function isDangling(passage: Passage): boolean {
  const { first, sentences } = passage
  return needsPrevious(first) || (!first.opensParagraph && refersBack(passage) && sentences.some(needsPrevious))
}

/** Returns the factor for a passage's position and form, or 0 if it can't fill a slide. */
function rateForm(passage: Passage): number {
  const { sentences, first, last, words } = passage
  const isWhole = RE_FULL_STOP.test(last.text) && !(first.opensParagraph && continuesSentence(first.block))
  if (!isWhole || isDangling(passage)) return 0
  if (words < MIN_WORDS || words > (sentences.length > 1 ? MAX_PASSAGE_WORDS : HARD_MAX_WORDS)) return 0
  const nodes = sentences.flatMap(({ nodes }) => nodes)
  return (
    (nodes.some(({ type }) => type === 'strong' || type === 'emphasis') ? 1.3 : 1) *
    (first.opensParagraph ? 1.3 : 1) *
    (last.closesParagraph ? 1.1 : last.block === first.block ? 1 : 0.8) *
    (refersBack(passage) ? 0.4 : 1) *
    (1 - toPlainText(nodes.flatMap(findLinks)).length / toPlainText(nodes).length)
  )
}

/**
 * Selects up to `count` passages from different paragraphs, best first. Each halves the `weights` of its terms, so that
 * the next one says something else.
 */
export function selectBestPassages(passages: Passage[], weights: TermWeights, count: number): Passage[] {
  let candidates = passages
    .map(passage => ({ passage, form: rateForm(passage) }))
    .filter(({ form }) => form > 0)
    .map(rated => ({ ...rated, terms: new Set(rated.passage.sentences.flatMap(({ text }) => getTerms(text))) }))
  const selected: Passage[] = []
  while (selected.length < count && candidates.length > 0) {
    const { passage, terms } = candidates
      .map(rated => ({ ...rated, score: rated.form * scoreTerms(rated.terms, rated.passage.words, weights) }))
      .reduce((best, next) => (next.score > best.score ? next : best))
    selected.push(passage)
    for (const term of terms) weights.set(term, (weights.get(term) ?? 0) / 2)
    const used = new Set(passage.sentences.map(({ block }) => block))
    candidates = candidates.filter(({ passage }) => !passage.sentences.some(({ block }) => used.has(block)))
  }
  return selected
}

/**
 * Selects the text that leads to a figure: the last of `paragraphs` if it is short, otherwise the shortest passage that
 * ends there and stands alone. If that would lack what it points to, it is the paragraph's opening instead.
 */
export function selectCaption(paragraphs: Paragraph[], language: string): Passage | undefined {
  const block = paragraphs.at(-1)
  const endings = listPassages(paragraphs, language).filter(({ last }) => last.block === block && last.closesParagraph)
  const standalone = endings.filter(passage => passage.words >= MIN_WORDS && !refersBack(passage))
  const isOwn = ({ first }: Passage) => first.block === block
  const caption =
    standalone.find(passage => isOwn(passage) && passage.first.opensParagraph && passage.words <= MAX_PASSAGE_WORDS) ??
    standalone.at(-1) ??
    endings.find(isOwn)
  if (!block || !caption || !isDangling(caption)) return caption
  const opening = selectOpening(block, language)
  // The first of the paragraphs points to the figure above it, which is always shown.
  return opening && (paragraphs.length === 1 || !isDangling(opening)) ? opening : undefined
}

/** Selects as many of a paragraph's first sentences as make a passage. */
export function selectOpening(block: Paragraph, language: string): Passage | undefined {
  return listPassages([block], language).findLast(
    ({ first, last, words }) => first.opensParagraph && (words <= MAX_PASSAGE_WORDS || first === last),
  )
}
