import type { Plugin } from 'vite'
import { basename } from 'node:path'
import { normalizePath } from 'vite'
import { findComponentFile } from '../../../cli/src/component-files.ts'

/** Earlier releases had every component directly in components/, and a user's slide may import it from there. */
export function createMovedComponentsPlugin(): Plugin {
  return {
    name: 'podium:moved-components',
    // After Vite's own resolver, so it sees only the imports that have no file.
    resolveId: {
      filter: { id: /(?:^\.|\/components)\/[A-Z]\w+\.vue$/ },
      handler(id) {
        const file = findComponentFile(basename(id, '.vue'))
        return file && normalizePath(file)
      },
    },
  }
}
