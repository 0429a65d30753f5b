import type { Plugin } from 'vite'
import { normalizePath } from 'vite'
import { resolveProjectPath } from '#base/paths'
import { SCENE_TAGS } from '#components/tags'
import { RE_SCENE_COMPONENT, SIMULATOR_IMPORT } from './scene-imports.ts'

/** Podium's own components get their props from a slide, which imports what they need. */
const OWN_PATHS = ['packages', ...['Scene', ...Object.keys(SCENE_TAGS)].map(tag => `components/${tag}.vue`)].map(path =>
  normalizePath(resolveProjectPath(path)),
)

/** Adds the simulator to the user's components and layouts that show a scene. */
export function createSceneWrappersPlugin(): Plugin {
  return {
    name: 'podium:scene-wrappers',
    // By then, Vue has compiled each tag to a reference to its component.
    enforce: 'post',
    transform: {
      filter: { id: /\.(?:vue|[jt]sx?)(?:\?|$)/, code: RE_SCENE_COMPONENT },
      handler(code, id) {
        if (id.includes('__slidev_') || OWN_PATHS.some(path => id.startsWith(path))) return undefined
        // Imports are hoisted, and appending one keeps the source map valid.
        return { code: `${code}\n${SIMULATOR_IMPORT}`, map: null }
      },
    },
  }
}
