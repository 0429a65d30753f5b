import type { MessageParams } from '#client/messages'
import type { Language } from '#client/translate'
import { getMessages } from '#client/messages'

/** A key of the `interactive` namespace. */
export type MessageKey = string
export type FormatMessage = (key: MessageKey, params?: MessageParams) => string

/**
 * Returns the `t` function for interactive mode. Output of kubectl and the API server is never translated.
 * `isNarrow` stacks text that is otherwise aligned in columns.
 */
export function getInteractiveMessages(language: Language, isNarrow = false): FormatMessage {
  const t = getMessages('interactive', language)
  return (key, params) => (isNarrow && key === 'help' ? t(key).replaceAll(/ {3,}/g, '\n  ') : t(key, params))
}
