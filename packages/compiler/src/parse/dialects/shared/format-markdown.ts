/** Writes the standard Markdown that dialect rules convert to. */
import type { NodeOption } from '../../../model/mdast.ts'
import { OPEN_COMMENT_PATTERN } from '../../../model/html-comments.ts'
import { PANE_START } from '../../../model/sentinel-characters.ts'
import { collapseWhitespace } from '../../../text/collapse-whitespace.ts'
import { formatImageOptions } from './image-options.ts'

const MAX_PANE_LINES = 60

/** Formats the marker as a comment, so that it can't merge with the next line. */
export function formatPaneStart(title: string): string {
  return `<!--${PANE_START}${title.replace(/[*\n]+|-{2,}>?/g, ' ').trim()}-->`
}

/** Whether a pane starts shortly above a line, so that the line may end its group. */
export function isBelowPane(lines: string[], at: number): boolean {
  return lines.slice(Math.max(0, at - MAX_PANE_LINES), at).some(line => line.includes(PANE_START))
}

/** Formats a bold title on its own line. `next` is the line below. */
export function formatTitleLine(title: string, next = ''): string {
  return formatBoldTitle(title, `\n${next}`)
}

/** Formats a bold title, with a hard break if `after` continues the paragraph. */
export function formatBoldTitle(title: string, after: string): string {
  const lineBreak = /^[ \t]*\n[ \t]*(?!\d+[.)]|```)[\p{L}\p{N}"“«`[(*]/u.test(after.slice(0, 200)) ? '\\' : ''
  return `**${title.replace(/[*\n]+/g, ' ').trim()}**${lineBreak}`
}

/** Formats a Docusaurus-style opening line, to which all admonitions are normalized. `:::` closes it. */
export function formatContainerOpening(indent: string, title = ''): string {
  return `${indent}:::note[${title.replace(/[[\]]+/g, ' ').trim()}]`.replace('[]', '')
}

/** Formats a Markdown image followed by its caption in italics. */
export function formatCaptionedImage(url: string, alt = '', caption = '', options: NodeOption[] = []): string {
  const captionText = collapseWhitespace(caption)
  const altText = collapseWhitespace((alt.trim() || captionText).replace(/[[\]]/g, ' '))
  const image = `![${altText}](<${url.trim().replace(/[<>\n]/g, '')}>)${formatImageOptions(options)}`
  return captionText ? `${image} *${captionText}*` : image
}

/** Formats the lines of a pipe table. The first row is the header. */
export function formatTable(rows: string[][]): string[] {
  const delimiters = `|${' --- |'.repeat(rows[0]?.length ?? 1)}`
  return rows.map(cells => `| ${cells.join(' | ')} |`).toSpliced(1, 0, delimiters)
}

/** A directive takes the rest of the value along, because it can start a hidden range. */
const RE_COMMENT = new RegExp(String.raw`<!--\s*slide:[\s\S]*|${OPEN_COMMENT_PATTERN}`, 'g')

/** Formats `name="value"` pairs for a fence's info string. It has no backticks, and a comment there would be text. */
export function formatFenceOptions(options: (readonly [name: string, value: string])[]): string {
  return options
    .map(([name, written]) => {
      const value = collapseWhitespace(written.replace(RE_COMMENT, '').replaceAll('`', ''))
      return value.includes('"') ? `${name}='${value}'` : `${name}="${value}"`
    })
    .join(' ')
}
