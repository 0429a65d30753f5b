/** Tells from its words whether a sentence needs a neighbour. In doubt it does, which only shows more text. */
import {
  contrastAdverbs,
  contrastOpenings,
  pointingWords,
  selfContainedPhrases,
  sequenceOpenings,
} from '../word-lists/passages.ts'
import { backPhrases, linkingAdverbs } from '../word-lists/sentences.ts'
import { buildWordPattern } from '../word-lists/word-pattern.ts'

const START = String.raw`^[^\p{L}\p{N}]*`

function createPattern(openings: string, anywhere: string): RegExp {
  return new RegExp(String.raw`(?:${START}${openings}|(?<!\p{L})${anywhere})(?![\p{L}-])`, 'iu')
}

const RE_CONTRAST = createPattern(buildWordPattern(contrastOpenings), buildWordPattern(contrastAdverbs))
const RE_DEPENDENT = createPattern(
  String.raw`(?:(?:\S+ ){0,4}${buildWordPattern(pointingWords)}|${buildWordPattern(sequenceOpenings, linkingAdverbs)})`,
  buildWordPattern(backPhrases),
)
const RE_SELF_CONTAINED = new RegExp(String.raw`(?<!\p{L})${buildWordPattern(selfContainedPhrases)}(?!\p{L})`, 'giu')
/** "It is possible to…" and "Il est important de…" refer to nothing. */
const RE_IMPERSONAL = /^(?:it(?: is|['’]s)|il est)(?: \S+){1,3} (?:to|that|de|que)(?!\p{L})/iu

/** Whether the text before a sentence claims too much without it. */
export function limitsPrevious(sentence: string): boolean {
  return RE_CONTRAST.test(sentence)
}

/** Whether a sentence would seem to be about any other text that came before it. */
export function dependsOnPrevious(sentence: string): boolean {
  return !RE_IMPERSONAL.test(sentence) && RE_DEPENDENT.test(sentence.replace(RE_SELF_CONTAINED, '…'))
}

/** Whether a text announces or asks something that comes next. */
export function pointsAhead(text: string): boolean {
  return /[:：?？؟]["”»)\s]*$/u.test(text)
}
