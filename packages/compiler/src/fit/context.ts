import type { Reporter } from '../diagnostics.ts'
import type { HiddenExtent } from '../directives/hidden-extent.ts'
import type { PositionedDirective } from '../directives/types.ts'
import type { Slide } from '../slide.ts'

/** Deck-wide inputs for fitting a slide. */
export interface FitContext {
  language: string
  report: Reporter
  /** Maximum duration of the talk. */
  minutes?: number
  /** Directives that apply to individual slides. */
  slideDirectives?: PositionedDirective[]
  /** What each `slide: this, hide` covers. */
  extents?: HiddenExtent[]
  /** Collects the source ranges of slides hidden by those directives. */
  hidden?: Slide['source'][]
}

/** Fits one part of a split slide, in the layout for its own content. */
export type Refitter = (part: Slide) => Slide[]
