import type { Chapter } from '#scenes/chapter'
import type { SceneData } from '#scenes/register'
import type { SceneRequest } from './load-scene.ts'
import { readMessages } from '#client/catalogs'
import { resolveLanguage } from '#client/messages'
import { createTranslator } from '#client/translate'
import { drawStory } from '#components/draw'

/** Draws a sequence of scenes for a slide. */
export async function drawSceneData(story: readonly Chapter[], { name, language }: SceneRequest): Promise<SceneData> {
  const supportedLanguage = resolveLanguage(language)
  const translate = createTranslator(supportedLanguage, readMessages(supportedLanguage))
  return drawStory(story, name, translate)
}
