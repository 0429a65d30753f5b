import { existsSync } from 'node:fs'
import { dirname, posix, relative, resolve } from 'node:path'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { findComponentFile } from '../component-files.ts'
import { RELEASED_IMPORTS } from './released-imports.ts'

/** Up to 0.13.0, every illustration had a `.vue` file. */
const RE_ILLUSTRATION_COMPONENT = /^components\/(?:illustrations\/)?(\w+)\.vue$/

/** A folder's files can move to a subfolder, whose paths would otherwise be mapped again without end. */
function isInMovedFolder(path: string, key: string): boolean {
  const subfolders = [RELEASED_IMPORTS[key]!].flat().filter(target => target.startsWith(key))
  return key.endsWith('/') && path.startsWith(key) && !subfolders.some(folder => path.startsWith(folder))
}

/** Finds the current file for a path of any release, which is relative to the project root. */
function resolveReleasedPath(path: string, visited: readonly string[] = []): string | undefined {
  const isMapped = Object.hasOwn(RELEASED_IMPORTS, path)
  if (!isMapped && existsSync(resolveProjectPath(path))) return resolveProjectPath(path)

  return Object.entries(RELEASED_IMPORTS)
    .filter(([key]) => (isMapped ? key === path : isInMovedFolder(path, key)))
    .flatMap(([key, targets]) => [targets].flat().map(target => target + path.slice(key.length)))
    .filter(target => !visited.includes(target))
    .map(target => resolveReleasedPath(target, [...visited, path]))
    .find(file => file !== undefined)
}

/** A merge moves a user's file along with its folder, and leaves its relative imports as they were. */
function listFormerPaths(path: string, moves = Object.entries(RELEASED_IMPORTS)): string[] {
  if (!path.startsWith('packages/')) return []

  return moves.flatMap(([key, targets], index) =>
    [targets]
      .flat()
      .filter(target => key.endsWith('/') && path.startsWith(target))
      .map(target => key + path.slice(target.length))
      // An earlier merge may have moved it too.
      .flatMap(former => [former, ...listFormerPaths(former, moves.slice(0, index))]),
  )
}

/**
 * Finds the current file for a relative import that was written for any release.
 * @param specifier as it is written
 * @param importer an absolute path
 * @returns an absolute path, or undefined if there is no such module
 */
export function resolveReleasedImport(specifier: string, importer: string): string | undefined {
  const toProjectPath = (file: string) => relative(projectRoot, file).replaceAll('\\', '/')
  const written = toProjectPath(resolve(dirname(importer), specifier))
  const former = listFormerPaths(toProjectPath(importer)).map(path => posix.join(posix.dirname(path), specifier))

  for (const path of [written, ...former]) {
    const file = resolveReleasedPath(path)
    if (file) return file
  }

  const name = RE_ILLUSTRATION_COMPONENT.exec(written)?.[1]
  return name && findComponentFile(name)
}
