/** A slide shows consecutive sentences only. Joining distant ones can state something that the author didn't. */
import type { Paragraph } from 'mdast'
import type { ParagraphSentence } from '../../text/prose/list-sentences.ts'
import type { TermWeights } from '../../text/prose/terms.ts'
import { findLinks } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { continuesSentence, listSentences } from '../../text/prose/list-sentences.ts'
import { getTerms, scoreTerms } from '../../text/prose/terms.ts'
import { backPhrases, backReferences, dependentOpenings, linkingAdverbs } from '../../text/word-lists/sentences.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

const MIN_WORDS = 8
export const MAX_RUN_WORDS = 40
/** For a single sentence, and for a caption that needs its earlier sentences. */
export const HARD_MAX_WORDS = 55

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

/** Consecutive sentences. */
export interface SentenceRun {
  sentences: ParagraphSentence[]
  first: ParagraphSentence
  last: ParagraphSentence
  words: number
}

/** Lists the runs of adjacent paragraphs. Only one that opens a paragraph may continue into the next. */
export function listRuns(paragraphs: Paragraph[], language: string): SentenceRun[] {
  const all = paragraphs.flatMap(block => listSentences(block, language))
  return all.flatMap((first, from) => {
    const runs: SentenceRun[] = []
    let words = 0
    for (const [i, last] of all.slice(from, from + HARD_MAX_WORDS).entries()) {
      words += last.words
      if (i > 0 && (words > HARD_MAX_WORDS || (last.block !== first.block && !first.opensParagraph))) break
      runs.push({ sentences: all.slice(from, from + i + 1), first, last, words })
    }
    return runs
  })
}

function opensWithLinkingAdverb({ text }: ParagraphSentence): boolean {
  return RE_LINKING_ADVERB.test(text)
}

/** Whether a sentence misleads without the one before it. With a final colon, "this way" points ahead instead. */
export function needsPrevious(sentence: ParagraphSentence): boolean {
  const { text, opensParagraph } = sentence
  const pointsBack = RE_BACK_PHRASE.test(text) || (!opensParagraph && opensWithLinkingAdverb(sentence))
  return pointsBack && !/[:：]$/.test(text)
}

function refersBack({ first }: SentenceRun): boolean {
  return RE_REFERS_BACK.test(first.text) || opensWithLinkingAdverb(first) || needsPrevious(first)
}

/** Whether a run points back to something that it doesn't include, directly or through its first sentence. */
function isDangling(run: SentenceRun): boolean {
  const { first, sentences } = run
  return needsPrevious(first) || (!first.opensParagraph && refersBack(run) && sentences.some(needsPrevious))
}

/** Returns the factor for a run's position and form, or 0 if it can't fill a slide. */
function rateForm(run: SentenceRun): number {
  const { sentences, first, last, words } = run
  const isWhole = RE_FULL_STOP.test(last.text) && !(first.opensParagraph && continuesSentence(first.block))
  if (!isWhole || isDangling(run)) return 0
  if (words < MIN_WORDS || words > (sentences.length > 1 ? MAX_RUN_WORDS : HARD_MAX_WORDS)) return 0
  const nodes = sentences.flatMap(({ nodes }) => nodes)
  return (
    (nodes.some(({ type }) => type === 'strong' || type === 'emphasis') ? 1.3 : 1) *
    (first.opensParagraph ? 1.3 : 1) *
    (last.closesParagraph ? 1.1 : last.block === first.block ? 1 : 0.8) *
    (refersBack(run) ? 0.4 : 1) *
    (1 - toPlainText(nodes.flatMap(findLinks)).length / toPlainText(nodes).length)
  )
}

/**
 * Selects up to `count` runs from different paragraphs, best first. Each halves the `weights` of its terms, so that
 * the next one says something else.
 */
export function selectBestRuns(runs: SentenceRun[], weights: TermWeights, count: number): SentenceRun[] {
  let candidates = runs
    .map(run => ({ run, form: rateForm(run) }))
    .filter(({ form }) => form > 0)
    .map(rated => ({ ...rated, terms: new Set(rated.run.sentences.flatMap(({ text }) => getTerms(text))) }))
  const selected: SentenceRun[] = []
  while (selected.length < count && candidates.length > 0) {
    const { run, terms } = candidates
      .map(rated => ({ ...rated, score: rated.form * scoreTerms(rated.terms, rated.run.words, weights) }))
      .reduce((best, next) => (next.score > best.score ? next : best))
    selected.push(run)
    for (const term of terms) weights.set(term, (weights.get(term) ?? 0) / 2)
    const used = new Set(run.sentences.map(({ block }) => block))
    candidates = candidates.filter(({ run }) => !run.sentences.some(({ block }) => used.has(block)))
  }
  return selected
}

/**
 * Selects the text that leads to a figure: the last of `paragraphs` if it is short, otherwise the shortest run that
 * ends there and stands alone. If that would lack what it points to, it is the paragraph's opening instead.
 */
export function selectCaption(paragraphs: Paragraph[], language: string): SentenceRun | undefined {
  const block = paragraphs.at(-1)
  const endings = listRuns(paragraphs, language).filter(({ last }) => last.block === block && last.closesParagraph)
  const standalone = endings.filter(run => run.words >= MIN_WORDS && !refersBack(run))
  const isOwn = ({ first }: SentenceRun) => first.block === block
  const caption =
    standalone.find(run => isOwn(run) && run.first.opensParagraph && run.words <= MAX_RUN_WORDS) ??
    standalone.at(-1) ??
    endings.find(isOwn)
  if (!block || !caption || !isDangling(caption)) return caption
  const opening = selectOpening(block, language)
  // The first of the paragraphs points to the figure above it, which is always shown.
  return opening && (paragraphs.length === 1 || !isDangling(opening)) ? opening : undefined
}

/** Selects as many of a paragraph's first sentences as make a run. */
export function selectOpening(block: Paragraph, language: string): SentenceRun | undefined {
  return listRuns([block], language).findLast(
    ({ first, last, words }) => first.opensParagraph && (words <= MAX_RUN_WORDS || first === last),
  )
}
