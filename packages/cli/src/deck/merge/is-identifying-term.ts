/** Tells names from ordinary words by how they are written, since there is no dictionary. */
import { listTerms } from './hidden-text.ts'
import { OPENING_WORDS } from './word-lists/opening-words.ts'

const ORDINARY_TERMS = new Set(Object.values(OPENING_WORDS).flatMap(listTerms))

const RE_DIGIT = /\p{N}/u
/** Such as `db-7`. */
const RE_COMPOUND = /[\p{L}\p{N}]+(?:[-_.][\p{L}\p{N}]+)+/gu
/** A script without capitals counts too, because any word in it could be a name. */
const RE_CAPITALIZED = /\p{Ll}*[\p{Lu}\p{Lo}][\p{L}\p{M}]*/gu
/** Also matches `iPhone` and `OpenAI`, wherever they are. */
const RE_CAPITALIZED_IN_SENTENCE = /(?<=\p{Ll}[, '’*_]+)\p{Lu}\p{L}+|(?<!\p{L})\p{Lu}*\p{Ll}+\p{Lu}\p{L}*/gu
/** A slide's heading may be in title case, so the word before must be lowercase. */
const RE_CAPITALIZED_AFTER_LOWERCASE = /(?<=(?<!\p{L})\p{Ll}+[ '’][*_]*)\p{Lu}\p{Ll}+/gu
/** Not in a URL, an address or inline code, where names are lowercase too. */
const RE_LOWERCASE_WORD = /(?<=(?:^|[\s'’>])[*_("“«[]*)\p{Ll}+(?![-_./@]?[\p{L}\p{N}`])/gu
/** A verb in the imperative, as in "Tighten this". French `le` and `la` are also pronouns, which can follow a name. */
const RE_BEFORE_OBJECT = /(?<!\p{L})\p{Lu}\p{Ll}+(?= (?:(?:the|an|these|those|une?|ces) |(?:this|it)(?! ?\p{L})))/gu

function listMatches(term: string, text: string, pattern: RegExp): string[] {
  return (text.match(pattern) ?? []).filter(match => listTerms(match).includes(term))
}

function isName(term: string, comment: string, edit: string): boolean {
  const isWritten = (text: string, pattern: RegExp) => listMatches(term, text, pattern).length > 0

  if (ORDINARY_TERMS.has(term)) return false
  if (isWritten(comment, RE_CAPITALIZED_IN_SENTENCE) || isWritten(edit, RE_CAPITALIZED_AFTER_LOWERCASE)) return true
  if (isWritten(comment, RE_BEFORE_OBJECT)) return false

  // At the start of a sentence it could be either. A reset has a backup, and a leak can't be undone.
  return isWritten(comment, RE_CAPITALIZED) && !isWritten(`${comment}\n${edit}`, RE_LOWERCASE_WORD)
}

/** Whether a term that a comment shares with an edit is a name, or is part of a shared term with a digit. */
export function isIdentifyingTerm(term: string, comment: string, edit: string): boolean {
  const compounds = listMatches(term, comment.toLowerCase(), RE_COMPOUND)
  const shared = [term, ...compounds.filter(compound => edit.toLowerCase().includes(compound))]

  return shared.some(text => RE_DIGIT.test(text)) || isName(term, comment, edit)
}
