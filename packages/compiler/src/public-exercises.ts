import type { TextLookup } from './model/compile-options.ts'
import type { Exercise } from './model/exercise-schema.ts'
import { compileWithHooks } from './compile.ts'
import { readArticle } from './parse/read-article.ts'
import { extractDirectives } from './transform/directives/extract-directives.ts'

/**
 * Finds the exercises that a site offers: those that are neither hidden nor only for the presenter.
 * @throws {ArticleError} for an article that can't be read
 */
export function findPublicExercises(source: string, file: string, findText?: TextLookup): Exercise[] {
  const { directives, slideDirectives } = extractDirectives(readArticle(source, file, findText))
  const hiddenSlides = slideDirectives.some(({ hide }) => hide)
    ? compileWithHooks(source, { file, findText }, {}).hidden
    : []
  return directives
    .filter(({ line }) => !hiddenSlides.some(({ first, last }) => line >= first && line <= last))
    .flatMap(({ config: { task } }) => (typeof task === 'object' ? [task] : []))
}
