/** Heuristics for text without markup, such as a PDF's. */
export { LIST_MARKER } from './src/model/list-markers.ts'
export { createDehyphenator } from './src/parse/dialects/pdf/dehyphenate.ts'
export { RE_CAPTION } from './src/parse/dialects/pdf/infer-heading-depths.ts'
export { endsSentence, startsLowercase } from './src/parse/dialects/pdf/parse-rows.ts'
export { guessLanguage } from './src/text/prose/guess-language.ts'
export { looksLikeNames } from './src/text/prose/names.ts'
