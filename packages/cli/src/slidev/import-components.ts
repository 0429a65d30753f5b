import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { join } from 'node:path'
import { normalizePath } from 'vite'
import { findIllustrationFile } from '../illustration-files.ts'
import { getComponentName, listComponentFiles, toPascalCase } from './component-names.ts'
import { needsEscaping } from './escape-paths.ts'

/** What Vue compiles an unknown tag to. */
const RE_RESOLVE_COMPONENT = /\b_?resolveComponent\d*\("([^"]+)"\)/g

function findMissedComponent(name: string, files: string[]): string | undefined {
  const file = files.find(path => getComponentName(path) === name)
  if (!file) return findIllustrationFile(name)
  return needsEscaping(file) ? file : undefined
}

/**
 * Imports the components that unplugin-vue-components would miss or misquote: the illustrations, and those whose path
 * needs escaping, because it removes the backslashes from its globs. This runs after Vue's plugin, and before that one.
 */
export function createImportComponentsPlugin({ clientRoot, roots }: ResolvedSlidevOptions): Plugin {
  const folders = [join(clientRoot, 'builtin'), ...roots.map(root => join(root, 'components'))]
  return {
    name: 'podium:import-components',
    transform: {
      filter: { id: /\.(?:vue|md)(?:$|\?vue|\?v=)/, code: 'resolveComponent' },
      handler(code) {
        const files = folders.flatMap(listComponentFiles).map(normalizePath)
        const imports: string[] = []

        const resolved = code.replace(RE_RESOLVE_COMPONENT, (call, tag: string) => {
          const file = findMissedComponent(toPascalCase(tag), files)
          if (!file) return call

          const binding = `__podium_component_${imports.length}`
          // The same order as unplugin-vue-components, because it decides which styles win.
          imports.unshift(`import ${binding} from ${JSON.stringify(normalizePath(file))};`)
          return binding
        })

        return imports.length > 0 ? { code: imports.join('') + resolved, map: null } : undefined
      },
    },
  }
}
