/** Whether a text may have such lists. */
export const RE_DEFINITIONS = /^ {0,3}:[ \t]+\S/m
const RE_DEFINITION = /^( {0,3}):[ \t]+(\S.*)$/
/** A line that can't be a term: another block begins on it. */
const RE_NO_TERM = /^(?: {4}|\t)|^[ \t]*(?:$|[#>|:]|[-*+][ \t]|\d+[.)][ \t]|`{3}|~{3}|<\/?[a-z]|\[[^\]]+\]:)/i

/**
 * Turns definition lists, as Pandoc, MkDocs and kramdown have them, into lists of the shape "**name** – description",
 * line for line.
 * @param text Markdown
 * @param isCode whether a line, from 0, lies in code
 */
export function fromDefinitionLists(text: string, isCode: (line: number) => boolean): string {
  const lines = text.split('\n')
  let term: number | undefined
  lines.forEach((line, i) => {
    const [, , words] = RE_DEFINITION.exec(line) ?? []
    if (words === undefined || isCode(i)) {
      // Between a term and what it means there may be one blank line; what is indented below belongs to it.
      if (line.trim() !== '' && !/^(?: {2}|\t)/.test(line))
        term = undefined
      return
    }
    const above = [i - 1, i - 2].find(at => (lines[at] ?? '').trim() !== '')
    // What stands above a table is its caption.
    const below = lines.slice(i + 1, i + 3).find(next => next.trim() !== '') ?? ''
    if (term === undefined && below.includes('|'))
      return
    if (term === undefined) {
      if (
        above === undefined
        || RE_NO_TERM.test(lines[above]!)
        || isCode(above)
        || (lines[above - 1] ?? '').trim() !== ''
      ) {
        return
      }
      term = above
      const name = lines[above]!.trim().replace(/^\*\*(.*)\*\*$/, '$1').replace(/[ \t]*:$/, '')
      lines[above] = ''
      lines[i] = `- **${name}** – ${words}`
      return
    }
    lines[i] = `  ${words}`
  })
  return lines.join('\n')
}
