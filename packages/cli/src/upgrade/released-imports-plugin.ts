import type { Plugin } from 'vite'
import { basename } from 'node:path'
import { normalizePath } from 'vite'
import { findComponentFile } from '../component-files.ts'
import { resolveReleasedImport } from './resolve-released-import.ts'

/** Earlier releases had every component directly in components/, or had a `.vue` file for every illustration. */
const RE_COMPONENT = /(?:^\.|\/components(?:\/illustrations)?)\/[A-Z]\w+\.vue$/
const RE_RELATIVE = /^\.\.?\//

function findMovedFile(id: string, importer: string): string | undefined {
  const module = RE_RELATIVE.test(id) ? resolveReleasedImport(id, importer) : undefined
  return module ?? (RE_COMPONENT.test(id) ? findComponentFile(basename(id, '.vue')) : undefined)
}

/** Resolves what a user's slide, layout or component imports from where an earlier release had it. */
export function createReleasedImportsPlugin(): Plugin {
  return {
    name: 'podium:released-imports',
    // After Vite's own resolver, so it sees only the imports that have no file.
    resolveId: {
      filter: { id: [RE_COMPONENT, RE_RELATIVE] },
      handler(id, importer) {
        // Generated modules have no folder.
        if (!importer || importer.startsWith('\0')) return undefined

        const file = findMovedFile(id, importer)
        return file && normalizePath(file)
      },
    },
  }
}
