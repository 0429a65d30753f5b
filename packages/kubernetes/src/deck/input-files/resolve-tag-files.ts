import type { TextLookup } from '#compiler'
import type { FoundSceneTag } from '../../vite/find-scene-tags.ts'
import type { TextEdit } from '../../vite/strip-scene-props.ts'
import type { ResolvedInput } from './types.ts'
import { getTagInput, isSceneTag, SCENE_TAGS } from '#components/tags'
import { listInputPaths } from '#formats/files'
import { markOwnCaptions } from '#scenes/slide'
import { findSceneTags, getPropValues } from '../../vite/find-scene-tags.ts'
import { DYNAMIC } from '../../vite/parse-literal.ts'
import { replaceAttribute } from '../../vite/strip-scene-props.ts'
import { resolveInputFiles } from './resolve-input-files.ts'

/** A prop with a variable is `DYNAMIC`. */
function readTag(tag: FoundSceneTag): { scene: unknown; input: unknown } {
  const { component } = tag
  const values = getPropValues(tag)
  return isSceneTag(component)
    ? { scene: SCENE_TAGS[component].scene, input: getTagInput(component, values) }
    : { scene: values.name, input: markOwnCaptions(values.name, values.input, values.captions) }
}

/** Lists the paths that the tags in Markdown name. */
export function listTagPaths(markup: string): string[] {
  return findSceneTags(markup).flatMap(tag => listInputPaths(readTag(tag).input).map(({ path }) => path))
}

export function resolveTagFiles(tag: FoundSceneTag, findText: TextLookup): Promise<ResolvedInput> {
  const { scene, input } = readTag(tag)
  // Only the browser knows the props that it adds.
  const isOpen = tag.attributes.some(({ name }) => name === 'v-bind') && listInputPaths(input).length === 0
  return resolveInputFiles(scene, isOpen ? { ...(input as object), 'v-bind': DYNAMIC } : input, findText)
}

async function listTagEdits(tag: FoundSceneTag, markup: string, findText: TextLookup): Promise<TextEdit[]> {
  const { component, attributes } = tag
  const { input } = await resolveTagFiles(tag, findText)
  const names = isSceneTag(component) ? SCENE_TAGS[component].props : ['input']
  const values = (isSceneTag(component) ? new Object(input) : { input }) as Record<string, unknown>

  return attributes
    .filter(({ name }) => names.includes(name))
    .flatMap((attribute, index) => {
      // Prebuilt frames take the place of the first prop, and the others become undefined.
      const name = index === 0 && values.prebuilt ? 'prebuilt' : attribute.name
      const isUnchanged = JSON.stringify(values[name]) === JSON.stringify(attribute.value)
      return isUnchanged && !values.prebuilt ? [] : replaceAttribute(markup, tag, attribute, name, values[name])
    })
}

/** Lists the edits that replace the paths in the tags of Markdown with what may be published of their files. */
export async function listFileEdits(markup: string, findText: TextLookup): Promise<TextEdit[]> {
  return (await Promise.all(findSceneTags(markup).map(tag => listTagEdits(tag, markup, findText)))).flat()
}
