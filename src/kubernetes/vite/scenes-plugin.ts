import type { Plugin } from 'vite'
import type { SceneData } from '../view/played-scene.ts'
import type { SceneRequest } from './load-scene.ts'
import { resolveProjectPath, toViteFsUrl } from '../../paths.ts'
import { loadScene } from './load-scene.ts'

const prefix = 'virtual:podium/scene/'

/** Returns the ID of the virtual module that a slide imports to show a scene. */
export function getSceneModuleId({ name, input = '', language }: SceneRequest): string {
  return `${prefix}${[language.slice(0, 2), name, input].map(encodeURIComponent).join('/')}`
}

function parseSceneModuleId(id: string): SceneRequest | undefined {
  if (!id.startsWith(`\0${prefix}`)) return undefined
  const [language = 'en', name = '', input] = id
    .slice(prefix.length + 1)
    .split('/')
    .map(decodeURIComponent)
  return { name, language, input }
}

/** Generates the module that registers a scene. A browser parses JSON faster than an object literal. */
function generateSceneModule(data: SceneData, { name, input }: SceneRequest): string {
  const registry = toViteFsUrl(resolveProjectPath('src/kubernetes/view/played-scene.ts'))
  return `import { registerScene } from ${JSON.stringify(registry)}
registerScene(${JSON.stringify(name)}, ${input || 'undefined'}, JSON.parse(${JSON.stringify(JSON.stringify(data))}))`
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
        const request = parseSceneModuleId(id)!
        const { value, dependencies } = await loadScene(request)
        dependencies.forEach(file => this.addWatchFile(file))
        if (value.notice) console.warn(`slides: warning: ${value.notice}`)
        return { code: generateSceneModule(value.data, request), map: null }
      },
    },
  }
}
