/** Formats the captions of scenes, which needs the ICU parser. */
export { parseMessage } from './src/locales/parse-message.ts'
export type { Language, Messages, Translate } from './src/locales/translate.ts'
export { createTranslator, findMessage } from './src/locales/translate.ts'
