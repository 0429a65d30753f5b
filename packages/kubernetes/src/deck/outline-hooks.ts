import type { SceneScript, TextLookup } from '#compiler'
import type { SlideConfig } from '#compiler/config'
import { SCENE_BLOCK, SceneBlockError } from '#compiler'
import { embedFiles } from '../scene-block/embed-files.ts'
import { isPodiumScene } from '../scenes/find-scene-files.ts'
import { withCaptionsProp } from '../scenes/scene-tags.ts'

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
