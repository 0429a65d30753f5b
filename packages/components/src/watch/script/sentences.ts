/** The parts of a caption. A script doesn't know the language, so it estimates their length in the longest. */
import type { Unstructured } from '#cluster/apiserver'
import type { Phrase, Text } from '#scenes/frames'
import type { Revision } from './list-revisions.ts'
import type { ObjectPrinter } from './print-objects.ts'
import { resourceTypes } from '#cluster/apiserver'
import { describeWriter } from './describe-revisions.ts'
import { formatKind } from './name-objects.ts'
import { createPhrase, fitsInCaption } from './phrases.ts'

interface NameOptions {
  /** Where it is in its sentence, for its article and its capital. */
  position?: 'first' | 'inner'
  /** The sentence already says that they are pods. */
  isBare?: boolean
  maxLength?: number
  getName?: ObjectPrinter['getName']
}

/** In characters: a caption's two lines, and a list of names. */
const MAX_LENGTH = { caption: 136, names: 36 }
const MAX_NAMES = 3
const DEFAULT_LENGTH = 25
const RE_VOWEL = /^[AEIOU]/
const WRITER_PREFIX = 'scene.writer.'

/** The length of each message's own words, by the end of its key. */
const LENGTHS: readonly [key: RegExp, length: number][] = [
  [/^(?:and|sentences)$|\.(?:writer|acted|named)$/, 3],
  [
    /^same-object$|\.(?:objects|watchers|controller|cells?|image|stayed|created|bound|recorded)$|outcomes\.deleted$/,
    11,
  ],
  [/\.(?:received|offline|scaled|started)$|outcomes\.status$/, 17],
  [
    /\.(?:completions|endpoints|kept|pods|readiness|rollout|unwatched|unready|hastened|converted|other-namespace|caught-up)$|writes\.status$/,
    35,
  ],
  [
    /^reasons\.|\.(?:counted|surplus|same-name|replica-failure|restarted)$|writes\.(?:deleted|finalized|held|mixed)$/,
    45,
  ],
  [/\.terminating$/, 55],
  [/outcomes\.(?:held|restarts|terminated)$/, 70],
]
/** The parameters that a message quotes. The others choose its wording. */
const RE_QUOTED_PARAM =
  /^(?:first|last|writer|named?|subject|objects?|pods|replaced|action|detail|kind|status|reasons?|resources|before|after)$/

export function estimateLength(text: Text): number {
  if (typeof text === 'string') return text.length
  if (text.key.startsWith(WRITER_PREFIX)) return text.key.replace(WRITER_PREFIX, '').replace('-', ' de ').length

  const ownLength = LENGTHS.find(([pattern]) => pattern.test(text.key))?.[1] ?? DEFAULT_LENGTH
  return Object.entries(text.params ?? {})
    .filter(([name, value]) => RE_QUOTED_PARAM.test(name) && typeof value !== 'number')
    .reduce((sum, [, value]) => sum + estimateLength(value as Text), ownLength)
}

export function fitsCaption(sentences: readonly Phrase[]): boolean {
  return sentences.reduce((sum, sentence) => sum + estimateLength(sentence), 0) <= MAX_LENGTH.caption
}

/** Keeps the first sentence, and each of the others for which there is still room. */
export function selectFitting(sentences: readonly Phrase[]): Phrase[] {
  const kept = sentences.slice(0, 1)
  for (const sentence of sentences.slice(1)) if (fitsCaption([...kept, sentence])) kept.push(sentence)

  return kept
}

export function joinSentences(phrases: readonly Phrase[]): Phrase {
  return phrases.reduce((first, last) => ({ key: 'sentences', params: { first, last } }))
}

export function joinNames(names: readonly string[]): Text {
  if (names.length === 1) return names[0]!
  return { key: 'and', params: { first: names.slice(0, -1).join(', '), last: names.at(-1)! } }
}

/** Long names of watchers are counted instead. */
export function nameWatchers(names: readonly string[]): { subject: Text; count: number } {
  const count = names.length
  const isLong = names.join(' and ').length > MAX_LENGTH.names
  return { subject: isLong ? createPhrase('watchers', { count }) : joinNames(names), count }
}

export function nameWriter({ request }: Revision, writers = 1): Phrase {
  return createPhrase('writer', { ...describeWriter(request), writers })
}

/** `pod A`, `pods A and B`, or `5 pods` if the names are too long or private. */
export function nameObjects(printer: ObjectPrinter, objects: readonly Unstructured[], options: NameOptions = {}): Text {
  const { position = 'inner', isBare, maxLength = MAX_LENGTH.names, getName = printer.getShortName } = options
  const count = objects.length
  const first = objects[0]!
  const isOneKind = objects.every(({ kind }) => kind === first.kind)
  const resource = isOneKind ? resourceTypes.find(({ kind }) => kind === first.kind)?.resource : undefined

  const names = objects.flatMap(object => getName(object) ?? []).sort()
  const isListed = new Set(names).size === count && count <= MAX_NAMES && names.join(', ').length <= maxLength
  const subject = count === 1 && names[0] ? printer.getSubject(first) : undefined
  if (isListed && (isBare || subject === names[0])) return joinNames(names)

  if (subject && !isBare && fitsInCaption(subject)) return addArticle([subject], position)
  if (!resource) return createPhrase('outcomes.objects', { count })
  if (!isListed) return `${count} ${count === 1 ? formatKind(first) : resource}`

  return addArticle(names.with(0, `${resource} ${names[0]}`), position)
}

/** The first name starts with the kind. */
function addArticle(names: readonly string[], position: string): Text {
  const first = names[0]!
  return createPhrase('outcomes.named', {
    position,
    count: names.length,
    isVowel: String(RE_VOWEL.test(first)),
    objects: joinNames(names),
    capitalized: joinNames(names.with(0, first.charAt(0).toUpperCase() + first.slice(1))),
  })
}
