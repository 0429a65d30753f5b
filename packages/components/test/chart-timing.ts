import type { SceneFrame } from '#scenes/frames'
import type { RenderedPart, StepDrawing } from '#scenes/shapes'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { drawScene } from '../src/draw-scene.ts'

const english = createTranslator('en', readMessages('en'))

export function drawInEnglish(frames: readonly SceneFrame[]): StepDrawing[] {
  return drawScene(frames, english)
}

/** When a part starts to appear, in ms from the click. */
export function getStartTime({ parts }: StepDrawing, id: string): number {
  return parts.find(part => part.id === id)!.motion?.tweens?.[0]?.[3] ?? 0
}

/** When a message or part comes to rest, in ms from the click. */
export function getArrivalTime({ motion }: RenderedPart): number {
  return Math.max(...motion!.tweens!.map(tween => tween[4]))
}
