import { IntlMessageFormat } from 'intl-messageformat'

/** By language and text. Parsing takes much longer than formatting. */
const parsed = new Map<string, IntlMessageFormat>()

/**
 * Parses an ICU message, in which `<` is text.
 * @throws SyntaxError if it is invalid
 */
export function parseMessage(message: string, language: string): IntlMessageFormat {
  const id = `${language} ${message}`
  if (!parsed.has(id)) parsed.set(id, new IntlMessageFormat(message, language, undefined, { ignoreTag: true }))
  return parsed.get(id)!
}
