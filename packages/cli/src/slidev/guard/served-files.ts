/**
 * Vite serves every file in the folders of `server.fs.allow`, and elsewhere only the files that a served module imports.
 * Slidev allows the deck's workspace and every addon. In a clone, those hold the author's own files.
 */
import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { statSync } from 'node:fs'
import { relative } from 'node:path'
import process from 'node:process'
import { isFileLoadingAllowed } from 'vite'
import { isWithin, projectRoot, resolveProjectPath } from '#base/paths'

/** Podium's code. A page loads some of it by URL, without an import that Vite could see. */
const CODE_FOLDERS = ['components', 'packages', 'setup'].map(resolveProjectPath)

const RE_QUERY = /[?#].*/s

function narrowFolders(allowed: string[], { userRoot, userWorkspaceRoot, roots }: ResolvedSlidevOptions): string[] {
  const isClone = relative(userRoot, projectRoot) === ''
  // In your own Slidev project, Slidev's rules apply to your files.
  if (!isClone && !process.env.PODIUM_WORKING_DIRECTORY)
    return [...allowed.filter(folder => relative(folder, projectRoot) !== ''), ...CODE_FOLDERS]

  const others = allowed.filter(folder => ![userWorkspaceRoot, ...roots].includes(folder))
  // Podium generates every other deck in a folder that has nothing else.
  const deckFolder = isWithin(userRoot, projectRoot) ? [] : [userRoot]
  return [...others, ...CODE_FOLDERS, ...deckFolder]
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
    config: {
      // Vite concatenates the lists that plugins return, so this edits the merged one.
      order: 'post',
      handler({ server: { fs } = {} }) {
        if (fs?.allow) fs.allow = narrowFolders(fs.allow, options)
      },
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
