import type { Phrase } from '../../scenes/text-types.ts'

/** In characters, so that a caption fits on two lines. */
const MAX_LENGTH = 32

export function createPhrase(key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.etcdctl.${key}`, params }
}

/** Shortens the middle, because keys tend to differ at the end. */
export function shortenText(text: string): string {
  const chars = [...text]
  const half = MAX_LENGTH / 2
  return chars.length > MAX_LENGTH ? [...chars.slice(0, half - 1), '…', ...chars.slice(-half)].join('') : text
}
