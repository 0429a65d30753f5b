/**
 * Stands where one of several sides begins that the source has beside each other: a tab, a column, a box;
 * its title follows.
 */
export const SIDE = '\uFDD7'
/** Stands where the last of them has ended. */
export const SIDES_END = '<!--\uFDD8-->'

/** The line that opens a side: a comment, so that it never runs into what stands below it. */
export function side(title: string): string {
  return `<!--${SIDE}${title.replace(/[*\n]+|-{2,}>?/g, ' ').trim()}-->`
}

/** A title on a line of its own; `next`: the line below. */
export function titleLine(title: string, next = ''): string {
  return boldLine(title, `\n${next}`)
}

/** The same within a text; `after`: what comes behind it, which may go on in its paragraph. */
export function boldLine(title: string, after: string): string {
  const lineBreak = /^[ \t]*\n[ \t]*(?!\d+[.)]|```)[\p{L}\p{N}"“«`[(*]/u.test(after.slice(0, 200)) ? '\\' : ''
  return `**${title.replace(/[*\n]+/g, ' ').trim()}**${lineBreak}`
}
