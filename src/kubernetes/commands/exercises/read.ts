import type { ExerciseBlock, TextLookup } from '#compiler'
import type { Exercise } from '#compiler/exercises'
import { resolve } from 'node:path'
import { findExercises, findPublicExercises, readArticle } from '#compiler'
import { createTextLookup } from '../../../build/deck/include-lookup.ts'
import { readSource } from '../../../build/deck/read-source.ts'

async function loadArticle(
  article: string,
  path: string,
): Promise<[source: string, file: string, findText: TextLookup]> {
  return [(await readSource(path, article)).source, article, createTextLookup(path)]
}

/**
 * Reads all exercises of an article.
 * @throws {ArticleError} if the article is invalid
 */
export async function readExercises(article: string): Promise<ExerciseBlock[]> {
  return findExercises(readArticle(...(await loadArticle(article, resolve(article)))))
}

/**
 * Reads the exercises that a site may publish: not those that are hidden or only for the presenter.
 * @throws {ArticleError} if the article is invalid
 */
export async function readPublicExercises(article: string, path: string = resolve(article)): Promise<Exercise[]> {
  return findPublicExercises(...(await loadArticle(article, path)))
}
