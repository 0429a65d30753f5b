import type { TagProblem } from '#cli/extension'
import type { Tag } from '#cli/tags'
import type { TextLookup } from '#compiler'
import { resolveLanguage } from '#client/messages'
import { readBuiltInExercises } from '../vite/exercises.ts'
import { findSceneTags } from '../vite/find-scene-tags.ts'
import { applyEdits, stripSceneProps } from '../vite/strip-scene-props.ts'
import { rejectStrayQuotes } from './check-manifest-props.ts'
import { checkSceneTag } from './check-scene-tag.ts'
import { describeUnknownName } from './describe-unknown-name.ts'
import { getLineAt } from './field-lines.ts'
import { findSnippetProblem } from './find-snippet-problem.ts'
import { listFileEdits } from './input-files/resolve-tag-files.ts'

export { listTagProps } from '#components/tags'

export async function embedFiles(markdown: string, findText: TextLookup): Promise<string> {
  return applyEdits(markdown, await listFileEdits(markdown, findText))
}

export function stripProps(markdown: string, file: string): string {
  rejectStrayQuotes(markdown, file)
  return stripSceneProps(markdown)
}

export async function findTagProblems(
  tag: Tag,
  markdown: string,
  language: string,
  findText: TextLookup,
): Promise<TagProblem[]> {
  const error = tag.name === 'PracticeTask' ? findExerciseProblem(tag, language) : findSnippetProblem(tag)
  if (error) return [{ code: 'invalid-prop', line: tag.line, message: `<${tag.name}>: ${error}` }]

  const written = findSceneTags(markdown).filter(({ start }) => getLineAt(markdown, start) === tag.line)
  return (await Promise.all(written.map(sceneTag => checkSceneTag(sceneTag, markdown, language, findText)))).flat()
}

function findExerciseProblem({ attributes, source }: Tag, language: string): string | undefined {
  const id = attributes.find(({ name }) => name === 'id')?.value
  const hasOwnText = attributes.some(({ name }) => ['title', 'story', 'goal', 'task'].includes(name))
  if (id === undefined || hasOwnText || source.includes('v-bind=')) return undefined

  const ids = readBuiltInExercises(resolveLanguage(language)).map(exercise => exercise.id)
  return ids.includes(id) ? undefined : describeUnknownName('exercise', id, ids)
}
