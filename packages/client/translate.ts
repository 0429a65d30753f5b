/** Formats the captions of scenes, which needs the ICU parser. */
export type { Language, Messages, Translate } from './src/locales/translate.ts'
export { createTranslator } from './src/locales/translate.ts'
