/** Columns by which the rest of a wrapped line of code stands in: a little more than its beginning does. */
export function hangOf(line: string): number {
  const indent = /^\s*/.exec(line)![0].replaceAll('\t', '  ').length
  return Math.min(indent + 2, 20)
}
