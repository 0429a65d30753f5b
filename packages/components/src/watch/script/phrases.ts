import type { Phrase } from '#scenes/frames'

const MAX_NAME_LENGTH = 52

export function createPhrase(key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.watch.${key}`, params }
}

/** A caption never cuts a name. It leaves a longer one to the picture. */
export const fitsInCaption = (name: string): boolean => name.length <= MAX_NAME_LENGTH
