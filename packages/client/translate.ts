/** Formats the captions of scenes, which needs the ICU parser. */
export { fitsCaption, fitSentences } from './src/locales/fit-sentences.ts'
export type { Language, Messages, Translate } from './src/locales/translate.ts'
export { createTranslator } from './src/locales/translate.ts'
