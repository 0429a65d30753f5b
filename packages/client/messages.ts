/** Formats UI text. A bundle gets only the namespaces that it names. */
export type { MessageFormatter, MessageParams } from './src/locales/messages.ts'
export { getMessages, languages, resolveLanguage } from './src/locales/messages.ts'
