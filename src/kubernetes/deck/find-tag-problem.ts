import type { Tag } from '../../build/deck/tags/parse-tags.ts'
import { closestMatch } from 'leven'
import { resolveLanguage } from '../../locales/messages.ts'
import { isBlockName } from '../scene-block/block-name.ts'
import { listSceneNames } from '../scenes/find-scene-files.ts'
import { isSinglePartInput } from '../scenes/scene-sequences.ts'
import { readBuiltInExercises } from '../vite/exercises.ts'
import { loadScene } from '../vite/load-scene.ts'
import { findSceneRequests } from '../vite/scene-imports.ts'
import { findSnippetProblem } from './find-snippet-problem.ts'

/** Returns the error that a tag with literal props would show in place of its scene, exercise or file. */
export async function findTagProblem(tag: Tag, deckLanguage: string): Promise<string | undefined> {
  if (tag.name === 'PracticeTask') return findExerciseProblem(tag, deckLanguage)

  const [request] = findSceneRequests(tag.source, deckLanguage)
  if (!request) return findSnippetProblem(tag)

  const { name, input = '', language } = request
  const names = [...listSceneNames(), 'cluster-story']
  if (!isBlockName(name) && !names.includes(name)) return describeUnknownName('scene', name, names)

  // A scene's own example is valid, and simulating each would delay a presentation.
  if (input === '' || isSinglePartInput(name, JSON.parse(input))) return undefined

  try {
    // The same request as Slidev's plugin makes, so that both share the cache.
    const { data } = (await loadScene({ name, language: language.slice(0, 2), input })).value
    return 'problem' in data ? data.problem : undefined
  } catch (error) {
    return error instanceof Error ? error.message : String(error)
  }
}

function findExerciseProblem({ attributes, source }: Tag, language: string): string | undefined {
  const id = attributes.find(({ name }) => name === 'id')?.value
  const hasOwnText = attributes.some(({ name }) => ['title', 'story', 'goal', 'task'].includes(name))
  if (id === undefined || hasOwnText || source.includes('v-bind=')) return undefined

  const ids = readBuiltInExercises(resolveLanguage(language)).map(exercise => exercise.id)
  return ids.includes(id) ? undefined : describeUnknownName('exercise', id, ids)
}

function describeUnknownName(kind: 'scene' | 'exercise', name: string, names: string[]): string {
  const closest = closestMatch(name, names, { maxDistance: 4 })
  const fix = closest ? `Did you mean "${closest}"?` : `Use one of: ${names.join(', ')}`
  return `unknown ${kind} "${name}". ${fix}`
}
