import type { MessageFormatter } from '../locales/messages.ts'
import { getMessages } from '../locales/messages.ts'
import { getDeckLanguage } from './deck-language.ts'

/** Returns the `t` function for a namespace in the deck's language. The namespace must be a string literal. */
export function useMessages(namespace: string): MessageFormatter {
  return getMessages(namespace, getDeckLanguage())
}
