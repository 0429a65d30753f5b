import { UserError } from '#base/errors'
import { insertNonBreakingSpaces } from '#compiler/typography'
import { parseMessage } from './parse-message.ts'

/** The name of a catalogue file without its extension, such as `fr`. */
export type Language = string

/** ICU messages by nested keys: the UI text from `packages/client/src/locales/`, and the talk's captions. */
export interface Messages {
  [key: string]: string | Messages
}

/** A message's dotted key and its parameters, which can be messages too. */
interface MessageDescriptor {
  key: string
  params?: Readonly<Record<string, string | number | MessageDescriptor>>
  /** The message by language, if it isn't in a catalogue. */
  messages?: Readonly<Record<Language, string>>
}

type MessageValues = Record<string, string | number>

/** Formats a message. Returns a string unchanged. */
export type Translate = (text: string | MessageDescriptor) => string

/**
 * Creates the `translate` function of a language, which throws if a message or one of its parameters is missing.
 * @param language selects the number format and plural rules
 * @param messages the language's catalogue
 */
export function createTranslator(language: Language, messages: Messages): Translate {
  const translate: Translate = text => {
    if (typeof text === 'string') return text

    const params = Object.entries(text.params ?? {})
    const values = Object.fromEntries(
      params.map(([name, value]) => [name, typeof value === 'number' ? value : translate(value)]),
    )
    return insertNonBreakingSpaces(formatMessage(text, values), language)
  }

  function formatMessage({ key, messages: own }: MessageDescriptor, values: MessageValues): string {
    const message = own ? (own[language] ?? own.en ?? Object.values(own)[0]) : findMessage(messages, key)
    if (message === undefined) throw new UserError(`locales/${language}.yaml has no message ${key}`)

    try {
      return String(parseMessage(message, language).format(values))
    } catch (cause) {
      const name = own ? `"${message}"` : `locales/${language}.yaml: ${key}`
      const reason = (cause as Error).message.split('\n')[0]
      throw new UserError(`${name} is not a valid ICU message (${reason}). Check its braces and parameters`, { cause })
    }
  }
  return translate
}

export function findMessage(messages: Messages, key: string): string | undefined {
  let at: string | Messages | undefined = messages
  for (const name of key.split('.')) at = typeof at === 'object' ? at?.[name] : undefined
  return typeof at === 'string' ? at : undefined
}
