import type { BlockContext, Dialect } from '../dialect.ts'
import { getTextBelow } from '../shared/lines.ts'

const RE_DEFINITIONS = /^ {0,3}:[ \t]+\S/m
const RE_DEFINITION = /^( {0,3}):[ \t]+(\S.*)$/
/** A line that starts another block, so it can't be a term. */
const RE_NO_TERM = /^(?: {4}|\t)|^[ \t]*(?:$|[#>|:]|[-*+][ \t]|\d+[.)][ \t]|`{3}|~{3}|<\/?[a-z]|\[[^\]]+\]:)/i

/** Whether a term has several definitions, with further paragraphs. In one item, nothing would show where each starts. */
function needsSeparateItems(lines: string[], first: number): boolean {
  let end = first + 1
  while (end < lines.length && (RE_DEFINITION.test(lines[end]!) || /^(?: {2}|\t|\s*$)/.test(lines[end]!))) end++

  const rest = lines.slice(first + 1, end)
  return rest.some(line => RE_DEFINITION.test(line)) && /^[ \t]*\n[ \t]+[^\s:]/m.test(rest.join('\n'))
}

/** Converts Pandoc, MkDocs and kramdown definition lists to "**term** – definition" items, preserving line numbers. */
function convertDefinitionLists(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  let term: number | undefined
  let hasSeparateItems = false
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
        !['', '^'].includes((lines[above - 1] ?? '').trim())
      ) {
        return
      }
      term = above
      hasSeparateItems = needsSeparateItems(lines, i)
      if (hasSeparateItems) {
        lines[i] = `- ${definition}`
        return
      }

      const name = lines[above]!.trim()
        .replace(/^\*\*(.*)\*\*$/, '$1')
        .replace(/[ \t]*:$/, '')
      // A blank line would end the reach of a `{: .hidden}`, which covers both sides of a `^`.
      lines[above] = lines[above - 1]?.trim() === '^' ? '^' : ''
      lines[i] = `- **${name}** – ${definition}`
      return
    }
    lines[i] = `${hasSeparateItems ? '-' : ' '} ${definition}`
  })
  return lines.join('\n')
}

export const definitionLists: Dialect = {
  name: 'definition-lists',
  unwrapsCode: true,
  // A term is a paragraph of one line.
  selectors: { markup: [/(?<=^|\n\n)[^\s#>|:][^\n]{0,200}\n\n? {0,3}:[ \t]+\S/] },
  blocks: [{ detect: RE_DEFINITIONS, rewrite: convertDefinitionLists }],
}
