/** Text helpers that slides also need in the browser. */
export { getHangingIndent } from './src/code/hanging-indent.ts'
export { insertNonBreakingSpaces } from './src/non-breaking-spaces.ts'
export { splitLongWords } from './src/split-long-words.ts'
