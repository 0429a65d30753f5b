import type { Plugin } from 'vite'
import { fileURLToPath } from 'node:url'

/**
 * Slidev's link to another slide takes `useNav` as our own components do: `src/components/slide/client.ts` says why.
 */
export function links(): Plugin {
  return {
    name: 'podium:links',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\/composables\/useNav$/ },
      handler: (_, importer) =>
        importer && /\/builtin\/Link\.vue(?:\?|$)/.test(importer)
          ? fileURLToPath(new URL('../components/slide/client.ts', import.meta.url))
          : undefined,
    },
  }
}
