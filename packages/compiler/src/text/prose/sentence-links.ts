/** Detects whether a sentence depends on a neighbour. If unsure, it assumes so, which only shows more text. */
import {
  contrastAdverbs,
  contrastOpenings,
  pointingWords,
  selfContainedPhrases,
  sequenceOpenings,
  statementLeadIns,
  statementObjects,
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
const NUMBER = String.raw`\d{1,3}(?:\.\d{1,3}){0,3}[a-z]?|[IVX]{1,5}`
const LABEL = String.raw`(?:(?:\p{Lu}\p{L}{0,19}\s|\p{Lu}(?=\d))?#?(?:${NUMBER})|[a-z]|[ivx]{2,5})(?: \([^()]{1,40}\))?`
const RE_NUMBER_LABEL = new RegExp(String.raw`^${LABEL}[.．]\s*$`, 'u')
const RE_NUMBERED = new RegExp(String.raw`^\(?${LABEL}[.．)](?:\s|$)`, 'u')
const RE_STATEMENT_LEAD_IN = new RegExp(
  String.raw`(?<!\p{L})${buildWordPattern(statementLeadIns)}(?: ${buildWordPattern(statementObjects)}){0,2}\s?(?:[:,…]|\.{3})?$`,
  'iu',
)

/** Whether a text only numbers what follows it: "2.", "b." or "Exercise 2.1 (5 points)." */
export function isNumberLabel(text: string): boolean {
  return RE_NUMBER_LABEL.test(text)
}

/** Whether a text starts with such a label, and so doesn't answer a question before it. */
export function isNumbered(text: string): boolean {
  return RE_NUMBERED.test(text)
}

/** Whether a text ends as "we can see that:" does, which names alone can't complete. */
export function announcesStatements(text: string): boolean {
  return RE_STATEMENT_LEAD_IN.test(text)
}

/** Whether the text before a sentence claims too much without it. */
export function limitsPrevious(sentence: string): boolean {
  return RE_CONTRAST.test(sentence)
}

/** Whether a sentence would seem to be about any other text that came before it. */
export function dependsOnPrevious(sentence: string): boolean {
  return !RE_IMPERSONAL.test(sentence) && RE_DEPENDENT.test(sentence.replace(RE_SELF_CONTAINED, '…'))
}

/** Whether a text announces, numbers or asks something that comes next. */
export function pointsAhead(text: string): boolean {
  return /[:：?？؟]["”»)\s]*$/u.test(text) || isNumberLabel(text)
}
