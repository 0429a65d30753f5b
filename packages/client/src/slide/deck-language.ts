import type { Language } from '../locales/translate.ts'
import { resolveLanguage } from '../locales/messages.ts'
import { configs } from './client.ts'

/** The catalogue language for the deck's `htmlAttrs.lang`. */
export function getDeckLanguage(): Language {
  return resolveLanguage(configs().htmlAttrs?.lang ?? 'en')
}
