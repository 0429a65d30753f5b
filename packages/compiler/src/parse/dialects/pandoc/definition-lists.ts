import type { BlockContext } from '../dialect.ts'
import { getTextBelow } from '../shared/lines.ts'

export const RE_DEFINITIONS = /^ {0,3}:[ \t]+\S/m
const RE_DEFINITION = /^( {0,3}):[ \t]+(\S.*)$/
/** A line that starts another block, so it can't be a term. */
const RE_NO_TERM = /^(?: {4}|\t)|^[ \t]*(?:$|[#>|:]|[-*+][ \t]|\d+[.)][ \t]|`{3}|~{3}|<\/?[a-z]|\[[^\]]+\]:)/i

/** Converts Pandoc, MkDocs and kramdown definition lists to "**term** – definition" items, preserving line numbers. */
export function convertDefinitionLists(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  let term: number | undefined
  lines.forEach((line, i) => {
    const [, , definition] = RE_DEFINITION.exec(line) ?? []
    if (definition === undefined || isCode(i)) {
      // Blank and indented lines continue the current definition.
      if (line.trim() !== '' && !/^(?: {2}|\t)/.test(line)) term = undefined
      return
    }
    const above = [i - 1, i - 2].find(at => (lines[at] ?? '').trim() !== '')
    // Above a table, this syntax is a caption.
    const below = getTextBelow(lines, i, 2)
    if (term === undefined && below.includes('|')) return
    if (term === undefined) {
      if (
        above === undefined ||
        RE_NO_TERM.test(lines[above]!) ||
        isCode(above) ||
        (lines[above - 1] ?? '').trim() !== ''
      ) {
        return
      }
      term = above
      const name = lines[above]!.trim()
        .replace(/^\*\*(.*)\*\*$/, '$1')
        .replace(/[ \t]*:$/, '')
      lines[above] = ''
      lines[i] = `- **${name}** – ${definition}`
      return
    }
    lines[i] = `  ${definition}`
  })
  return lines.join('\n')
}
