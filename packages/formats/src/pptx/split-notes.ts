import { PASSAGE_RULE, splitAtClicks } from '#compiler/notes'

/** Ends the ID of the page that shows a question's answer. */
export const ANSWER_SUFFIX = '-answer'

export interface PageNotes {
  /** What the speaker says at each page. ▸ marks a click. */
  pages: string[]
  /** The full text below the rule, with the rule. It belongs to no click. */
  background: string
}

const RE_RULE = /^(?:\*\*\*|<hr \/>)$/m

const formatArrow = (_click: number, opensPage: boolean): string => (opensPage ? '' : '▸')

/**
 * Divides a slide's notes among its printed pages, and leaves out the passage that follows a script. A page gets the
 * parts since the previous page, up to its own click. The last page also gets the rest.
 * @param notes the slide's notes, as Markdown or HTML
 * @param clicks the click that each page shows, in ascending order
 * @param formatMarker returns what precedes the text of a click
 */
export function splitNotes(notes: string, clicks: readonly number[], formatMarker = formatArrow): PageNotes {
  const [printed = ''] = notes.split(PASSAGE_RULE, 1)
  const parts = splitAtClicks(printed)

  const last = parts.at(-1)!
  const rule = printed.slice(last.start).search(RE_RULE)
  if (rule >= 0) last.end = last.start + rule

  const pages = clicks.map(() => '')
  for (const [index, { click, start, end }] of parts.entries()) {
    const page = clicks.findIndex((shown, at) => shown >= click || at === clicks.length - 1)
    const opensPage = page > 0 && pages[page]!.trim() === ''
    pages[page] += (index === 0 ? '' : formatMarker(click, opensPage)) + printed.slice(start, end)
  }
  return { pages: pages.map(text => text.trim()), background: printed.slice(last.end).trim() }
}

/** Like `splitNotes`, for a format that has notes only on pages. The first page gets the background. */
export function listPageNotes(notes: string, clicks: readonly number[]): string[] {
  const { pages, background } = splitNotes(notes, clicks)
  return pages.with(0, `${pages[0]}\n\n${background}`.trim())
}
