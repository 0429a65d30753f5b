import type { IntlMessageFormat } from 'intl-messageformat'
/** Catalogue lookup in Node. In a browser, `createMessageCatalogsPlugin` replaces this module. */
import type { Language } from './translate.ts'
import { UserError } from '#base/errors'
import { parseMessage } from './parse-message.ts'
import { listLanguages, readNamespace } from './read.ts'

/** Plain text, or the parsed form of an ICU message with parameters. */
export type CompiledMessage = string | ReturnType<IntlMessageFormat['getAst']>

/** The messages of one namespace in one language, by dotted key. */
export type Catalog = Record<string, CompiledMessage>

/** Every language that has a catalogue file, English first. */
export const languages: readonly Language[] = listLanguages()

function compileMessage(message: string, key: string, language: Language): CompiledMessage {
  try {
    const ast = parseMessage(message, language).getAst()
    const [first] = ast
    const isPlainText = ast.length === 1 && first?.type === 0
    return isPlainText ? first.value : ast
  } catch (cause) {
    throw new UserError(`locales/${language}.yaml: ${key} is not a valid ICU message. Check its braces`, { cause })
  }
}

export function getCatalog(namespace: string, language: Language): Catalog {
  return Object.fromEntries(
    Object.entries(readNamespace(namespace, language)).map(([key, message]) => [
      key,
      compileMessage(message, `${namespace}.${key}`, language),
    ]),
  )
}
