import type { SlideConfig } from '#compiler/config'
import { migrateSceneInput } from '#scenes/play'
import { loadScene } from '../scene-files/presenter-cues.ts'
import { DEPRECATED_COMPONENTS, getDeprecationNotice } from '../vite/deprecated-components.ts'

/**
 * Upgrades a slide config written for an earlier release, with a notice if the result differs. Throws if the scene
 * rejects its input.
 */
export async function upgradeSlideConfig(slide: SlideConfig): Promise<{ slide: SlideConfig; notice?: string }> {
  const { component = '', scene, input: originalInput, ...others } = slide
  const removalNotice = getDeprecationNotice(component)
  if (removalNotice)
    return { slide: { ...slide, props: {}, ...DEPRECATED_COMPONENTS[component] }, notice: removalNotice }
  if (scene === undefined || originalInput === undefined) return { slide }
  const { input, notice } = migrateSceneInput(await loadScene(scene), originalInput)
  return notice === undefined
    ? { slide }
    : {
        slide: { ...others, scene, ...(input !== undefined && { input: input as NonNullable<SlideConfig['input']> }) },
        notice,
      }
}
