/** Looks at the text around a tag or a line. */

/** Returns the offset at which the line of an offset starts. */
export function findLineStart(text: string, offset: number): number {
  return text.lastIndexOf('\n', offset - 1) + 1
}

/** Returns the text before an offset on its line. */
export function getLinePrefix(text: string, offset: number): string {
  return text.slice(findLineStart(text, offset), offset)
}

/** Whether a range has its lines to itself. */
export function isAloneOnLine(text: string, start: number, end: number): boolean {
  return getLinePrefix(text, start).trim() === '' && /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 200))
}

/** Returns the first non-blank line among the `count` lines below a line, or an empty string. */
export function getTextBelow(lines: string[], at: number, count = 5): string {
  return lines.slice(at + 1, at + 1 + count).find(line => line.trim() !== '') ?? ''
}
