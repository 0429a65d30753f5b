/** The lab's messages are below `scenes.scheduler-lab`, which `playScene` prefixes to their keys. */
import type { Phrase, Text } from '#scenes/frames'
import { dropHash } from '../../script/label-pods.ts'

export interface Caption {
  caption: string
  params: NonNullable<Phrase['params']>
}

/** Longer lists are counted, so that a caption fits on two lines. */
const MAX_NAMES = { count: 3, length: 36 }

export function createPhrase(key: string, params: Phrase['params'] = {}): Phrase {
  return { key, params }
}

/** `a`, `a and b`, `a, b and c`, or `4 pods`. */
export function listNames(names: readonly string[], noun: 'pods' | 'nodes' = 'pods'): Text {
  const short = names.map(dropHash)
  if (short.length <= 1) return short[0] ?? ''
  if (short.length > MAX_NAMES.count || short.join('').length > MAX_NAMES.length)
    return createPhrase(`count.${noun}`, { count: short.length })

  return createPhrase('and', { first: short.slice(0, -1).join(', '), last: short.at(-1)! })
}

/** The parameters of a sentence about some pods. */
export function describePods(pods: readonly { name: string }[]): { pods: Text; count: number } {
  return { pods: listNames(pods.map(({ name }) => name)), count: pods.length }
}

export function joinSentences([first = '', ...others]: readonly Text[]): Text {
  return others.length === 0 ? first : createPhrase('sentences', { first, rest: joinSentences(others) })
}
