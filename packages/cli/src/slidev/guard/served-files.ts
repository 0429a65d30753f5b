/**
 * Vite serves every file in the folders of `server.fs.allow`, and elsewhere only the files that a served module imports.
 * Slidev allows the deck's workspace and every addon. In a clone, those hold the author's own files.
 */
import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { statSync } from 'node:fs'
import { dirname, relative } from 'node:path'
import process from 'node:process'
import { isFileLoadingAllowed, normalizePath } from 'vite'
import { isWithin, projectRoot, resolveProjectPath } from '#base/paths'
import { slidevRequire } from '../slidev-packages.ts'

/** Podium's and Vite's code. A page loads some of it by URL, without an import that Vite could see. */
const CODE_FOLDERS = [
  ...['components', 'packages', 'setup'].map(resolveProjectPath),
  dirname(slidevRequire.resolve('vite/package.json')),
]

const RE_QUERY = /[?#].*/s

const isSamePath = (a: string, b: string) => relative(a, b) === ''

function narrowFolders(allowed: string[], { userRoot, userWorkspaceRoot, roots }: ResolvedSlidevOptions): string[] {
  const omit = (folders: string[]) => allowed.filter(folder => !folders.some(other => isSamePath(folder, other)))

  // In your own Slidev project, Slidev's rules apply to your files.
  const isOwnProject = !isSamePath(userRoot, projectRoot) && !process.env.PODIUM_WORKING_DIRECTORY
  if (isOwnProject) return [...omit([projectRoot]), ...CODE_FOLDERS]

  // Podium generates every deck but the talk's in a folder that has nothing else.
  const deckFolder = isWithin(userRoot, projectRoot) ? [] : [userRoot]
  return [...omit([userWorkspaceRoot, ...roots]), ...CODE_FOLDERS, ...deckFolder]
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    // The ID of a virtual module.
    return false
  }
}

/** Makes the server answer 403 for every file but the deck, what it imports, and Podium's code. */
export function createServedFilesPlugin(options: ResolvedSlidevOptions): Plugin {
  return {
    name: 'podium:served-files',
    apply: 'serve',
    enforce: 'pre',
    // Not earlier: Slidev copies the list when the config is resolved, as the folders that a slide may import from.
    configureServer({ config }) {
      const { fs } = config.server
      fs.allow = narrowFolders(fs.allow, options).map(normalizePath)
    },
    // Vite doesn't check a file that a plugin loads. `fs.strict: 'extended'` would, but it also refuses the virtual
    // modules that the warm-up, or a page that outlives a restart, requests before their importer.
    load: {
      order: 'pre',
      handler(id) {
        const { config } = this.environment
        const file = id.replace(RE_QUERY, '')
        if (config.consumer !== 'client' || isFileLoadingAllowed(config, file) || !isFile(file)) return

        throw Object.assign(new Error(`Denied ID ${id}`), { code: 'ERR_DENIED_ID', id })
      },
    },
  }
}
