/** The addon's lazy chunk. Its build replaces `readMessages` with the scenes' messages. */
import type { PublishedBlock } from '#live/load-block'
import type { SimulationRequest } from '#scenes/player'
import type { SceneData } from '#scenes/register'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { drawStory } from '#components/draw'
import { simulateInBrowser } from '#components/simulate'

/** A PDF with clicks mounts a slide once per page. */
const blocks = new Map<string, Promise<SceneData>>()

async function drawBlock({ name, input, language }: SimulationRequest): Promise<SceneData> {
  const { createFrames, playSceneBlock } = await import('#live/play-block')
  const block = input as PublishedBlock
  const { frames } = 'prebuilt' in block ? block.prebuilt : createFrames(await playSceneBlock(block), block, language)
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
