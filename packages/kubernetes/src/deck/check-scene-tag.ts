import type { TagProblem } from '#cli/extension'
import type { TextLookup } from '#compiler'
import type { FoundSceneTag } from '../vite/find-scene-tags.ts'
import type { SceneRequest } from '../vite/load-scene.ts'
import type { FieldLine } from './field-lines.ts'
import type { ResolvedInput } from './input-files/types.ts'
import type { InputProblem } from './list-scene-warnings.ts'
import { stripSceneInput } from '#components/input'
import { isBlockName } from '#live/load-block'
import { isSinglePartInput } from '#scenes/slide'
import { listSceneNames } from '../scene-files/find-scene-files.ts'
import { getPropValues } from '../vite/find-scene-tags.ts'
import { loadScene } from '../vite/load-scene.ts'
import { DYNAMIC, parseExpression } from '../vite/parse-literal.ts'
import { parseSceneTag } from '../vite/parse-scene-tags.ts'
import { findUnstrippedManifests } from './check-manifest-props.ts'
import { describeUnknownName } from './describe-unknown-name.ts'
import { findFieldLine, getLineAt, listExpressionFields, listYamlFields } from './field-lines.ts'
import { resolveTagFiles } from './input-files/resolve-tag-files.ts'
import { classifyFailure, listSceneWarnings } from './list-scene-warnings.ts'

const RE_RELATIVE_PATH = /^\.{1,2}\//

function listTagFields({ attributes }: FoundSceneTag, markup: string): FieldLine[] {
  return attributes.flatMap(({ name, isBound, text, start }): FieldLine[] => {
    const firstLine = getLineAt(markup, start)
    const path = name === 'input' ? '' : name
    const fields = isBound
      ? listExpressionFields(parseExpression(text), path, { firstLine })
      : listYamlFields(text, path, firstLine)
    return [[path, firstLine], ...fields]
  })
}

async function checkRequest(
  { name, input = '', language }: SceneRequest,
  captions: unknown,
  fileWarnings: readonly string[],
): Promise<InputProblem[]> {
  const names = [...listSceneNames(), 'cluster-story']
  if (!isBlockName(name) && !names.includes(name))
    return [{ code: 'invalid-prop', message: describeUnknownName('scene', name, names) }]

  // A scene's own example is valid, and simulating each would delay a presentation.
  const isExample = input === '' || isSinglePartInput(name, JSON.parse(input))
  if (isExample && captions === undefined) return []

  try {
    // The same request as Slidev's plugin makes, so that both share the cache.
    const published = input && JSON.stringify(stripSceneInput(name, JSON.parse(input)))
    const { value: data } = await loadScene({ name, language: language.slice(0, 2), input: published })
    if ('problem' in data) return [classifyFailure(data.problem)]

    return listSceneWarnings({
      warnings: [...fileWarnings, ...(data.warnings ?? [])],
      stepCount: data.steps.length,
      captions,
    })
  } catch (error) {
    return [classifyFailure(error instanceof Error ? error.message : String(error))]
  }
}

async function listProblems(tag: FoundSceneTag, files: ResolvedInput, language?: string): Promise<InputProblem[]> {
  if (files.problem) return [classifyFailure(files.problem)]

  const boundPath = tag.attributes.find(({ isBound, text }) => isBound && RE_RELATIVE_PATH.test(text))
  if (boundPath)
    return [
      {
        code: 'invalid-prop',
        message: `${boundPath.name}: a path isn't an expression. Remove the colon before ${boundPath.name}`,
      },
    ]

  const { request } = parseSceneTag(tag, language)
  if (!request) return []

  const { captions } = getPropValues(tag)
  const resolved = { ...request, input: JSON.stringify(files.input) }
  return checkRequest(resolved, captions === DYNAMIC ? undefined : captions, files.warnings)
}

/** Simulates a tag's literal props, and returns its error or its warnings, each with the line of its field. */
export async function checkSceneTag(
  tag: FoundSceneTag,
  markup: string,
  language: string | undefined,
  findText: TextLookup,
): Promise<TagProblem[]> {
  const files = await resolveTagFiles(tag, findText)
  const problems = await listProblems(tag, files, language)

  const fields = listTagFields(tag, markup)
  const located = problems.map(({ message, ...problem }) => ({
    ...problem,
    line: findFieldLine(fields, message) ?? getLineAt(markup, tag.start),
    message: `<${tag.component}>: ${files.locate(message)}`,
  }))

  return files.problem ? located : [...located, ...findUnstrippedManifests(tag, markup)]
}
