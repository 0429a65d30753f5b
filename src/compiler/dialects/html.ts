import type { Dialect } from './dialect.ts'
import { asksToOpen } from './parts/arguments.ts'
import { notesInHtml } from './parts/notes-in-html.ts'
import { SIDE, side, SIDES_END, titleLine } from './parts/sides.ts'

/** An element of HTML that only wraps, alone on its line: Markdown would take what follows for HTML. */
const RE_WRAPPER = /^[ \t]*<\/?(?:div|section|article|details|center|aside|main|span)\b(?![^<>]*\sid=)[^<>]*>[ \t]*$/i
const RE_SUMMARY = /^[ \t]*<summary>([^<>]+)<\/summary>[ \t]*$/i

/** HTML between Markdown: wrappers vanish, boxes that open are open, notes beside the text are footnotes. */
export const html: Dialect = {
  tags: notesInHtml,
  line({ line, lines, at }) {
    if (RE_WRAPPER.test(line) && !/\sclass=\S*caption/i.test(line) && isMarkdownNext(lines, at))
      return wrapper(line, lines, at)
    const summary = RE_SUMMARY.exec(line)?.[1]
    if (summary)
      return asksToOpen(summary) ? '' : titleLine(summary.trim(), lines[at + 1])
    return undefined
  },
}

/** A column of HTML is a side; the last one ends where no other element follows. */
function wrapper(line: string, lines: string[], i: number): string {
  if (/\sclass=["'](?:[^"']*\s)?col(?:umn)?\b/i.test(line))
    return side('')
  const next = lines.slice(i + 1, i + 6).find(line => line.trim() !== '') ?? ''
  const isLast = line.includes('</')
    && !/^\s*<\/?div\b/i.test(next)
    && lines.slice(Math.max(0, i - 60), i).some(above => above.includes(SIDE))
  return isLast ? SIDES_END : ''
}

/** Whether the next line that says something is Markdown, wrappers aside, and no code by its margin. */
function isMarkdownNext(lines: string[], i: number): boolean {
  const next = lines.slice(i + 1, i + 12).find(line => line.trim() !== '' && !RE_WRAPPER.test(line)) ?? ''
  return !/^(?: {4}|\t|[ \t]*<)/.test(next) || /^[ \t]*<summary>/i.test(next)
}
