/** Reads which elements of a printed page enter on a click. */
import { isVisible } from './measure.ts'

/** Returns the click at which an element enters, unless the page shows it from the start. */
export type ClickReader = (element: Element) => number | undefined

export interface PageClicks {
  readClick: ClickReader
  openingClick?: number
}

export const STATIC_PAGE: PageClicks = { readClick: () => undefined }

/** The page shows the caption or the highlight of its last click, which wouldn't match the earlier ones. */
const CHANGING_ELEMENTS = '.step-caption, .view-caption, [data-line-steps]'
const DRAWING_PARTS = '[data-first-click] [data-from]'
/** A version that replaces another starts a page, so it doesn't enter. */
const DRAWING_VERSIONS = '[data-first-click] [data-since]'

/** A drawing counts its own clicks from 1. */
function readDrawingClick(element: Element, selector = DRAWING_PARTS): number {
  const part = element.closest<SVGElement>(selector)
  const drawing = part?.closest<SVGElement>('[data-first-click]')
  const from = Number(part?.dataset.from ?? part?.dataset.since ?? 0)
  return from > 0 ? Number(drawing!.dataset.firstClick) + from - 1 : 0
}

function listDrawingClicks(page: Element): number[] {
  return [DRAWING_PARTS, DRAWING_VERSIONS].flatMap(selector =>
    [...page.querySelectorAll(selector)].filter(isVisible).map(part => readDrawingClick(part, selector)),
  )
}

/** A list's item may be inside a paused block. */
function readBlockClick(element: Element | null): number {
  const block = element?.closest<HTMLElement>('[data-click]')
  return block ? Math.max(Number(block.dataset.click), readBlockClick(block.parentElement)) : 0
}

/** @param page a page of the print view. The IDs of a slide's pages start with its number */
export function readPageClicks(page: Element): PageClicks {
  if (page.querySelector(CHANGING_ELEMENTS)) return STATIC_PAGE

  const previous = page.previousElementSibling
  if (!previous || Number.parseInt(previous.id) !== Number.parseInt(page.id))
    return { readClick: element => Math.max(readBlockClick(element), readDrawingClick(element)) || undefined }

  // Every page of a slide has all of its items and blocks, so only a drawing's parts can be new.
  const shown = Math.max(0, ...listDrawingClicks(previous))
  return {
    readClick: element => (readDrawingClick(element) > shown ? readDrawingClick(element) : undefined),
    openingClick: Math.min(...listDrawingClicks(page).filter(click => click > shown)),
  }
}
