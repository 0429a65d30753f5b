import type { Messages } from '#client/translate'
import type { Chapter } from '#scenes/chapter'
import type { SimulationRequest } from '#scenes/player'
import type { SceneData } from '#scenes/register'
import { BROWSER_SCRIPTS } from '#browser-scripts'
import { createTranslator } from '#client/translate'
import { playInput } from '#scenes/play'
import { getScenesToPlay, omitSinglePart } from '#scenes/slide'
import { drawStory } from './draw-story.ts'

/** A PDF with clicks mounts a slide once per page, and a slider returns to earlier values. */
const cache = new Map<string, Promise<SceneData>>()
const CACHE_SIZE = 50

async function playScript(name: string, input: unknown): Promise<Chapter> {
  const { default: scene } = await BROWSER_SCRIPTS[name]!()
  return playInput(scene, omitSinglePart(name, input))
}

async function playAndDraw({ name, input, language }: SimulationRequest, messages: Messages): Promise<SceneData> {
  const story = await Promise.all(getScenesToPlay(name, input).map(chapter => playScript(chapter, input)))
  const isLab = story[0]?.frames[0]?.chart?.type === 'scheduling-lab'
  if (!isLab) return drawStory(story, name, createTranslator(language, messages))

  const { addLabMessages } = await import('./scheduler/lab/add-lab-messages.ts')
  return drawStory(story, name, addLabMessages(language, messages))
}

/**
 * Plays and draws a reactive scene. This module contains the simulator, so import it lazily.
 * @param request a scene for which `isReactiveScene` holds
 * @param messages the `scene` and `scenes` messages in the request's language
 */
export function simulateInBrowser(request: SimulationRequest, messages: Messages): Promise<SceneData> {
  const key = JSON.stringify(request)
  const data = cache.get(key) ?? playAndDraw(request, messages)
  cache.set(key, data)
  if (cache.size > CACHE_SIZE) cache.delete(cache.keys().next().value!)
  return data
}
