import type { TextEdit } from '../../text/apply-edits.ts'
import type { Syntax, TagContext } from './dialect.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { collectFootnote } from './shared/collected-content.ts'
import { formatPaneStart, formatTitleLine, isBelowPane } from './shared/format-markdown.ts'
import { getTextBelow } from './shared/lines.ts'
import { isExpandPrompt } from './shared/tag-arguments.ts'

/** A wrapper tag alone on its line, which would make Markdown treat the following lines as HTML. */
const RE_WRAPPER = /^[ \t]*<\/?(?:div|section|article|details|center|aside|main|span)\b(?![^<>]*\sid=)[^<>]*>[ \t]*$/i
/** A paragraph that starts with one of these tags can be HTML or Markdown. A link tells which. */
const RE_INLINE_START = /^ {0,3}<(?:span|[abi]|em|strong|small|img)\b/i
const RE_MARKDOWN_LINK = /(?<![\w\]])\[[^[\]]+\][([]/
const RE_SUMMARY = /^[ \t]*<summary>([^<>]+)<\/summary>[ \t]*$/i

const NOTE = '(?:foot|side|margin)-?notes?'
/** Sidenote elements: `<d-footnote>`, `<Sidenote>`, and Tufte's `<span class="sidenote">`. */
const RE_SIDENOTE = new RegExp(
  `<((?:d-)?${NOTE}|(?:span|small)(?=[^<>]*\\sclass=["']?[^"'<>]*\\b${NOTE}\\b))(?:\\s[^<>]*)?>`,
  'gi',
)
const MAX_NOTE_LENGTH = 3000

/** Turns HTML sidenotes into footnotes, so that they don't read as part of the sentence. */
function convertSidenotes({ text, codeAt, collected }: TagContext): TextEdit[] {
  return [...text.matchAll(RE_SIDENOTE)].flatMap(({ 0: opening, 1: name = '', index }): TextEdit[] => {
    const from = index + opening.length
    const rest = text.slice(from, from + MAX_NOTE_LENGTH)
    const length = rest.search(new RegExp(`</${name}\\s*>`, 'i'))
    const content = rest.slice(0, Math.max(length, 0))
    if (opening.endsWith('/>') || content.trim() === '' || /\n[ \t]*\n/.test(content) || codeAt(index) !== undefined)
      return []
    return [
      { start: index, end: text.indexOf('>', from + length) + 1, replacement: collectFootnote(collected, content) },
    ]
  })
}

/** Prettier puts the `>` of a long tag on its own line, where Markdown takes it for a quote. */
const RE_LONE_BRACKET = /^([ \t]*<(?:video|audio)(?=\s)[^<>]{0,1000})\n[ \t]*>[ \t]*$/gim

function joinMediaTags({ text, codeAt }: TagContext): TextEdit[] {
  return [...text.matchAll(RE_LONE_BRACKET)]
    .filter(({ index }) => codeAt(index) === undefined)
    .map(({ 0: tag, 1: opening = '', index }) => ({
      start: index + opening.length,
      end: index + tag.length,
      replacement: '>',
    }))
}

/** HTML in Markdown: removes wrappers, expands `<details>`, and turns sidenotes into footnotes. */
export const html: Syntax = {
  tags: context => [...convertSidenotes(context), ...joinMediaTags(context)],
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
  const below = lines.slice(i + 1, i + 12).filter(line => !RE_WRAPPER.test(line))
  const next = below.find(line => line.trim() !== '') ?? ''
  const [paragraph = ''] = below
    .join('\n')
    .trim()
    .split(/\n\s*\n/)
  if (RE_INLINE_START.test(next) && RE_MARKDOWN_LINK.test(paragraph)) return true

  return !/^(?: {4}|\t|[ \t]*<)/.test(next) || /^[ \t]*<summary>/i.test(next)
}
