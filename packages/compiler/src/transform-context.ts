import type { Article } from './article/article.ts'
import type { HideDirectives } from './compat/resolve-hide-directives.ts'
import type { CompileOptions } from './compile-options.ts'
import type { Reporter } from './diagnostics.ts'
import type { ArticleStructure } from './sections/build-structure.ts'
import type { Slide } from './slide.ts'

export interface TransformContext {
  article: Article
  report: Reporter
  structure: ArticleStructure
  language: string
  options: CompileOptions
  /** The lines that `slide: this, hide` covers in any layout. */
  hiddenLines: Slide['source'][]
  hideDirectives?: HideDirectives
  /** Receives the source ranges of the slides that `slide: this, hide` removes. */
  hidden: Slide['source'][]
}
