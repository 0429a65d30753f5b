import type { CodeSpans } from './find-code.ts'
import type { Comments } from './find-comments.ts'
import type { Span } from './spans.ts'
import { findCode } from './find-code.ts'
import { findComments } from './find-comments.ts'
import { maskSpans } from './spans.ts'

export interface ScannedSource {
  code: CodeSpans
  /** Outside code. */
  comments: Comments
  /** The text with its code masked. */
  withoutCode: string
}

/**
 * Finds the code and the comments in Markdown source.
 * @param text Markdown in any dialect
 * @param code for a text in which less than that is code
 */
export function scanSource(text: string, code: CodeSpans = findCode(text)): ScannedSource {
  const withoutBlocks = maskSpans(text, code.blocks)
  const withoutCode = maskSpans(withoutBlocks, code.inline)
  return { code, comments: findComments(withoutCode, withoutBlocks), withoutCode }
}

/** Finds the closed comments in a plain-text value, such as a title in a directive or in the frontmatter. */
export function findInlineComments(text: string, from = 0, to: number = text.length): Span[] {
  const value = text.slice(from, to)
  const { hidden, html } = scanSource(value, { blocks: [], inline: findCode(value, 'markdown').inline }).comments
  const closed = [...hidden.filter(({ unclosed }) => !unclosed), ...html]

  return closed.map(({ start, end }) => ({ start: from + start, end: from + end }))
}
