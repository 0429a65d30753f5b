import type { Translate } from '#client/translate'
import type { Phrase } from '../frames/text-types.ts'

/** `T` with every phrase replaced by its translation. */
export type Localized<T> = T extends Phrase
  ? string
  : T extends readonly (infer Item)[]
    ? readonly Localized<Item>[]
    : T extends object
      ? { [Key in keyof T]: Localized<T[Key]> }
      : T

/** Translates every phrase in a value, recursively. */
export function localize<T>(input: T, translate: Translate): Localized<T> {
  if (Array.isArray(input)) return input.map(item => localize(item, translate)) as Localized<T>
  if (typeof input !== 'object' || input === null) return input as Localized<T>
  if ('key' in input && typeof input.key === 'string') return translate(input as object as Phrase) as Localized<T>

  // A real cluster has thousands of cards, whose fields are nearly all strings.
  const copy = { ...input } as Record<string, unknown>
  for (const name in copy) {
    if (typeof copy[name] === 'object') copy[name] = localize(copy[name], translate)
  }

  return copy as Localized<T>
}
