import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'

export const slidevRequire = createRequire(createRequire(import.meta.url).resolve('@slidev/cli/package.json'))

const CLIENT_FOLDER = dirname(slidevRequire.resolve('@slidev/client/package.json'))

export const BUILT_IN_COMPONENTS_FOLDER = join(CLIENT_FOLDER, 'builtin')
export const UNO_CONFIG_FILE = join(CLIENT_FOLDER, 'uno.config.ts')

/** Imports a package in the version that Slidev uses. */
export function importSlidevDependency(name: string): Promise<any> {
  return import(pathToFileURL(slidevRequire.resolve(name)).href)
}
