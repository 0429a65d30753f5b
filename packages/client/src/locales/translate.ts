import { UserError } from '#base/errors'
import { insertNonBreakingSpaces } from '#compiler/typography'
import { fitSentences, joinSentences } from './fit-sentences.ts'
import { parseMessage } from './parse-message.ts'

/** The name of a catalogue file without its extension, such as `fr`. */
export type Language = string

/** ICU messages by nested keys: the UI text from `packages/client/src/locales/`, and the talk's captions. */
export interface Messages {
  [key: string]: string | Messages
}

/** A message's dotted key and its parameters, which can be messages and lists too. */
export interface MessageDescriptor {
  key: string
  params?: Readonly<Record<string, MessageParam>>
  /** A generated caption has these instead of a message. */
  sentences?: readonly Sentence[]
  /** The message by language, if it isn't in a catalogue. */
  messages?: Readonly<Record<Language, string>>
}

type MessageParam = string | number | MessageDescriptor | readonly (string | MessageDescriptor)[]

export interface Sentence {
  /** The longest first. */
  versions: readonly MessageDescriptor[]
  /** 0 is essential. If a caption is too long, the highest numbers go first. */
  priority: number
}

type MessageValues = Record<string, string | number>

/** Formats a message that the catalogue lacks. Returns undefined if it doesn't know the key either. */
type FormatExtra = (key: string, values: MessageValues) => string | undefined

/** Formats a message. Returns a string unchanged. */
export type Translate = (text: string | MessageDescriptor) => string

/**
 * Creates the `translate` function of a language, which throws if a message or one of its parameters is missing.
 * @param language selects the number format and plural rules
 * @param messages the language's catalogue
 * @param formatExtra for messages that are loaded separately
 */
export function createTranslator(language: Language, messages: Messages, formatExtra?: FormatExtra): Translate {
  const translate: Translate = text => {
    if (typeof text === 'string') return text
    if (text.sentences) return joinSentences(fitSentences(text.sentences, translate), translate)

    const params = Object.entries(text.params ?? {})
    const values = Object.fromEntries(params.map(([name, value]) => [name, formatParam(value)]))
    return insertNonBreakingSpaces(formatExtra?.(text.key, values) ?? formatMessage(text, values), language)
  }

  function formatParam(value: MessageParam): string | number {
    if (typeof value === 'number') return value
    if (typeof value === 'string' || 'key' in value) return translate(value)

    // British English has no serial comma.
    return new Intl.ListFormat(language === 'en' ? 'en-GB' : language).format(value.map(translate))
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
