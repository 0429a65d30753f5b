/** Slidev's rendering of `[click]` in speaker notes. */
const CLICK_MARK = '.slidev-note-click-mark'

interface NotesOptions {
  /** The notes of a timed slide start with its timing, and have the full text below a rule. Both are left out. */
  isTimed: boolean
  /** An outline's slide has its cited passage below a rule, which is left out. */
  hasPassage?: boolean
  /** The audience question. Its answer gets a paragraph of its own. */
  question?: string
  /** It also gets the parts of any later clicks, which the slide may have had before it was redrawn. */
  lastClick?: number
}

/** Returns the plain-text paragraphs of a slide's notes for each click. Index 0 is before the first click. */
export function splitNotesByClick(html: string, options: NotesOptions): string[][] {
  const { isTimed, hasPassage, question, lastClick = Infinity } = options
  const { body } = new DOMParser().parseFromString(html, 'text/html')
  const blocks = [...body.children]
  const rule = isTimed || hasPassage ? blocks.findIndex(block => block.matches('hr')) : -1
  const clicks: string[][] = [[]]
  let click = 0
  for (const block of blocks.slice(isTimed ? 1 : 0, rule < 0 ? undefined : rule)) {
    for (const paragraph of block.matches('ul, ol') ? [...block.children] : [block]) {
      click = Number(paragraph.querySelector<HTMLElement>(CLICK_MARK)?.dataset.clicks ?? click)
      const text = paragraph.textContent.trim()
      const end = question && text.includes(question) ? text.indexOf(question) + question.length : text.length
      ;(clicks[Math.min(click, lastClick)] ??= []).push(...[text.slice(0, end), text.slice(end).trim()].filter(Boolean))
    }
  }
  return Array.from(clicks, (paragraphs = []) => paragraphs)
}
