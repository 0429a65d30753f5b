export { insertNonBreakingSpaces } from './src/model/non-breaking-spaces.ts'
/** Text helpers that slides also need in the browser. */
export { getHangingIndent } from './src/text/code/hanging-indent.ts'
export { splitLongWords } from './src/text/measure/split-long-words.ts'
