import type { LocalizedText } from './deck-config.ts'

const SEPARATOR = ' · '

/** Keeps some of a kicker's parts, like `Array.slice`. A translation that has none left is removed. */
export function sliceKicker(kicker: LocalizedText | undefined, start: number, end?: number): LocalizedText {
  const entries = Object.entries(kicker ?? {}).flatMap(([language, text]) => {
    const parts = text.split(SEPARATOR).slice(start, end)
    return parts.length > 0 ? [[language, parts.join(SEPARATOR)]] : []
  })
  return Object.fromEntries(entries)
}
