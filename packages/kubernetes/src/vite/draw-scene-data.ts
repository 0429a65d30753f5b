import type { Chapter } from '#scenes/chapter'
import type { SceneData } from '#scenes/register'
import type { SceneRequest } from './load-scene.ts'
import { readMessages } from '#client/catalogs'
import { languages } from '#client/messages'
import { createTranslator } from '#client/translate'
import { drawStory } from '#components/draw'

export interface DrawnScene {
  data: SceneData
  /** A warning for the author. */
  notice?: string
}

/** Draws a sequence of scenes for a slide. */
export async function drawSceneData(story: readonly Chapter[], { name, language }: SceneRequest): Promise<DrawnScene> {
  const supportedLanguage = languages.find(item => item === language) ?? 'en'
  const translate = createTranslator(supportedLanguage, readMessages(supportedLanguage))
  return { data: await drawStory(story, name, translate), notice: story.find(({ notice }) => notice)?.notice }
}
