const FIELD = '\\p{Lu}[\\p{L}\\p{N} ]{0,24}: \\S'
const TYPED = '(?:\\d{1,2}°|\\p{Nd}{1,2}[．、）]|[–—]|\\(?(?:[a-zA-Z]|[ivx]{2,4})\\)) ?\\S'
/**
 * Lines that each say one thing, as Notion has them (`Status:
 * done`), or that begin with a number or a dash that Markdown doesn't know.
 */
const RE_FIELDS = new RegExp(`(?:^(?:${FIELD}|${TYPED})[^\\n]*(?:\\n|$)){2,}`, 'gmu')
/** Signs of a list that word processors put in. */
const RE_BULLET = /^([ \t]*)[•●○▪◦‣・·][ \t\u3000]*(?=\S)/u

/** Whether a text may have such lines. */
export const RE_TYPED: RegExp = new RegExp(`^[ \\t]*[•●○▪◦‣・·]|${RE_FIELDS.source}`, 'mu')

/**
 * Keeps such lines from running into one another, as Markdown would have it.
 * @param text Markdown
 * @param isCode whether a line, from 0, lies in code
 */
export function keepLines(text: string, isCode: (line: number) => boolean): string {
  const isCodeAt = (at: number) => isCode(text.slice(0, at).split('\n').length - 1)
  // Both leave each line where it is, and lists are no longer than they were.
  return text
    .replace(RE_FIELDS, (fields, at: number) =>
      isCodeAt(at) ? fields : fields.replace(/(?<![\\ ])\n(?=[^\n])/g, '\\\n'))
    .split('\n')
    .map((line, i) => (RE_BULLET.test(line) && !isCode(i) ? line.replace(RE_BULLET, '$1- ') : line))
    .join('\n')
}
