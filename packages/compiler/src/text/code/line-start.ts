/** What the compiler and the highlighter agree on about the start of a line of code. */

/** Tells the highlighter that each line of a fence starts with `+`, `-` or a space, and then a space. */
export const DIFF_FLAG = 'podium-diff'

/** Returns the indent, in columns, for the continuation rows of a wrapped code line. */
export function getHangingIndent(line: string): number {
  const indent = /^\s*/.exec(line)![0].replaceAll('\t', '  ').length
  return Math.min(indent + 2, 20)
}
