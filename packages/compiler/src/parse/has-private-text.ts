import { createReadContext } from './context.ts'
import { splitFrontMatter } from './frontmatter/frontmatter.ts'
import { normalizeMarkerSpaces, normalizeSource } from './normalize-source.ts'
import { readPublicLines } from './read-body.ts'
import { findInlineComments } from './scanner/scan-source.ts'

const RE_FRONTMATTER_COMMENT = /^[ \t]*#|\s#\s/m
const RE_EXERCISE_FENCE = /(?:```|~~~)[ \t{.]*(?:exercise|task)\b/i
const RE_SOLUTION_FIELD = /\bsolution["' ]*:/

/** Whether Markdown has a comment, a note, a solution or hidden text, which a copy of its file would publish. */
export function hasPrivateText(rawSource: string, file: string): boolean {
  const source = normalizeSource(rawSource)
  if (findInlineComments(source).length > 0) return true
  if (RE_EXERCISE_FENCE.test(source) && RE_SOLUTION_FIELD.test(source)) return true

  const split = splitFrontMatter(source, file)
  if (RE_FRONTMATTER_COMMENT.test(split.raw ?? '')) return true

  const publicLines = readPublicLines(split.body, createReadContext(split, file))
  return normalizeMarkerSpaces(split.body)
    .split('\n')
    .some((line, index) => line.trim() !== (publicLines[index] ?? '').trim())
}
