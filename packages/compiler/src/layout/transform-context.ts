import type { Article } from '../model/article.ts'
import type { CompileOptions } from '../model/compile-options.ts'
import type { Reporter } from '../model/diagnostics.ts'
import type { ArticleStructure } from './sections/build-structure.ts'

export interface TransformContext {
  article: Article
  report: Reporter
  structure: ArticleStructure
  language: string
  options: CompileOptions
}
