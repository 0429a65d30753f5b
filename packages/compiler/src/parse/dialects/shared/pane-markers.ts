import { PANE_START } from '../../../model/sentinel-characters.ts'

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
