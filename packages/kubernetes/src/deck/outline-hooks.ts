import type { SceneScript, TextLookup } from '#compiler'
import type { SlideConfig } from '#compiler/config'
import { SCENE_BLOCK, SceneBlockError } from '#compiler'
import { withCaptionsProp } from '#components/tags'
import { embedFiles } from '#live/resolve-block'
import { isPodiumScene } from '../scene-files/find-scene-files.ts'

export { getPromptSection } from './outline-prompt.ts'

export function isBuiltInScene({ scene = '', task }: SlideConfig): boolean {
  return task === undefined && (scene === SCENE_BLOCK || isPodiumScene(scene))
}

export async function requestSceneFiles(config: SlideConfig, findText: TextLookup): Promise<void> {
  if (config.scene !== SCENE_BLOCK) {
    // It loads the simulator, which a prompt doesn't need.
    const { resolveSlideFiles } = await import('./input-files/resolve-input-files.ts')
    await resolveSlideFiles(withCaptionsProp(config), findText)
    return
  }

  try {
    embedFiles(config.input as unknown as SceneScript, findText)
  } catch (error) {
    // Compiling the outline reports it.
    if (!(error instanceof SceneBlockError)) throw error
  }
}
