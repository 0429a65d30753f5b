/** Ends the ID of the page that shows a question's answer. */
export const ANSWER_SUFFIX = '-answer'

/** Speaker notes mark a click as `[click]`, or several as `[click:2]`. */
const RE_CLICK = /\[click(?::(\d+))?\]/

/**
 * Divides a slide's notes among its pages. Each gets those of its own click, and of the clicks before the next page.
 * @param notes the slide's notes
 * @param clicks the click that each page shows, in ascending order
 */
export function splitNotes(notes: string, clicks: readonly number[]): string[] {
  const pages = clicks.map(() => '')
  let click = 0
  // The split alternates between texts and the counts of the markers.
  for (const [index, text] of notes.split(RE_CLICK).entries()) {
    if (index % 2 === 1) click += Number(text ?? 1)
    else {
      const page = Math.max(
        0,
        clicks.findLastIndex(shown => shown <= click),
      )
      pages[page] += (index > 0 && pages[page]!.trim() !== '' ? '▸' : '') + text
    }
  }
  return pages.map(text => text.trim())
}
