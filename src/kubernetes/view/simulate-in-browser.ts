import type { Messages } from '../../locales/translate.ts'
import type { Chapter } from '../scenes/play-chapter.ts'
import type { SceneData } from './played-scene.ts'
import type { SimulationRequest } from './useSimulatedScene.ts'
import { BROWSER_SCRIPTS } from '#browser-scripts'
import { createTranslator } from '../../locales/translate.ts'
import { playInput } from '../scenes/play-input.ts'
import { getScenesToPlay, isSinglePartInput } from '../scenes/scene-sequences.ts'
import { drawStory } from './draw-story.ts'

/** A PDF with clicks mounts a slide once per page, and a slider returns to earlier values. */
const cache = new Map<string, Promise<Chapter[]>>()
const CACHE_SIZE = 50

async function playScript(name: string, input: unknown): Promise<Chapter> {
  const { default: scene } = await BROWSER_SCRIPTS[name]!()
  return playInput(scene, isSinglePartInput(name, input) ? undefined : input)
}

function playStory(name: string, input: unknown): Promise<Chapter[]> {
  const key = JSON.stringify([name, input])
  const story = cache.get(key) ?? Promise.all(getScenesToPlay(name, input).map(chapter => playScript(chapter, input)))
  cache.set(key, story)
  if (cache.size > CACHE_SIZE) cache.delete(cache.keys().next().value!)
  return story
}

/**
 * Plays and draws a reactive scene. This module contains the simulator, so import it lazily.
 * @param request a scene for which `isReactiveScene` holds
 * @param messages the `scene` and `scenes` messages in the request's language
 */
export async function simulateInBrowser(request: SimulationRequest, messages: Messages): Promise<SceneData> {
  const { name, input, language } = request
  return drawStory(await playStory(name, input), name, createTranslator(language, messages))
}
