/** Reads which elements of a printed page enter on a click. */
import { isVisible } from './measure.ts'

/** Returns the click at which an element enters, unless the page shows it from the start. */
export type ClickReader = (element: Element) => number | undefined

export interface PageClicks {
  readClick: ClickReader
  openingClick?: number
}

export const STATIC_PAGE: PageClicks = { readClick: () => undefined }

const REVEALED_LINES = '.line[data-click]'
/** The page shows the caption or the highlight of its last click, which wouldn't match the earlier ones. */
const CHANGING_ELEMENTS = `.step-caption, .view-caption, [data-line-steps]:not(:has(${REVEALED_LINES}))`
const DRAWING_PARTS = '[data-first-click] [data-from]'
/** What a later page of a slide may add. Every page has all of the slide's items and blocks. */
const STEPPED_PARTS = `${DRAWING_PARTS}, ${REVEALED_LINES}`

/** A drawing counts its own clicks from 1. */
function readDrawingClick(element: Element): number {
  const part = element.closest<SVGElement>(DRAWING_PARTS)
  const drawing = part?.closest<SVGElement>('[data-first-click]')
  const from = Number(part?.dataset.from ?? 0)
  return from > 0 ? Number(drawing!.dataset.firstClick) + from - 1 : 0
}

/** A list's item may be inside a paused block. */
function readBlockClick(element: Element | null): number {
  const block = element?.closest<HTMLElement>('[data-click]')
  return block ? Math.max(Number(block.dataset.click), readBlockClick(block.parentElement)) : 0
}

function readStepClick(element: Element): number {
  return Math.max(readDrawingClick(element), readBlockClick(element.closest(REVEALED_LINES)))
}

function findLastStepClick(page: Element): number {
  return Math.max(0, ...[...page.querySelectorAll(STEPPED_PARTS)].filter(isVisible).map(readStepClick))
}

/** Lists the pages of the same slide before a page. Their IDs start with the slide's number. */
function listEarlierPages(page: Element): Element[] {
  const previous = page.previousElementSibling
  const isSameSlide = previous && Number.parseInt(previous.id) === Number.parseInt(page.id)
  return isSameSlide ? [...listEarlierPages(previous), previous] : []
}

/** Returns the click that each page of a slide shows, if its picture adds pages. */
export function readPrintedClicks(firstPage: Element): number[] {
  return firstPage.querySelector<HTMLElement>('[data-print-clicks]')?.dataset.printClicks!.split(',').map(Number) ?? []
}

/** @param page a page of the print view */
export function readPageClicks(page: Element): PageClicks {
  if (page.querySelector(CHANGING_ELEMENTS)) return STATIC_PAGE

  const earlier = listEarlierPages(page)
  if (earlier.length === 0)
    return { readClick: element => Math.max(readBlockClick(element), readDrawingClick(element)) || undefined }

  // A move, a removal or a change of class opens the page, whether or not something enters with it.
  const firstClick = Number(page.querySelector<SVGElement>('[data-first-click]')?.dataset.firstClick ?? 1)
  const previousClick = readPrintedClicks(earlier[0]!)[earlier.length - 1] ?? 0
  const shown = Math.max(previousClick, firstClick - 1, findLastStepClick(earlier.at(-1)!))
  return {
    readClick: element => (readStepClick(element) > shown ? readStepClick(element) : undefined),
    openingClick: shown + 1,
  }
}

/** A page has the highlight of its last click. It is part of a line's text, so an earlier line would show it too soon. */
export function removeEarlyHighlights(page: Element, { readClick, openingClick = 0 }: PageClicks): void {
  const parts = [...page.querySelectorAll(STEPPED_PARTS)].filter(isVisible)
  const lastClick = Math.max(openingClick, ...parts.map(part => readClick(part) ?? 0))

  for (const line of page.querySelectorAll('[data-line-steps] .line'))
    if ((readClick(line) ?? openingClick) < lastClick) line.classList.remove('slidev-code-highlighted')
}
