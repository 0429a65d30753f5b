/** The lines that give a model's answer its structure. */
import { RE_EDIT_MARKER } from '../revision/parse-edits.ts'

/** With other dashes, brackets, emphasis or escapes too. */
export const RE_END_MARKER: RegExp =
  /^(?:&lt;|[\s`*\\<![–—-])*end[ _-](?:of[ _-])?(?:the )?outline(?:&gt;|[\s`*\\>\].–—-])*$/i
export const RE_CITATION: RegExp = /^<!--\s*from\s*:/i
export const RE_FIELD: RegExp = /^([\w-]+)\s*:(.*)/s
const RE_HEADING = /^ {0,3}##?\s/
const RE_DELIMITER = /^\s*---\s*$/

export function isSlideStart(line: string): boolean {
  return RE_HEADING.test(line) || RE_EDIT_MARKER.test(line)
}

export function findContentStart(lines: string[]): number {
  return lines.findIndex(line => RE_DELIMITER.test(line) || isSlideStart(line))
}

/** Finds the first pair of delimiters around a key. Above it, a greeting may have a rule or a heading of its own. */
export function findFrontmatter(lines: string[]): { open: number; close: number } | undefined {
  for (const [open, line] of lines.entries()) {
    if (RE_CITATION.test(line) || RE_END_MARKER.test(line)) break
    if (!RE_DELIMITER.test(line) || !RE_FIELD.test(lines[open + 1] || (lines[open + 2] ?? ''))) continue

    const close = lines.findIndex((other, index) => index > open && RE_DELIMITER.test(other))
    return close < 0 || lines.slice(open, close).some(other => other.startsWith('## ')) ? undefined : { open, close }
  }
  return undefined
}
