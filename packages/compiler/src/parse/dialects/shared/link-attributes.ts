/** Pandoc's attributes after a link or an image: `![Map](map.png "Our sites"){#fig-map width=80%}`. */
import type { InlineMatch } from '../dialect.ts'
import { isInHeading } from '../dialect.ts'

const DESTINATION = String.raw`<[^<>\n]*>|(?:[^()\s]|\([^()\s]*\))*`
const TITLE = String.raw`[ \t]+(?:"[^"\n]*"|'[^'\n]*')`
const RE_PLAIN_LINK_END = /^\]\([^()\s]*\)$/

/** Matches the opening brace. Group 1 is the link from its closing bracket on. */
export const ATTRIBUTES_START: string = String.raw`\{(?<=(\]\((?:${DESTINATION})(?:${TITLE})?\))\{)`

/**
 * Releases left the attributes in the text if the link had a title, parentheses or spaces. A heading keeps them, because
 * its slide's URL comes from them.
 */
export function canReadAttributes(found: InlineMatch): boolean {
  return RE_PLAIN_LINK_END.test(found.match[1]!) || (found.rules.usesV09Layout && !isInHeading(found))
}
