import type { SlideScriptGenerator } from '../../slidev/node/slide-script-generator.ts'
import type { SceneTag } from '../scenes/scene-tags.ts'
import type { SceneRequest } from './load-scene.ts'
import { parseDocument } from 'yaml'
import { isBlockName } from '../scene-block/block-name.ts'
import { DEFAULT_CHECKPOINT } from '../scenes/default-checkpoint.ts'
import { listSceneNames } from '../scenes/find-scene-files.ts'
import { getScenesToPlay } from '../scenes/scene-sequences.ts'
import { getTagInput, isSceneTag, SCENE_TAGS } from '../scenes/scene-tags.ts'
import { getSceneModuleId } from './scenes-plugin.ts'

const RE_SCENE_TAG = new RegExp(`<(Scene|${Object.keys(SCENE_TAGS).join('|')})(?=[\\s/>])([^>]*)>`, 'g')

/** Returns an attribute's value with HTML entities decoded. */
function readAttribute(tag: string, name: string): string | undefined {
  const value = new RegExp(`(?:^|\\s):?${name}=(?:"([^"]*)"|'([^']*)')`).exec(tag)
  return (value?.[1] ?? value?.[2])
    ?.replaceAll('&lt;', '<')
    .replaceAll('&#39;', "'")
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&')
}

/** Reads a prop that is JSON, or a JavaScript literal such as `{ cpu: 4 }`. The scene reports any other value. */
function readLiteral(attributes: string, name: string): unknown {
  const text = readAttribute(attributes, name)
  if (text === undefined) return new RegExp(`\\s${name}(?=[\\s/]|$)`).test(attributes) || undefined
  try {
    return JSON.parse(text)
  } catch {
    // YAML's flow style reads such a literal, provided that a space follows each key.
    const literal = parseDocument(text.replace(/\s+/g, ' ').replace(/([{,] ?\w+:)(?=\S)/g, '$1 '))
    return literal.errors.length > 0 ? text : literal.toJS()
  }
}

/** Parses a slide's `<Scene>` tags, and the tags that wrap one. */
export function findSceneRequests(markup: string, deckLanguage = 'en'): SceneRequest[] {
  return [...markup.matchAll(RE_SCENE_TAG)].flatMap(([, tag = '', attributes = '']) => {
    const language = readAttribute(attributes, 'lang') ?? deckLanguage
    const read = (prop: string) => readLiteral(attributes, prop)
    if (isSceneTag(tag)) {
      const { scene, props = [] }: SceneTag = SCENE_TAGS[tag]
      const input = getTagInput(tag, Object.fromEntries(props.map(prop => [prop, read(prop)])))
      return [{ name: scene, input: JSON.stringify(input), language }]
    }
    const name = readAttribute(attributes, 'name')
    return name ? [{ name, input: JSON.stringify(read('input')), language }] : []
  })
}

export function findBlockRequests(slides: readonly { content: string }[]): SceneRequest[] {
  return slides.flatMap(({ content }) => findSceneRequests(content)).filter(({ name }) => isBlockName(name))
}

/** Lists the scenes that interactive mode needs for these slides, including the idle cluster. */
export function findLiveSceneNames(slides: readonly { content: string }[]): string[] {
  const requests = slides.flatMap(({ content }) => findSceneRequests(content))
  const names = new Set(requests.flatMap(({ name }) => getScenesToPlay(name)))
  return listSceneNames().filter(name => names.has(name) || DEFAULT_CHECKPOINT.startsWith(`${name}/`))
}

/**
 * Imports the simulated scene for each `<Scene name="scheduler-decision" />` into the slide's own chunk. A tag inside a
 * code fence adds an unused import.
 */
export const importScenes: SlideScriptGenerator = ({ s, options }) => {
  const deckLanguage = (options.data.config.htmlAttrs as Record<string, string> | undefined)?.lang
  const modules = new Set(findSceneRequests(s.toString(), deckLanguage).map(getSceneModuleId))
  return [...modules].map(id => `import ${JSON.stringify(id)}`)
}
