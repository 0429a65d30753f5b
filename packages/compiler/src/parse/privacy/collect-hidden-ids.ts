import { getHeadingId } from '../../model/headings.ts'
import { findNodes } from '../../model/tree.ts'
import { parseCached } from '../markdown/parse.ts'

/** Bounded, so that hidden text can't exceed the parser's limits. */
const RE_HEADING_LINE = /^ {0,3}#{1,6}[ \t].{1,300}$/gm

/** Adds the IDs of the headings in text that was removed before parsing, such as a hidden range. */
export function collectHiddenIds(hiddenText: string, ids: Set<string>): void {
  const lines = hiddenText.match(RE_HEADING_LINE)
  if (!lines) return

  for (const heading of findNodes(parseCached(lines.join('\n')), 'heading')) ids.add(getHeadingId(heading))
}
