import type { ResolvedSlidevOptions } from '@slidev/types'
import type { SlideScriptGenerator } from '#cli/extension'
import type { SceneRequest } from './load-scene.ts'
import { resolveProjectPath, toViteFsUrl } from '#base/paths'
import { isBlockName } from '#live/load-block'
import { DEFAULT_CHECKPOINT, getScenesToPlay } from '#scenes/slide'
import { listSceneNames } from '../scene-files/find-scene-files.ts'
import { RE_CODE_BLOCK, SCENE_TAG_PATTERN } from './find-scene-tags.ts'
import { parseSceneTags } from './parse-scene-tags.ts'
import { getSceneModuleId } from './scenes-plugin.ts'

const SIMULATOR_URL = toViteFsUrl(resolveProjectPath('packages/components/src/register-simulator.ts'))
export const SIMULATOR_IMPORT = `import ${JSON.stringify(SIMULATOR_URL)}`

/** Matches code that imports or resolves one of the components that show a scene. */
export const RE_SCENE_COMPONENT = new RegExp(
  `/(?:${SCENE_TAG_PATTERN})\\.vue["'?]|resolveComponent\\(["'](?:${SCENE_TAG_PATTERN})["']`,
)

/** This illustration opens the clusters of `node-silent`. */
const RE_POWER_CUT = /<(?:PowerCut|power-cut)\b/

/** Lists the scenes of a slide that the build can simulate. */
export function findSceneRequests(markup: string, deckLanguage?: string): SceneRequest[] {
  return parseSceneTags(markup, deckLanguage).flatMap(({ request }) => request ?? [])
}

/** Whether a slide has a scene whose input is known only at run time. */
export function needsSimulator(markup: string): boolean {
  const rendered = markup.replace(RE_CODE_BLOCK, '')
  return RE_SCENE_COMPONENT.test(rendered) || parseSceneTags(rendered).some(({ isReactive }) => isReactive)
}

export function findBlockRequests(slides: readonly { content: string }[]): SceneRequest[] {
  return slides.flatMap(({ content }) => findSceneRequests(content)).filter(({ name }) => isBlockName(name))
}

/** Lists the scenes that interactive mode needs for these slides, including the idle cluster. */
export function findLiveSceneNames(slides: readonly { content: string }[]): string[] {
  const requests = slides.flatMap(({ content }) => findSceneRequests(content))
  const names = new Set(requests.flatMap(({ name }) => getScenesToPlay(name)))
  if (slides.some(({ content }) => RE_POWER_CUT.test(content))) names.add('node-silent')

  return listSceneNames().filter(name => names.has(name) || DEFAULT_CHECKPOINT.startsWith(`${name}/`))
}

export function getDeckLanguage({ data }: ResolvedSlidevOptions): string | undefined {
  return (data.config.htmlAttrs as Record<string, string> | undefined)?.lang
}

/** Imports the simulated scene for each `<Scene name="scheduler-decision" />` into the slide's own chunk. */
export const importScenes: SlideScriptGenerator = ({ s, options }) => {
  const modules = new Set(findSceneRequests(s.toString(), getDeckLanguage(options)).map(getSceneModuleId))
  const imports = [...modules].map(id => `import ${JSON.stringify(id)}`)
  return needsSimulator(s.toString()) ? [...imports, SIMULATOR_IMPORT] : imports
}
