import type { Reporter } from '../../model/diagnostics.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Slide } from '../../model/slide.ts'

/** Deck-wide inputs for fitting a slide. */
export interface FitContext {
  language: string
  report: Reporter
  /** Directives that apply to individual slides. */
  slideDirectives?: PositionedDirective[]
}

/** Fits one part of a split slide, in the layout for its own content. */
export type Refitter = (part: Slide) => Slide[]
