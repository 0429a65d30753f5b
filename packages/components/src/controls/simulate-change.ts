/** This module contains the simulator, so import it lazily. */
import type { Translate } from '#client/translate'
import type { ControlState, SceneControls } from '#scenes/slide'
import type { ChangedScene } from './play-change.ts'
import sceneMessages from 'virtual:scene-messages'
import { createTranslator } from '#client/translate'
import { playChange } from './play-change.ts'

/** Plays a scene with a viewer's changes, and loads its messages. `language` must have a catalogue. */
export async function simulateChange(
  controls: SceneControls,
  state: ControlState,
  language: string,
): Promise<ChangedScene & { translate: Translate }> {
  const [scene, { default: messages }] = await Promise.all([playChange(controls, state), sceneMessages[language]!()])
  return { ...scene, translate: createTranslator(language, messages) }
}
