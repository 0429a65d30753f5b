import type { Formats, Formatters } from 'intl-messageformat'
import type { Language } from './translate.ts'
import { formatToParts } from 'intl-messageformat'
import { getCatalog, languages } from './catalogs.ts'

export { languages }

export type MessageParams = Readonly<Record<string, string | number>>

export interface MessageFormatter {
  /** Formats a message. Throws if the key or one of its parameters is missing. */
  (key: string, params?: MessageParams): string
  has: (key: string) => boolean
}

/** Picks the catalogue for a BCP 47 tag: the exact one, else that of its base language, else English. */
export function resolveLanguage(tag: string, available: readonly Language[] = languages): Language {
  const find = (name: string) => available.find(language => language.toLowerCase() === name.toLowerCase())
  return find(tag) ?? find(tag.replace(/[-_].*/, '')) ?? 'en'
}

const FORMATTERS: Formatters = {
  getNumberFormat: (locales, options) => new Intl.NumberFormat(locales, options as Intl.NumberFormatOptions),
  getDateTimeFormat: (...args) => new Intl.DateTimeFormat(...args),
  getPluralRules: (...args) => new Intl.PluralRules(...args),
}
const FORMATS: Formats = { number: {}, date: {}, time: {} }

/**
 * Returns the `t` function for one namespace of the catalogues.
 * @param namespace must be a string literal: the Vite plugin finds it in the source and bundles only that namespace
 * @param tag a BCP 47 language tag
 */
export function getMessages(namespace: string, tag: string): MessageFormatter {
  const language = resolveLanguage(tag)
  const catalog = getCatalog(namespace, language)
  const has = (key: string) => Object.hasOwn(catalog, key)
  function format(key: string, params: MessageParams = {}): string {
    if (!has(key)) throw new Error(`locales/${language}.yaml has no message ${namespace}.${key}`)
    const message = catalog[key]!
    return typeof message === 'string'
      ? message
      : formatToParts(message, language, FORMATTERS, FORMATS, params)
          .map(part => part.value)
          .join('')
  }
  return Object.assign(format, { has })
}
