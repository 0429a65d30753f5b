import type { ExerciseBlock } from '#compiler'
import type { Exercise } from '#compiler/exercises'
import { resolve } from 'node:path'
import { createTextLookup, readSource } from '#cli/sources'
import { findExercises, findPublicExercises, readArticle } from '#compiler'

/**
 * Reads all exercises of an article.
 * @throws {ArticleError} if the article is invalid
 */
export async function readExercises(article: string): Promise<ExerciseBlock[]> {
  const path = resolve(article)
  const { source } = await readSource(path, article)

  return findExercises(readArticle(source, article, createTextLookup(path)))
}

/**
 * Reads the exercises that a site may publish: not those that are hidden or only for the presenter.
 * @throws {ArticleError} if the article is invalid
 */
export async function readPublicExercises(article: string, path = resolve(article)): Promise<Exercise[]> {
  const { source } = await readSource(path, article)

  return findPublicExercises(source, { file: article, findText: createTextLookup(path) })
}
