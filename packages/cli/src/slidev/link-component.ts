import type { Plugin } from 'vite'
import { fileURLToPath } from 'node:url'

/**
 * Makes Slidev's `<Link>` get `useNav` the way Podium's components do. See `packages/client/src/slide/client.ts` for why.
 */
export function createLinkComponentPlugin(): Plugin {
  return {
    name: 'podium:link-component',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\/composables\/useNav$/ },
      handler(_, importer) {
        if (!importer || !/\/builtin\/Link\.vue(?:\?|$)/.test(importer)) return undefined
        // Under node_modules, Vite adds a version to the URL. Without it, the browser would load a second instance.
        return this.resolve(fileURLToPath(new URL('../../../client/src/slide/client.ts', import.meta.url)), importer)
      },
    },
  }
}
