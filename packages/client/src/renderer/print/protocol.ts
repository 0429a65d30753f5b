import type { HtmlSlide } from '../render-slide.ts'

/** Everything that the print page needs to render a deck. It has no speaker notes. */
export interface PrintDeck {
  title: string
  slides: HtmlSlide[]
  /** The names of the files in components/ that the slides use. */
  components: string[]
  /** SVG by name. */
  drawings: Record<string, string>
  scenes: { name: string; input: unknown; data: unknown }[]
  brandingCss: string
}

/** Set on `<html>` when the page is complete: `ready`, or `failed` after an error. */
export const STATE_ATTRIBUTE = 'data-print-state'

/** The page logs this word and a number when that many slides are rendered. */
export const PROGRESS_MESSAGE = 'podium:rendered'

/** The build of readers.ts, relative to the page. */
export const READERS_FILE = 'assets/readers.js'
