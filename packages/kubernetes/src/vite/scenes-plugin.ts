import type { Plugin } from 'vite'
import type { SceneData } from '#scenes/register'
import type { SceneRequest } from './load-scene.ts'
import { hashContent } from '#base/cache'
import { resolveProjectPath, toViteFsUrl } from '#base/paths'
import { isBlockName } from '#live/load-block'
import { getLiveSceneModuleId } from './live-scenes-plugin.ts'
import { loadControlsOptions } from './load-controls-options.ts'
import { loadScene } from './load-scene.ts'

const prefix = 'virtual:podium/scene/'
const RE_NOT_URL_SAFE = /[^\w-]/g
const CONTROLS_URL = toViteFsUrl(resolveProjectPath('packages/components/src/controls/lazy-controls.ts'))

/** By module ID. An input may be too long for a URL, so the ID has only its hash. */
const requests = new Map<string, SceneRequest>()

/** Returns the ID of the virtual module that a slide imports to show a scene, and makes that module available. */
export function getSceneModuleId({ name, input = '', language }: SceneRequest): string {
  const request = { name, input, language: language.slice(0, 2) }
  // A chunk that slides share is named after the last segment.
  const id = `${prefix}${hashContent(JSON.stringify(request))}/${name.replace(RE_NOT_URL_SAFE, '-')}`
  requests.set(id, request)
  return id
}

/** Generates the module that registers a scene. A browser parses JSON faster than an object literal. */
async function generateSceneModule(data: SceneData, { name, input, language }: SceneRequest): Promise<string> {
  const registry = toViteFsUrl(resolveProjectPath('packages/scenes/src/player/played-scene.ts'))
  const loadClusters = isBlockName(name) ? `() => import(${JSON.stringify(getLiveSceneModuleId(name))})` : 'undefined'
  const id = `{ name: ${JSON.stringify(name)}, input: ${input || 'undefined'}, language: ${JSON.stringify(language)} }`
  const options = 'problem' in data ? undefined : await loadControlsOptions(name, input ? JSON.parse(input) : undefined)
  const controls = options && `{ component: SlideControls, options: ${JSON.stringify(options)} }`

  return `import { registerScene } from ${JSON.stringify(registry)}
${options ? `import { SlideControls } from ${JSON.stringify(CONTROLS_URL)}` : ''}
registerScene(${id}, JSON.parse(${JSON.stringify(JSON.stringify(data))}), ${loadClusters}, ${controls})`
}

/**
 * Simulates scenes at build time, so slides load drawings rather than the simulator. In dev, a scene reruns when its
 * script, the simulator, the captions or the renderer changes.
 */
export function createScenesPlugin(): Plugin {
  return {
    name: 'podium:scenes',
    resolveId: { filter: { id: /^virtual:podium\/scene\// }, handler: id => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:podium\/scene\// },
      async handler(id) {
        const request = requests.get(id.slice(1))
        // A page from before the server's restart is about to reload.
        if (!request || (isBlockName(request.name) && !request.input)) return ''
        const { value, dependencies } = await loadScene(request)
        dependencies.forEach(file => this.addWatchFile(file))
        return { code: await generateSceneModule(value, request), map: null }
      },
    },
  }
}
