import type { Translate } from '#client/translate'
import type { Chapter } from '#scenes/chapter'
import type { SceneData } from '#scenes/register'
import { dedupeParts, getPlayerLabels } from '#scenes/draw'
import { getCheckpointNames } from '#scenes/slide'
import { drawScene } from './draw-scene.ts'
import { loadRenderers } from './load-renderers.ts'

/** Draws the sequence of scenes that a slide refers to by one name. Runs in Node and in the browser. */
export async function drawStory(story: readonly Chapter[], name: string, translate: Translate): Promise<SceneData> {
  const problem = story.find(({ problem }) => problem !== undefined)?.problem
  if (problem !== undefined) return { title: translate({ key: 'scene.problem', params: { name } }), problem }

  const renderers = await loadRenderers(story.flatMap(({ frames }) => frames))
  const drawings = story.flatMap(({ frames }) => drawScene(frames, translate, renderers))
  const { all, ofSteps } = dedupeParts(drawings)
  return {
    parts: all,
    steps: drawings.map((drawing, index) => ({ ...drawing, index, parts: ofSteps[index]! })),
    labels: getPlayerLabels(translate),
    running: story.every(({ isOwn }) => isOwn) ? story.flatMap(getCheckpointNames) : [],
    warnings: story.flatMap(({ frames }) => frames[0]?.warnings ?? []),
  }
}
