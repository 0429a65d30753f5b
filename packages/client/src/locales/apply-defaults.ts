import type { Messages } from './translate.ts'
import { FALLBACK_SUFFIX } from './fallback.ts'

/** The placeholders that Podium's wording once had and no longer has, by dotted key. */
export type RetiredPlaceholders = Readonly<Record<string, string[] | undefined>>

function hasPlaceholder(message: string, name: string): boolean {
  return new RegExp(`\\{\\s*${name}\\s*[,}]`).test(message)
}

/**
 * Adapts messages that were written for an earlier release to the shape of Podium's.
 * @param messages have every key of `defaults`, unless a message has since become a group, or a group a message
 * @param defaults Podium's wording
 * @param retired any other unknown placeholder is a typo, and stays an error
 * @param prefix the dotted key of both groups
 */
export function applyDefaults(
  messages: Messages,
  defaults: Messages,
  retired: RetiredPlaceholders,
  prefix = '',
): Messages {
  const result = { ...messages }

  for (const [name, wording] of Object.entries(defaults)) {
    const own = messages[name] ?? wording
    const key = prefix + name

    if (typeof wording === 'object') {
      result[name] = typeof own === 'object' ? applyDefaults(own, wording, retired, `${key}.`) : wording
    } else if (typeof own === 'object') {
      result[name] = wording
    } else {
      result[name] = own
      if (retired[key]?.some(placeholder => hasPlaceholder(own, placeholder))) result[name + FALLBACK_SUFFIX] = wording
    }
  }

  return result
}
