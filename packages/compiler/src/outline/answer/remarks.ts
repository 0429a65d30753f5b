/** A model's remarks for the author are plain comments, because `build --notes` publishes a `note:`. */
import { maskCode } from '../../parse/scanner/find-code.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { formatComment } from '../revision/draft.ts'

const QUOTED_COMMENT = '<!--(?:(?!-->).)*-->'
const ARROW_BEFORE_END = `-->(?=(?:${QUOTED_COMMENT}|(?!<!--).){0,500}?-->)`
const RE_WRITTEN_REMARK = new RegExp(
  String.raw`<!--\s*(?:notes?|model)\s*:((?:${QUOTED_COMMENT}|${ARROW_BEFORE_END}|(?!<!--|-->|\n#)[\s\S]){0,5000})-->`,
  'gi',
)
const RE_SAVED_REMARK = /<!-- model: (.*?) -->/g

export function escapeRemarks(slides: string): string {
  const masked = maskCode(slides)
  return slides.replace(RE_WRITTEN_REMARK, (comment, text: string, offset: number) =>
    masked.startsWith('<!--', offset) ? formatComment('model', text.replace(/\s+/g, ' ').trim()) : comment,
  )
}

export function listRemarks(outline: string): { source: string; text: string; line: number }[] {
  const getLine = createLineLookup(outline)
  return Array.from(outline.matchAll(RE_SAVED_REMARK), ({ 0: source, 1: text = '', index }) => ({
    source,
    text,
    line: getLine(index) + 1,
  }))
}
