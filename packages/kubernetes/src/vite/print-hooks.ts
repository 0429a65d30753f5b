import type { Plugin, PluginOption } from 'vite'
import type { PrintDeck } from '#client/slidev'
import { createExercisesPlugin } from './exercises.ts'
import { createIllustrationTagsPlugin } from './illustration-tags-plugin.ts'
import { loadScene } from './load-scene.ts'
import { findSceneRequests } from './scene-imports.ts'
import { createYamlDataPlugin } from './yaml-data-plugin.ts'

export { canDrawTag } from './can-draw-tag.ts'

/** Modules that load only when a viewer interacts. They include the simulator, which would triple the build time. */
const RE_INTERACTIVE =
  /\/packages\/live\/src\/ui\/|\/ExerciseOnSlide\.vue$|\/explain-node-choices\.ts$|^virtual:podium\/running/

const skipInteractiveModePlugin: Plugin = {
  name: 'podium:skip-interactive-mode',
  enforce: 'pre',
  async resolveDynamicImport(id, importer) {
    const resolved = id.startsWith('.') ? await this.resolve(id, importer) : { id }
    return resolved && RE_INTERACTIVE.test(resolved.id) ? { id: 'data:text/javascript,', external: true } : undefined
  },
}

export function createVitePlugins(): PluginOption[] {
  return [skipInteractiveModePlugin, createIllustrationTagsPlugin(), createExercisesPlugin(), createYamlDataPlugin()]
}

export async function loadScenes(markup: string, language?: string): Promise<PrintDeck['scenes']> {
  const scenes: PrintDeck['scenes'] = []
  for (const { name, input = '', language: tag } of findSceneRequests(markup, language)) {
    // The same request as Slidev's plugin makes, so that both share the cache.
    const { value: data } = await loadScene({ name, language: tag.slice(0, 2), input })
    scenes.push({ name, input: input ? JSON.parse(input) : undefined, data })
  }
  return scenes
}
