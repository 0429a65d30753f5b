/** The addon's lazy chunk. Its build replaces `readMessages` with the scenes' messages. */
import type { SceneData } from '../played-scene.ts'
import type { SimulationRequest } from '../useSimulatedScene.ts'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { drawStory } from '../draw-story.ts'
import { simulateInBrowser } from '../simulate-in-browser.ts'

/** A PDF with clicks mounts a slide once per page. */
const blocks = new Map<string, Promise<SceneData>>()

async function drawBlock({ name, input, language }: SimulationRequest): Promise<SceneData> {
  const [{ playSceneBlock }, { createFrames }] = await Promise.all([
    import('../../scene-block/play-scene-block.ts'),
    import('../../scene-block/create-frames.ts'),
  ])
  const script = input as Parameters<typeof playSceneBlock>[0]
  const { frames } = createFrames(await playSceneBlock(script), script, language)
  return drawStory([{ name, frames, isOwn: false }], name, createTranslator(language, readMessages(language)))
}

export function simulateBlock(request: SimulationRequest): Promise<SceneData> {
  const key = JSON.stringify(request)
  if (!blocks.has(key)) blocks.set(key, drawBlock(request))
  return blocks.get(key)!
}

export function simulateInput(request: SimulationRequest): Promise<SceneData> {
  return simulateInBrowser(request, readMessages(request.language))
}
