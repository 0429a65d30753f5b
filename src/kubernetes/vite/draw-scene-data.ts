import type { Chapter } from '../scenes/play-chapter.ts'
import type { SceneData } from '../view/played-scene.ts'
import type { SceneRequest } from './load-scene.ts'
import { languages } from '../../locales/messages.ts'
import { readMessages } from '../../locales/read.ts'
import { createTranslator } from '../../locales/translate.ts'
import { getCheckpointNames } from '../scenes/scene-sequences.ts'
import { dedupeParts } from '../view/dedupe-parts.ts'
import { drawScene } from '../view/draw/scene.ts'
import { getPlayerLabels } from '../view/player-labels.ts'

export interface DrawnScene {
  data: SceneData
  /** A warning for the author. */
  notice?: string
}

/** Draws a sequence of scenes for a slide. */
export function drawSceneData(story: readonly Chapter[], { name, language }: SceneRequest): DrawnScene {
  const supportedLanguage = languages.find(item => item === language) ?? 'en'
  const translate = createTranslator(supportedLanguage, readMessages(supportedLanguage))
  const problem = story.find(({ problem }) => problem !== undefined)?.problem
  if (problem !== undefined) return { data: { title: translate({ key: 'scene.problem', params: { name } }), problem } }
  const drawings = story.flatMap(({ frames }) => drawScene(frames, translate))
  const { all, ofSteps } = dedupeParts(drawings)
  return {
    data: {
      parts: all,
      steps: drawings.map((drawing, index) => ({ ...drawing, index, parts: ofSteps[index]! })),
      labels: getPlayerLabels(translate),
      running: story.every(({ isOwn }) => isOwn) ? story.flatMap(getCheckpointNames) : [],
    },
    notice: story.find(({ notice }) => notice)?.notice,
  }
}
