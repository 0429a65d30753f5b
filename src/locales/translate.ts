import { IntlMessageFormat } from 'intl-messageformat'
import { insertNonBreakingSpaces } from '#compiler/typography'

export { resolveLanguage as knownLanguage, languages } from './messages.ts'

/** The name of a catalogue file without its extension, such as `fr`. */
export type Language = string

/**
 * Messages in ICU syntax, by nested keys: what the toolkit says, from `src/locales/`, and the talk's captions,
 * from its registered locales folder.
 */
export interface Messages {
  [key: string]: string | Messages
}

/** Literal text, or the dotted key of a message with its parameters, which may be readable things themselves. */
type Readable = string | { key: string; params?: Readonly<Record<string, Readable | number>> }

export type Translate = (text: Readable) => string

/** Parsed messages, by language and text. Parsing takes much longer than formatting. */
const formats = new Map<string, IntlMessageFormat>()

/**
 * Says things in one language.
 *
 * @param language decides how numbers and plurals are written
 * @param messages that language's own
 * @returns a function that throws when a message or one of its parameters is missing: a hole in a caption is a mistake
 */
export function translator(language: Language, messages: Messages): Translate {
  const translate: Translate = text => {
    if (typeof text === 'string') return text
    const values = Object.entries(text.params ?? {}).map(([name, value]) => [
      name,
      typeof value === 'number' ? value : translate(value),
    ])
    return insertNonBreakingSpaces(String(formatOf(text.key).format(Object.fromEntries(values))), language)
  }
  function formatOf(key: string) {
    const message = messageOf(messages, key)
    if (message === undefined) throw new Error(`locales/${language}.yaml has no message ${key}`)
    const id = `${language} ${message}`
    const format = formats.get(id) ?? new IntlMessageFormat(message, language, undefined, { ignoreTag: true })
    formats.set(id, format)
    return format
  }
  return translate
}

function messageOf(messages: Messages, key: string): string | undefined {
  let at: string | Messages | undefined = messages
  for (const name of key.split('.')) at = typeof at === 'object' ? at[name] : undefined
  return typeof at === 'string' ? at : undefined
}
