import { IntlMessageFormat } from 'intl-messageformat'
import catalogs from './labels.json' with { type: 'json' }

/** Text that the compiler adds to slides and notes. It reads no files, so all its languages share one catalogue. */
const CATALOGS: Record<string, Partial<Record<LabelKey, string>>> = catalogs

export type LabelKey = keyof typeof catalogs.en
type LabelParams = Record<string, string | number>

const formats = new Map<string, IntlMessageFormat>()

/** Formats an ICU message in the article's language. Returns undefined if it has no translation. */
export function findLabel(key: LabelKey, tag: string, params?: LabelParams): string | undefined {
  const language = tag.split('-')[0]!.toLowerCase()
  const message = CATALOGS[language]?.[key]
  if (!message) return message
  const id = `${language}/${key}`
  if (!formats.has(id)) formats.set(id, new IntlMessageFormat(message, language, undefined, { ignoreTag: true }))
  return String(formats.get(id)!.format(params))
}

/** Like `findLabel`, but falls back to English. */
export function formatLabel(key: LabelKey, tag: string, params?: LabelParams): string {
  return findLabel(key, tag, params) ?? findLabel(key, 'en', params)!
}
