import type { SchedulingLabChart } from '#scenes/frames'
import type { RenderedPart, StepDrawing } from '#scenes/shapes'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { prepareAndPlay } from '#scenes/play'
import { listTextBounds } from '../../../../scenes/test/measure-marks.ts'
import { drawScene } from '../../../src/draw-scene.ts'
import { loadRenderers } from '../../../src/load-renderers.ts'
import scene from '../../../src/scheduler/scheduler-decision.ts'

export async function playLab(input: unknown, language = 'en') {
  const frames = await prepareAndPlay(scene, input)
  const translate = createTranslator(language, readMessages(language))
  const renderers = await loadRenderers(frames)
  const drawings = drawScene(frames, translate, renderers)

  return {
    frames,
    translate,
    renderers,
    drawings,
    charts: frames.map(({ chart }) => chart as SchedulingLabChart),
    captions: drawings.map(({ caption }) => caption.replace(/\s/g, ' ')),
  }
}

/** The parts of the pods with this name: one that has left comes before its successor. */
export function listPodParts({ parts }: StepDrawing, { pods }: SchedulingLabChart, name: string): RenderedPart[] {
  return pods.flatMap(pod => parts.filter(({ id }) => pod.name === name && id === `pod/${pod.id}`))
}

/** The text of the parts whose IDs start with a prefix. */
export function readParts({ parts }: StepDrawing, prefix: string): string {
  const selected = parts.filter(({ id }) => id.startsWith(prefix))
  return selected.flatMap(({ marks }) => listTextBounds(marks).map(({ text }) => text.replace(/\s/g, ' '))).join(' ')
}
