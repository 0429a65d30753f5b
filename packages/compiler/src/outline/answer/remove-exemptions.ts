/** Only the author may accept a possible leak, or a fact that is marked as unverified. */
import { parseDirective } from '../../parse/directives/parse-directive.ts'
import { maskCode } from '../../parse/scanner/find-code.ts'
import { mentionsFact } from '../unverified-facts.ts'

/** A comment that starts its line takes the line ending with it. */
const RE_COMMENT_LINE = /<!--(?:(?!<!--)[\s\S])*?-->(?:(?<=^<!--.*)\n)?/gm
const RE_LABEL = /^\s*(adds|slide)\s*:/i

export function removeExemptions(slides: string, unverified: readonly string[]): string {
  const masked = maskCode(slides)
  function isExemption(comment: string): boolean {
    const content = comment.trimEnd().slice('<!--'.length, -'-->'.length)
    const [label, name = ''] = RE_LABEL.exec(content) ?? []
    if (!label) return false

    const value = content.slice(label.length)
    if (name.toLowerCase() === 'adds') return unverified.some(fact => mentionsFact(value, fact))
    return Boolean(parseDirective(value).directive.public)
  }

  const rest = slides.replace(RE_COMMENT_LINE, (comment, offset: number) =>
    masked.startsWith('<!--', offset) && isExemption(comment) ? '' : comment,
  )
  // The text around a removed comment may form another.
  return rest === slides ? rest : removeExemptions(rest, unverified)
}
