import type { Article } from '../model/article.ts'
import type { CompileOptions } from '../model/compile-options.ts'
import type { Reporter } from '../model/diagnostics.ts'
import type { HideDirectives } from '../model/hide-directives.ts'
import type { Slide } from '../model/slide.ts'
import type { ArticleStructure } from './sections/build-structure.ts'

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
