/** What `slide: this, hide` covers, which compat/ resolves for the layout stage. */
import type { Article } from './article.ts'
import type { PositionedDirective } from './directive.ts'
import type { Slide } from './slide.ts'

export interface HiddenExtent {
  first: number
  last: number
  directive: PositionedDirective
  /** It has more than one paragraph or figure, not all of which may have been on the slide. */
  isUncertain: boolean
}

export interface HidingResult {
  /** All slides of a layout. The hidden ones have a `hide` directive. */
  slides: Slide[]
  /** The lines that are hidden whichever slides they are on. */
  extents: HiddenExtent[]
}

export interface HideDirectives {
  /** Hidden in any layout. Slides break where these lines start and end. */
  hiddenLines: Slide['source'][]
  /** Adds a `hide` directive to every slide that must stay hidden, and reports what the author may not expect. */
  apply: (slides: Slide[], article: Article) => HidingResult
}
