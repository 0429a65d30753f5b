import type { SlideScriptGenerator } from '../../slidev/node/slide-script-generator.ts'
import type { SceneRequest } from './load-scene.ts'
import { isBlockName } from '../scene-block/block-name.ts'
import { DEFAULT_CHECKPOINT } from '../scenes/default-checkpoint.ts'
import { listSceneNames } from '../scenes/find-scene-files.ts'
import { getScenesToPlay } from '../scenes/scene-sequences.ts'
import { getSceneModuleId } from './scenes-plugin.ts'

const RE_SCENE_TAG = /<Scene\s([^>]*?)\/?>/g

/** Returns an attribute's value with HTML entities decoded. */
function readAttribute(tag: string, name: string): string | undefined {
  const value = new RegExp(`(?:^|\\s):?${name}=(?:"([^"]*)"|'([^']*)')`).exec(tag)
  return (value?.[1] ?? value?.[2])
    ?.replaceAll('&lt;', '<')
    .replaceAll('&#39;', "'")
    .replaceAll('&quot;', '"')
    .replaceAll('&amp;', '&')
}

/** Parses the `<Scene>` tags of a slide. */
export function findSceneRequests(markup: string, deckLanguage = 'en'): SceneRequest[] {
  return [...markup.matchAll(RE_SCENE_TAG)].flatMap(({ 1: tag = '' }) => {
    const name = readAttribute(tag, 'name')
    return name
      ? [{ name, input: readAttribute(tag, 'input'), language: readAttribute(tag, 'lang') ?? deckLanguage }]
      : []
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
