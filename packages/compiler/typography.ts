export { insertNonBreakingSpaces } from './src/model/non-breaking-spaces.ts'
/** Text helpers that slides also need in the browser. */
export { DIFF_FLAG, getHangingIndent, RE_LONG_PROMPT } from './src/text/code/line-start.ts'
export { splitLongWords } from './src/text/measure/split-long-words.ts'
