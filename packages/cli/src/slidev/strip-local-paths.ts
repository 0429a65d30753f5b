import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'

/** The modules in which Slidev finds the setup files, global layers and styles of each root. */
export const RE_GLOB_MODULE = /\/\.slidev\/virtual\/import-glob\.\w+\.ts(?:\?|$)/
/** The folders in a key of the object that `import.meta.glob` compiles to. Slidev uses only its values. */
const RE_KEY_FOLDERS = /(?<=[{,]\s*")[^"\n]*\/(?=[^"/\n]+"\s*:)/g

/** Slidev has resolved the addons by now, but would copy their paths into the site's scripts. */
function removeAddonPaths({ config, slides: [first] }: ResolvedSlidevOptions['data']): void {
  config.addons = []
  if (!first) return
  delete first.frontmatter.addons
  delete first.frontmatterRaw
}

/** Keeps the paths of the author's machine, which often include a user name, out of a built site. */
export function createStripLocalPathsPlugin({ data }: ResolvedSlidevOptions): Plugin {
  return {
    name: 'podium:strip-local-paths',
    apply: 'build',
    enforce: 'post',
    buildStart: () => removeAddonPaths(data),
    transform: {
      filter: { id: RE_GLOB_MODULE },
      handler(code) {
        let count = 0
        return { code: code.replace(RE_KEY_FOLDERS, () => `${count++}/`), map: null }
      },
    },
  }
}
