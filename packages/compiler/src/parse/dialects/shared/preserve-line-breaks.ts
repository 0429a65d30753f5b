import type { BlockContext } from '../dialect.ts'
import { createLineLookup } from '../../../text/line-lookup.ts'

const FIELD = '\\p{Lu}[\\p{L}\\p{N} ]{0,24}: \\S'
const MANUAL_LIST_ITEM = '(?:\\d{1,2}°|\\p{Nd}{1,2}[．、）]|[–—]|\\(?(?:[a-zA-Z]|[ivx]{2,4})\\)) ?\\S'
/**
 * Consecutive `Status: done` fields, as Notion exports them, or list items with a marker that Markdown doesn't know.
 */
const RE_FIELDS = new RegExp(`(?:^(?:${FIELD}|${MANUAL_LIST_ITEM})[^\\n]*(?:\\n|$)){2,}`, 'gmu')
/** Bullet characters from word processors. */
const RE_BULLET = /^([ \t]*)[•●○▪◦‣・·][ \t\u3000]*(?=\S)/u

/** Detects fields and hand-typed lists. */
export const RE_SIGNIFICANT_LINES: RegExp = new RegExp(`^[ \\t]*[•●○▪◦‣・·]|${RE_FIELDS.source}`, 'mu')

/** Stops Markdown from joining fields and hand-typed list items into one line. */
export function preserveLineBreaks(text: string, { isCode }: BlockContext): string {
  const lineAt = createLineLookup(text)
  // Both replacements preserve line numbers.
  return text
    .replace(RE_FIELDS, (fields, offset: number) =>
      isCode(lineAt(offset)) ? fields : fields.replace(/(?<![\\ ])\n(?=[^\n])/g, '\\\n'),
    )
    .split('\n')
    .map((line, i) => (RE_BULLET.test(line) && !isCode(i) ? line.replace(RE_BULLET, '$1- ') : line))
    .join('\n')
}
