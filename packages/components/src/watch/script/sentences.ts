/** The parts of a caption. */
import type { Unstructured } from '#cluster/apiserver'
import type { Statement } from '#live/narrate'
import type { Revision } from '#live/records'
import type { Phrase, Text } from '#scenes/frames'
import type { ObjectPrinter } from './print-objects.ts'
import { resourceTypes } from '#cluster/apiserver'
import { createStatement } from '#live/narrate'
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

/** In characters. */
const MAX_NAMES_LENGTH = 36
const MAX_NAMES = 3
const RE_VOWEL = /^[AEIOU]/

export function toStatement(priority: number, { key, params }: Phrase): Statement {
  return createStatement(priority, key, params)
}

export function joinNames(names: readonly string[]): Text {
  if (names.length === 1) return names[0]!
  return { key: 'and', params: { first: names.slice(0, -1).join(', '), last: names.at(-1)! } }
}

/** Long names of watchers are counted instead. */
export function nameWatchers(names: readonly string[]): { subject: Text; count: number } {
  const count = names.length
  const isLong = names.join(' and ').length > MAX_NAMES_LENGTH
  return { subject: isLong ? createPhrase('watchers', { count }) : joinNames(names), count }
}

export function nameWriter({ request }: Revision, writers = 1): Phrase {
  return createPhrase('writer', { ...describeWriter(request), writers })
}

/** `pod A`, `pods A and B`, or `5 pods` if the names are too long or private. */
export function nameObjects(printer: ObjectPrinter, objects: readonly Unstructured[], options: NameOptions = {}): Text {
  const { position = 'inner', isBare, maxLength = MAX_NAMES_LENGTH, getName = printer.getShortName } = options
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
