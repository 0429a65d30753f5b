/** Pandoc's attributes after a link or an image: `![Map](map.png "Our sites"){#fig-map width=80%}`. */
import type { InlineMatch } from '../dialect.ts'
import { isInHeading } from '../dialect.ts'

const DESTINATION = String.raw`<[^<>\n]*>|(?:[^()\s]|\([^()\s]*\))*`
const TITLE = String.raw`[ \t]+(?:"[^"\n]*"|'[^'\n]*')`
const RE_PLAIN_LINK_END = /^\]\([^()\s]*\)$/
/** An ID, a class or a key, as opposed to text such as `{1, 2}`. */
const RE_ATTRIBUTE = /^\{:?\s*(?:[#.]\w|[\w-]+=)/

/** Matches the opening brace. Group 1 is the link from its closing bracket on. */
export const ATTRIBUTES_START: string = String.raw`\{(?<=(\]\((?:${DESTINATION})(?:${TITLE})?\))\{)`

/** After a link with a title, parentheses or spaces, a heading keeps them as text, because its URL comes from them. */
export function canReadAttributes(found: InlineMatch): boolean {
  const { match } = found
  if (RE_PLAIN_LINK_END.test(match[1]!)) return true

  return RE_ATTRIBUTE.test(match[0]) && !isInHeading(found)
}
