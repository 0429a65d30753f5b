import type { Plugin } from 'vite'
import { basename, dirname, relative, resolve } from 'node:path'
import { normalizePath } from 'vite'
import { projectRoot } from '#base/paths'
import { findComponentFile } from '#cli/project'
import { resolveReleasedModule } from '../scenes/upgrade/rewrite-imports.ts'

/** Earlier releases had every component directly in components/. */
const RE_COMPONENT = /(?:^\.|\/components)\/[A-Z]\w+\.vue$/
const RE_RELATIVE = /^\.\.?\//

function findMovedFile(id: string, importer: string): string | undefined {
  const path = normalizePath(relative(projectRoot, resolve(dirname(importer), id)))
  const module = RE_RELATIVE.test(id) ? resolveReleasedModule(path) : undefined
  return module ?? (RE_COMPONENT.test(id) ? findComponentFile(basename(id, '.vue')) : undefined)
}

/** Resolves what a user's slide, component or illustration imports from where an earlier release had it. */
export function createMovedComponentsPlugin(): Plugin {
  return {
    name: 'podium:moved-components',
    // After Vite's own resolver, so it sees only the imports that have no file.
    resolveId: {
      filter: { id: [RE_COMPONENT, RE_RELATIVE] },
      handler(id, importer = '') {
        const file = findMovedFile(id, importer)
        return file && normalizePath(file)
      },
    },
  }
}
