import type { Fence } from '../scanner/visit-fences.ts'
import { visitFences } from '../scanner/visit-fences.ts'

/** The marker and info string of a fence around one code block for each version. Captures its title. */
export const RE_MAGIC_MOVE: RegExp = /^`{4}(?:md|markdown) magic-move\b *(\[[^\]]*\])?/
const RE_LINE_NUMBERS = /\blines: *true\b/
const RE_SNIPPET_IMPORT = /^[ \t]*<<</

/** Returns only the versions, on their lines. Slidev takes the text between them for comments. */
function keepVersions(content: string[], options: string): string[] {
  const versions = content.map(line => (RE_SNIPPET_IMPORT.test(line) ? line + options : ''))

  visitFences(content, ({ at, marker, end }) => {
    if (marker.startsWith(':')) return false

    versions[at] = content[at]!.trimEnd() + options
    for (let line = at + 1; line <= end; line++) versions[line] = content[line]!
    return true
  })
  return versions
}

/** Replaces each of Slidev's `magic-move` blocks with its versions, as ordinary code blocks. */
export function unwrapMagicMove(text: string): string {
  const lines = text.split('\n')

  function unwrap({ at, marker, info, end }: Fence): boolean {
    const [opening, title] = RE_MAGIC_MOVE.exec(marker + info) ?? []
    if (!opening) return !marker.startsWith(':')

    // Its other options time the animation.
    const options = (title ? ` ${title}` : '') + (RE_LINE_NUMBERS.test(info) ? ' {lines:true}' : '')
    const versions = keepVersions(lines.slice(at + 1, end), options)
    if (versions.some(line => line !== ''))
      for (const [index, line] of ['', ...versions, ''].entries()) lines[at + index] = line
    return true
  }

  visitFences(lines, unwrap)
  return lines.join('\n')
}
