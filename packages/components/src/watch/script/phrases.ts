import type { Phrase, Text } from '#scenes/frames'

const PHRASE_LENGTH = 12
const MAX_NAME_LENGTH = 52

/** The messages are shared ones, so that a copy of the scene needs only the captions that it was copied with. */
export function createPhrase(key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.watch.${key}`, params }
}

/** In characters. A phrase here is a count, such as `3 objects`. */
export const estimateLength = (text: Text): number => (typeof text === 'string' ? text.length : PHRASE_LENGTH)

/** A caption never cuts a name. It leaves a longer one to the picture. */
export const fitsInCaption = (name: string): boolean => name.length <= MAX_NAME_LENGTH

export const nameInCaption = (name: string): Text => (fitsInCaption(name) ? name : { key: 'same-object' })
