/** Returns the indent, in columns, for the continuation rows of a wrapped code line. */
export function getHangingIndent(line: string): number {
  const indent = /^\s*/.exec(line)![0].replaceAll('\t', '  ').length
  return Math.min(indent + 2, 20)
}
