import type { Phrase, Text } from '../../scenes/text-types.ts'

const PHRASE_LENGTH = 12

/** The messages are shared ones, so that a copy of the scene needs only the captions that it was copied with. */
export function createPhrase(key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.watch.${key}`, params }
}

/** In characters. A phrase here is a count, such as `3 objects`. */
export const estimateLength = (text: Text): number => (typeof text === 'string' ? text.length : PHRASE_LENGTH)
