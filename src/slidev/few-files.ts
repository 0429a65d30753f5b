/** A page of a talk asks its server for each module by itself: these plugins make them fewer and smaller. */
import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { join, relative } from 'node:path'
import { normalizePath } from 'vite'

/**
 * Packages of Slidev's client that come in many files: 130 together. Of those that Slidev leaves as they are, they
 * import Vue alone: from the cache of an installed Podium, no other would be found.
 */
const SCATTERED = [
  '@slidev/rough-notation',
  '@unhead/vue',
  '@unhead/vue/client',
  '@vueuse/motion > framesync',
  '@vueuse/motion > popmotion',
  '@vueuse/motion > style-value-types',
  'drauu',
  'floating-vue',
  'vue-router',
]

/** What Slidev prepares for its code editor, whether or not a deck has one: half of the work of a start. */
const OF_EDITOR = /(?:^|> )(?:typescript|@typescript\/ata)$/

/** Lets Vite prepare Slidev's scattered packages as one file each, and none that the deck can't use. */
export function fewFiles({ data, userRoot, clientRoot }: ResolvedSlidevOptions): Plugin {
  // In `a > b`, Vite looks for `a` from node_modules on. A deck in another folder has no Slidev there: it gets the way.
  const client = normalizePath(relative(join(userRoot, 'node_modules'), clientRoot))
  const isUsed = (name: string) => data.config.monaco !== false || !OF_EDITOR.test(name)
  return {
    name: 'podium:few-files',
    apply: 'serve',
    config: {
      order: 'post',
      handler({ optimizeDeps = {} }) {
        const { include = [], exclude = [] } = optimizeDeps
        optimizeDeps.include = [...include.filter(isUsed), ...SCATTERED.map(name => `${client} > ${name}`)]
        optimizeDeps.exclude = exclude.filter(name => !SCATTERED.includes(name))
      },
    },
  }
}

/** Leaves out source maps of packages. Vite would make them anew for each request, at twice the size of the code. */
export function withoutMaps(): Plugin {
  return {
    name: 'podium:without-maps',
    apply: 'serve',
    transform: {
      order: 'post',
      filter: { id: /\/node_modules\/|^\0|^\/@slidev\// },
      handler: code => ({ code, map: { mappings: '' } }),
    },
  }
}
