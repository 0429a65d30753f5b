import type { DeckPlayground } from '#cli/extension'
import type { SiteDeck } from '#cli/site'
import { readFile } from 'node:fs/promises'
import { parseSync } from '@slidev/parser'
import { readPublicExercises } from '../commands/exercises/read.ts'
import { readBuiltInExercises, toPageExercise } from '../vite/exercises.ts'
import { findSceneRequests } from '../vite/scene-imports.ts'
import { usesCluster } from './uses-cluster.ts'

/** The built-in exercises that a Slidev deck shows, or that follow one of its scenes or configured slides. */
function findBuiltInIds(deck: string, { config }: SiteDeck): string[] {
  const findAll = (pattern: RegExp) => [...deck.matchAll(pattern)].map(([, name]) => name)
  const shown = findAll(/^<PracticeTask id="([^"]+)"/gm)
  const topics = new Set([
    ...parseSync(deck, 'slides.md')
      .slides.map(({ frontmatter }) => String(frontmatter.routeAlias))
      .filter(id => config?.slides?.[id]),
    ...findSceneRequests(findAll(/^(<[A-Z].*)/gm).join('\n')).map(({ name }) => name),
  ])
  return readBuiltInExercises('en')
    .filter(({ id, read }) => shown.includes(id) || read.some(topic => topics.has(topic)))
    .map(({ id }) => id)
}

/** Exercises without a group are listed under the article's title. */
export async function describePlayground(deck: SiteDeck): Promise<DeckPlayground> {
  const { entry, article, path, citedArticle, language, title, lesson } = deck
  const source = deck.text ?? (await readFile(entry, 'utf8'))
  const written = article === undefined ? [] : await readPublicExercises(article, path)
  // An outline's reading view shows the article that it cites, and offers that one's exercises.
  const cited = citedArticle ? await readPublicExercises(citedArticle.article, citedArticle.path) : []
  const exercises = [...written, ...cited.filter(({ id }) => !written.some(own => own.id === id))]
  const isNeeded = exercises.length > 0 || usesCluster(source)
  return {
    isNeeded,
    file: article ?? entry,
    lesson: lesson?.name ?? '',
    language,
    exercises: exercises.map(exercise => toPageExercise({ ...exercise, part: exercise.part || title })),
    builtInIds: isNeeded ? findBuiltInIds(source, deck).filter(id => !exercises.some(own => own.id === id)) : [],
  }
}
