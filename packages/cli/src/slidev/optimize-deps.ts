/** In dev, the browser requests each module separately. These plugins reduce the number and size of requests. */
import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { readdirSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { normalizePath } from 'vite'

/**
 * Dependencies of Slidev's client that ship as many files or large ones. Their only import that Slidev leaves unbundled
 * is Vue. No other would resolve from the cache of an installed Podium.
 */
const MULTI_FILE_DEPS = [
  '@slidev/rough-notation',
  '@unhead/vue',
  '@unhead/vue/client',
  '@vueuse/core',
  '@vueuse/core > @vueuse/shared',
  '@vueuse/math',
  'floating-vue',
  'vue-router',
]

/** Pre-bundles Slidev's multi-file dependencies. */
export function createOptimizeDepsPlugin({ userRoot, clientRoot }: ResolvedSlidevOptions): Plugin {
  // Vite resolves `a` in `a > b` from node_modules. A deck outside the project has no Slidev there, so use a relative
  // path.
  const client = normalizePath(relative(join(userRoot, 'node_modules'), clientRoot))
  return {
    name: 'podium:optimize-deps',
    apply: 'serve',
    config: {
      order: 'post',
      handler({ optimizeDeps = {} }) {
        const { include = [], exclude = [] } = optimizeDeps
        optimizeDeps.include = [...include, ...MULTI_FILE_DEPS.map(name => `${client} > ${name}`)]
        optimizeDeps.exclude = exclude.filter(name => !MULTI_FILE_DEPS.some(path => path.split(' > ').includes(name)))
      },
    },
  }
}

const LAYOUTS_IMPORT = "import './layouts.ts'"

/** Serves the layouts' style sheets at the end of `all.css`. A build imports each, to leave out the unused ones. */
export function createJoinLayoutStylesPlugin(): Plugin {
  return {
    name: 'podium:join-layout-styles',
    apply: 'serve',
    enforce: 'pre',
    transform: {
      filter: { id: /\/packages\/client\/src\/(?:styles\/all\.css|slidev\/styles\/index\.ts)(?:\?|$)/ },
      handler(code, id) {
        if (!id.includes('/styles/all.css')) return { code: code.replace(LAYOUTS_IMPORT, ''), map: null }

        const names = readdirSync(join(dirname(id), 'layouts')).filter(name => name.endsWith('.css'))
        const imports = names.sort().map(name => `@import './layouts/${name}';`)
        return { code: [code, ...imports].join('\n'), map: null }
      },
    },
  }
}

/** Drops source maps of dependencies. Vite would regenerate them per request, at twice the size of the code. */
export function createStripSourceMapsPlugin(): Plugin {
  return {
    name: 'podium:strip-source-maps',
    apply: 'serve',
    transform: {
      order: 'post',
      filter: { id: /\/node_modules\/|^\0|^\/@slidev\// },
      handler: code => ({ code, map: { mappings: '' } }),
    },
  }
}
