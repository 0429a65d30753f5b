/** Pandoc's attributes after a link or an image: `![Map](map.png "Our sites"){#fig-map width=80%}`. */
import type { InlineMatch } from '../dialect.ts'

const DESTINATION = String.raw`<[^<>\n]*>|(?:[^()\s]|\([^()\s]*\))*`
const TITLE = String.raw`[ \t]+(?:"[^"\n]*"|'[^'\n]*')`
const RE_PLAIN_LINK_END = /^\]\([^()\s]*\)$/

/** Matches the opening brace. Group 1 is the link from its closing bracket on. */
export const ATTRIBUTES_START: string = String.raw`\{(?<=(\]\((?:${DESTINATION})(?:${TITLE})?\))\{)`

/** Releases showed the attributes as text if the link had a title, parentheses or spaces. */
export function canReadAttributes({ match, rules }: InlineMatch): boolean {
  return rules.usesV09Layout || RE_PLAIN_LINK_END.test(match[1]!)
}
