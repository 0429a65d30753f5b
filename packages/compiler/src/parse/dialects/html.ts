import type { Dialect } from './dialect.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { getTextBelow } from './shared/lines.ts'
import { formatPaneStart, formatTitleLine, isBelowPane } from './shared/pane-markers.ts'
import { convertSidenotes } from './shared/sidenotes.ts'
import { isExpandPrompt } from './shared/tag-arguments.ts'

/** A wrapper tag alone on its line, which would make Markdown treat the following lines as HTML. */
const RE_WRAPPER = /^[ \t]*<\/?(?:div|section|article|details|center|aside|main|span)\b(?![^<>]*\sid=)[^<>]*>[ \t]*$/i
const RE_SUMMARY = /^[ \t]*<summary>([^<>]+)<\/summary>[ \t]*$/i

/** HTML in Markdown: removes wrappers, expands `<details>`, and turns sidenotes into footnotes. */
export const html: Dialect = {
  tags: convertSidenotes,
  line({ line, lines, at }) {
    if (RE_WRAPPER.test(line) && !/\sclass=\S*caption/i.test(line) && isMarkdownNext(lines, at))
      return convertWrapper(line, lines, at)
    const summary = RE_SUMMARY.exec(line)?.[1]
    if (summary) return isExpandPrompt(summary) ? '' : formatTitleLine(summary.trim(), lines[at + 1])
    return undefined
  },
}

/** An HTML column becomes a pane. The group ends when no other `<div>` follows. */
function convertWrapper(line: string, lines: string[], i: number): string {
  if (/\sclass=["'](?:[^"']*\s)?col(?:umn)?\b/i.test(line)) return formatPaneStart('')

  const isLast = line.includes('</') && !/^\s*<\/?div\b/i.test(getTextBelow(lines, i)) && isBelowPane(lines, i)
  return isLast ? PANES_END : ''
}

/** Whether the next non-blank line, ignoring wrappers, is Markdown and not indented code. */
function isMarkdownNext(lines: string[], i: number): boolean {
  const next = lines.slice(i + 1, i + 12).find(line => line.trim() !== '' && !RE_WRAPPER.test(line)) ?? ''
  return !/^(?: {4}|\t|[ \t]*<)/.test(next) || /^[ \t]*<summary>/i.test(next)
}
