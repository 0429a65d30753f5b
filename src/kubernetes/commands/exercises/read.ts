import type { ExerciseBlock, TextLookup } from '#compiler'
import type { Exercise } from '#compiler/exercises'
import { resolve } from 'node:path'
import { findExercises, findPublicExercises, readArticle } from '#compiler'
import { config } from '../../../build/deck/config.ts'
import { createTextLookup } from '../../../build/deck/include-lookup.ts'
import { readSource } from '../../../build/deck/read-source.ts'
import { resolveArticlePath } from '../../../build/deck/talk-paths.ts'

async function loadArticle(article: string): Promise<[source: string, file: string, findText: TextLookup]> {
  const plan = config.decks.find(deck => deck.article === article)
  const path = plan ? resolveArticlePath(plan) : resolve(article)
  return [(await readSource(path, article)).source, article, createTextLookup(path)]
}

/**
 * Reads all exercises of an article, which may be one of the talk's.
 * @throws {ArticleError} if the article is invalid
 */
export async function readExercises(article: string): Promise<ExerciseBlock[]> {
  return findExercises(readArticle(...(await loadArticle(article))))
}

/**
 * Reads the exercises that a site may publish: not those that are hidden or only for the presenter.
 * @throws {ArticleError} if the article is invalid
 */
export async function readPublicExercises(article: string): Promise<Exercise[]> {
  return findPublicExercises(...(await loadArticle(article)))
}
