import type { Article } from './article/article.ts'
import type { CompileOptions } from './compile-options.ts'
import type { Reporter } from './diagnostics.ts'
import type { HiddenExtent } from './directives/hidden-extent.ts'
import type { ArticleStructure } from './sections/build-structure.ts'
import type { Slide } from './slide.ts'

export interface TransformContext {
  article: Article
  report: Reporter
  structure: ArticleStructure
  language: string
  options: CompileOptions
  /** What each `slide: this, hide` covers. */
  extents: HiddenExtent[]
  /** The slides as release 8beba6ae would split them. Empty without `slide: this, hide`. */
  releasedSlides: Slide[]
  /** Receives the source ranges of the slides that `slide: this, hide` removes. */
  hidden: Slide['source'][]
}
