import type { Language } from '#client/translate'
import type { Scene } from '#scenes/input'
import { readMessages, readPresenter } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { SceneInputError } from '#scenes/input'
import { getScenesToPlay } from '#scenes/slide'
import { load } from '../../../../bin/load.js'
import { SCENE_FOLDERS } from '../talk-paths.ts'
import { simulateChapter } from '../vite/simulate-scene.ts'
import { findProjectScene, resolveSceneFile } from './find-scene-files.ts'

/**
 * Returns the caption of each frame; a slide has one click fewer. Runs in Node only.
 * @param name the scene's file name without `.ts`
 * @param input the slide's input; defaults to the scene's example
 * @throws SceneInputError if the input is invalid
 * @throws Error if there is no such scene
 */
export async function getSceneCaptions(name: string, input: unknown, language: Language): Promise<string[]> {
  return (await summarizeScene(name, input, language)).captions
}

/** What a deck needs to know about a scene's steps. */
export interface SceneSummary {
  captions: string[]
  /** The message key of each caption. */
  captionKeys: string[]
  /** The presenter's cue for each frame, or an empty string. The last one includes what the scene simplifies. */
  cues: string[]
  /** Only what the scene simplifies, because a script replaces the cues. */
  cuesWithScript: string[]
  /** From the script, as `path: message`. */
  warnings: string[]
  /** The node that a scheduling chart picks first. */
  chosenNode?: string
}

/** Takes the same parameters as `getSceneCaptions`. */
export async function summarizeScene(name: string, input: unknown, language: Language): Promise<SceneSummary> {
  const lines = readPresenter(language)
  // A cue gets its caption's parameters, which can be messages too.
  const translate = createTranslator(language, { ...readMessages(language), ...lines })
  const translateScene = createTranslator(language, readMessages(language))
  const summary: SceneSummary = { captions: [], captionKeys: [], cues: [], cuesWithScript: [], warnings: [] }
  for (const scene of await loadSceneSequence(name, input)) {
    const { frames, problem } = (await simulateChapter(scene.name, input)).value.chapter
    if (problem !== undefined) throw new SceneInputError(problem)

    for (const { caption, simplified, chart, warnings = [] } of frames) {
      const step = caption.key.split('.').at(-1)!
      const key = `${scene.name}.${step}`
      const wording = lines[scene.name]?.[step]
      const cue = wording === undefined ? '' : translate({ key, params: caption.params ?? {} })
      const remark = simplified ? translateScene(simplified) : ''

      summary.captions.push(translateScene(caption))
      summary.captionKeys.push(caption.key)
      summary.cues.push([cue, remark].filter(Boolean).join('\n\n'))
      summary.cuesWithScript.push(`\n\n${remark}`.trimEnd())
      summary.warnings.push(...warnings)
      if (chart?.type === 'scheduling') summary.chosenNode ??= chart.chosen
    }
  }
  return summary
}

/** Like a deck config, it loads with a global installation, and again after each edit. */
async function importProjectScene(file: string): Promise<{ default?: Scene }> {
  const { createJiti } = await import('jiti')
  const virtualModules = { 'podium-slides/scene': await import('#scene') }
  return createJiti(file, { fsCache: false, moduleCache: false, virtualModules }).import(file)
}

/** Imports a scene by name. */
export async function loadScene(name: string): Promise<Scene> {
  const file = resolveSceneFile(name)
  const isOwn = findProjectScene(name) !== undefined
  const module = file ? await (isOwn ? importProjectScene(file) : load<{ default?: Scene }>(file)) : {}
  if (module.default?.name !== name) {
    const path = `${isOwn ? 'scenes' : SCENE_FOLDERS[0]}/${name}.ts`
    throw new Error(`unknown scene "${name}". Make it the default export of ${path}, with name: '${name}'`)
  }
  return module.default
}

/** Imports the scenes that a slide plays, in order. */
export function loadSceneSequence(name: string, input?: unknown): Promise<Scene[]> {
  return Promise.all(getScenesToPlay(name, input).map(loadScene))
}
