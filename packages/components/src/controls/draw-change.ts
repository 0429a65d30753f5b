/** This module contains the simulator, so import it lazily. */
import type { StepDrawing } from '#scenes/shapes'
import type { ControlState, SceneControls } from '#scenes/slide'
import { drawScene } from '../draw-scene.ts'
import { simulateChange } from './simulate-change.ts'

export interface DrawnChange {
  drawings: StepDrawing[]
  resultStep: number
}

/** Plays a scene with a viewer's changes, and draws it for a slide. */
export async function drawChange(controls: SceneControls, state: ControlState, language: string): Promise<DrawnChange> {
  const { frames, resultStep, translate } = await simulateChange(controls, state, language)
  return { drawings: drawScene(frames, translate), resultStep }
}
