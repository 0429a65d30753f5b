import type { Translate } from '#client/translate'
import type { ChartRenderers } from '#scenes/draw'
import type { SceneFrame } from '#scenes/frames'
import type { StepDrawing } from '#scenes/shapes'
import type { PackedAnimation } from './scene-animation.ts'
import { drawPortraitScene } from '#components/draw'
import { dedupeParts } from '#scenes/draw'
import { SCENE_SIZE } from '#scenes/size'

export const WIDE_SIZE: PackedAnimation['size'] = [SCENE_SIZE.width, 366]

export function packAnimation(drawings: readonly StepDrawing[], size = WIDE_SIZE): PackedAnimation {
  const { all, ofSteps } = dedupeParts(drawings)
  return { size, all, steps: drawings.map(({ lines }, index) => ({ parts: ofSteps[index]!, lines })) }
}

export function packPortraitAnimation(
  frameLists: readonly (readonly SceneFrame[])[],
  translate: Translate,
  renderers?: ChartRenderers,
): PackedAnimation {
  const all = frameLists.map(frames => drawPortraitScene(frames, translate, renderers))
  const getMaxSize = (side: 0 | 1) => Math.max(...all.map(({ size }) => size[side]))
  return packAnimation(
    all.flatMap(({ drawings }) => drawings),
    [getMaxSize(0), getMaxSize(1)],
  )
}
