import type { Plugin } from 'vite'
import { dirname } from 'node:path'
import { normalizePath } from 'vite'
import { resolveProjectPath } from '#base/paths'

const PACKAGES_FOLDER = normalizePath(resolveProjectPath('packages'))

/**
 * Marks the packages' entry points as free of side effects, so that a slide's chunk gets only the modules whose exports
 * it uses. `sideEffects` can't say so, because the tarball has no package.json for most packages.
 */
export function createEntryPointsPlugin(): Plugin {
  return {
    name: 'podium:entry-points',
    apply: 'build',
    transform: {
      filter: { id: /\/packages\/[^/]+\/[^/]+\.ts$/, code: { exclude: /^import /m } },
      handler: (_, id) => (dirname(dirname(id)) === PACKAGES_FOLDER ? { moduleSideEffects: false } : undefined),
    },
  }
}
