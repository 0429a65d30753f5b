import type { CompileOptions } from './model/compile-options.ts'
import type { Exercise } from './model/exercise-schema.ts'
import { readArticle } from './parse/read-article.ts'
import { extractDirectives } from './transform/directives/extract-directives.ts'

/**
 * Finds the exercises that a site offers: those that are neither hidden nor only for the presenter.
 * @throws {ArticleError} for an article that can't be read
 */
export function findPublicExercises(
  source: string,
  { file, findText }: Pick<CompileOptions, 'file' | 'findText'>,
): Exercise[] {
  const { directives } = extractDirectives(readArticle(source, file, findText))

  return directives.flatMap(({ config: { task } }) => (typeof task === 'object' ? [task] : []))
}
