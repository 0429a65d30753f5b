/** Attribute lists, as after a link or an image: `![Map](map.png "Our sites"){#fig-map width=80%}`. */
import type { InlineMatch } from '../dialect.ts'
import { isInHeading } from '../dialect.ts'

const DESTINATION = String.raw`<[^<>\n]*>|(?:[^()\s]|\([^()\s]*\))*`
const TITLE = String.raw`[ \t]+(?:"[^"\n]*"|'[^'\n]*')`
const RE_PLAIN_LINK_END = /^\]\([^()\s]*\)$/

/** How a list starts: with an ID, a class or a key, as opposed to text such as `{1, 2}` or `{:ok, value}`. */
export const FIRST_ATTRIBUTE: string = String.raw`[ \t]*(?:[#.][^\s\d{}.]|[a-zA-Z][\w-]*=[^\s=])`
const RE_ATTRIBUTES = new RegExp(String.raw`^\{:?(?:${FIRST_ATTRIBUTE}|[ \t]*(?:autoplay|controls|loop|muted?)\b)`)

/** Matches the opening brace. Group 1 is the link from its closing bracket on. */
export const ATTRIBUTES_START: string = String.raw`\{(?<=(\]\((?:${DESTINATION})(?:${TITLE})?\))\{)`

/** After a link with a title, parentheses or spaces, a heading keeps them as text, because its URL comes from them. */
export function canReadAttributes(found: InlineMatch): boolean {
  const { match } = found
  return RE_ATTRIBUTES.test(match[0]) && (RE_PLAIN_LINK_END.test(match[1]!) || !isInHeading(found))
}
