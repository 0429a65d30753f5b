import type { Site, SiteDeck } from '../../build/site/site.ts'
import type { Language } from '../../locales/translate.ts'
import type { ExercisesByLanguage } from '../vite/exercises.ts'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { withProgress } from '../../build/progress.ts'
import { PLAYGROUND_FOLDER } from '../../build/site/site-paths.ts'
import { importInSequence } from '../../import-in-sequence.ts'
import { knownLanguage } from '../../locales/translate.ts'
import { readPublicExercises } from '../commands/exercises/read.ts'
import { readBuiltInExercises } from '../vite/exercises.ts'
import { usesCluster } from './uses-cluster.ts'

/**
 * The public exercises of the decks' articles, by language. Those without a group are listed under the article's title.
 */
async function collectExercises(decks: readonly SiteDeck[]): Promise<ExercisesByLanguage> {
  const all = await Promise.all(
    decks.map(async ({ article, path, language, title }) => {
      const tasks = article === undefined ? [] : await readPublicExercises(article, path)
      return [knownLanguage(language), tasks.map(task => ({ ...task, part: task.part || title }))] as const
    }),
  )
  return Object.fromEntries(all.filter(([, tasks]) => tasks.length))
}

export async function needsPlayground(decks: readonly SiteDeck[]): Promise<boolean> {
  const sources = await Promise.all(decks.map(({ entry }) => readFile(entry, 'utf8')))
  return sources.some(usesCluster) || Object.keys(await collectExercises(decks)).length > 0
}

export function countExercises(language: Language): number {
  return readBuiltInExercises(language).length
}

/** Returns the playground's cluster states, which the decks load too. */
export async function writePlayground(site: Site, out: string): Promise<string[]> {
  if (!site.hasPlayground) {
    const { writePlaygroundPlaceholder } = await importInSequence(() => import('./playground-placeholder.ts'))
    await writePlaygroundPlaceholder(out, knownLanguage(site.decks[0]!.language))
    return []
  }
  const { copyPlayground } = await importInSequence(() => import('./copy-playground.ts'))
  const exercises = await collectExercises(site.decks)
  await withProgress('Building the playground', () => copyPlayground(site, exercises, out))
  const names = await readdir(join(out, PLAYGROUND_FOLDER, 'assets'))
  return names
    .filter(name => name.startsWith('checkpoint-'))
    .sort()
    .map(name => `assets/${name}`)
}
