/** The compiler refuses this comment, so a covered name stays an error in Markdown that is saved from a document. */
import { BLACK, isInvisibleOn, WHITE } from './colours.ts'

export const COVERED_COMMENT =
  '<!-- covered: a shape was in front of something here. Delete that, then this comment. -->'

const RE_COLOUR_NAME = /^(?:(?:tx|dk|bg|lt)1|black|white|window(?:Text)?|#(?:000|fff))\b/i
const RE_FRONTMATTER = /^(?:---\n[\s\S]*?\n---\n+)?/

/** Takes `RRGGBB`, with or without `#`, or a colour's name in a document or its theme. */
export function isBlackOrWhite(colour: string): boolean {
  const hex = /^#?([\da-f]{6})\b/i.exec(colour)?.[1]
  return RE_COLOUR_NAME.test(colour) || isInvisibleOn(hex, BLACK) || isInvisibleOn(hex, WHITE)
}

/** Adds the comment at the top, unless it is already where the shape was. */
export function markAsCovered(markdown: string): string {
  const isMarked = markdown.split('\n').includes(COVERED_COMMENT)
  return isMarked ? markdown : markdown.replace(RE_FRONTMATTER, `$&${COVERED_COMMENT}\n\n`)
}
