import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'

export const slidevRequire = createRequire(createRequire(import.meta.url).resolve('@slidev/cli/package.json'))

/** Imports a package in the version that Slidev uses. */
export function importSlidevDependency(name: string): Promise<any> {
  return import(pathToFileURL(slidevRequire.resolve(name)).href)
}
