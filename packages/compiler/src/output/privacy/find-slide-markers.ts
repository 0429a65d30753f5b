/** The markers that work only in an article, besides those that `findMarkers` knows. */
import type { Span } from '../../parse/scanner/spans.ts'
import { listHtmlComments } from '../../model/html-comments.ts'
import { parseDirective } from '../../parse/directives/parse-directive.ts'
import { maskSpans } from '../../parse/scanner/spans.ts'

const RE_CODE_ELEMENT = /<(script|style)\b[\s\S]*?<\/\1>|="[^"]*"/g
const RE_COMMENT = /<!--[\s\S]*?-->/g
const RE_BARE_COMMENT = /<!--\s*(?:private|hide|hidden|secret|draft)\s*-->/gi
const RE_MARKUP =
  /%%\s[\s\S]*?%%|^:{3,}\s*\{?\.?(?:notes|instructor|hidden|content-hidden)\b|^Speaker notes:|\{\.hidden\}|\{\/\*|\{%-?\s*comment|\{::comment|\\begin\{comment\}/gim
const RE_ATTRIBUTE = /<aside\s+class="notes"|visibility="hidden"\s*\}/g

function blank(text: string, pattern: RegExp): string {
  return text.replace(pattern, match => ' '.repeat(match.length))
}

/** Returns their offsets in a custom slide, outside its code. */
export function findSlideMarkers(source: string, code: Span[]): number[] {
  const text = maskSpans(source, code)
  const misspelled = listHtmlComments(text).filter(({ kind, content }) => {
    const parsed = kind === 'slide' ? parseDirective(content) : undefined
    return parsed?.mayLeak === true || parsed?.error !== undefined
  })

  const markup = blank(text, RE_COMMENT)
  const matches = [
    ...text.matchAll(RE_BARE_COMMENT),
    ...markup.matchAll(RE_ATTRIBUTE),
    ...blank(markup, RE_CODE_ELEMENT).matchAll(RE_MARKUP),
  ]
  return [...misspelled.map(({ start }) => start), ...matches.map(({ index }) => index)]
}
