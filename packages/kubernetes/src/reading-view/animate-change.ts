/** The entry point of the reading view's simulator, which `write-simulator.ts` bundles. */
import type { ControlState, SceneControls } from '#scenes/slide'
import type { SceneFile } from './mount-animation.ts'
import { drawScene } from '#components/draw'
import { simulateChange } from '#components/simulate-change'
import { packAnimation, packPortraitAnimation } from './pack-animation.ts'

interface AnimatedChange {
  file: SceneFile
  steps: { caption: string; isStill: boolean }[]
}

/** Plays a scene with a reader's changes, and draws it in the format of a scene's file. */
export async function animateChange(
  controls: SceneControls,
  state: ControlState,
  { language, isPortrait }: { language: string; isPortrait: boolean },
): Promise<AnimatedChange> {
  const { frames, resultStep, translate } = await simulateChange(controls, state, language)
  const drawings = drawScene(frames, translate)
  const animation = isPortrait ? packPortraitAnimation([frames], translate) : packAnimation(drawings)

  return {
    file: { ...animation, altTexts: drawings.map(({ altText, caption }) => altText || caption) },
    steps: drawings.map(({ caption }, index) => ({ caption, isStill: index === resultStep })),
  }
}
