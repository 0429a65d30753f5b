import type { HidingOptions } from './compat/find-hidden-parts.ts'
import type { Exercise } from './model/exercise-schema.ts'
import { findHiddenParts } from './compat/find-hidden-parts.ts'
import { removeHiddenParts } from './compat/remove-hidden-parts.ts'
import { readArticle } from './parse/read-article.ts'
import { extractDirectives } from './transform/directives/extract-directives.ts'

/**
 * Finds the exercises that a site offers: those that are neither hidden nor only for the presenter.
 * @throws {ArticleError} for an article that can't be read
 */
export function findPublicExercises(source: string, options: HidingOptions): Exercise[] {
  const whole = extractDirectives(readArticle(source, options.file, options.findText))
  const { directives } = removeHiddenParts(whole, findHiddenParts(source, whole, options), 'deck')

  return directives.flatMap(({ config: { task } }) => (typeof task === 'object' ? [task] : []))
}
