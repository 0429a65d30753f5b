import { anyOf } from '../words/any-of.ts'
import { afterPointers, beginnings, linking, persons, pointers } from '../words/of-clauses.ts'

const RE_JOINT = new RegExp(`^(?:${anyOf(linking)}(?:\\s*,\\s+|\\s+(?=${anyOf(beginnings)}(?:\\s|$))))+`, 'i')

/** A subject that stands in the sentence before. */
const RE_PRONOUN = new RegExp(
  `^(?:${anyOf(pointers)}\\s${anyOf(afterPointers)}\\b|${anyOf(persons)}\\s|the (?:former|latter)\\b)`,
  'i',
)
/** "Les deux consistent à …": in French a verb tells it from "Les deux codes". */
const RE_BOTH = /^(?:les|tou(?:te)?s) deux (?:\p{L}+ent|[sfv]?ont)\s/iu
const RE_NO_SUBJECT = /^il (?:est|faut|y a|suffit|s[’']agit|convient|vaut|se peut|ne)\b/i

/** How much of a sentence only joins it to the one before. */
export function jointOf(sentence: string): number {
  return RE_JOINT.exec(sentence)?.[0].length ?? 0
}

/** Whether a sentence speaks of something by a word that stands for it, as "They let …" does. */
export function speaksOfAnother(sentence: string): boolean {
  const words = sentence.slice(jointOf(sentence))
  return RE_BOTH.test(words) || (RE_PRONOUN.test(words) && !RE_NO_SUBJECT.test(words))
}
