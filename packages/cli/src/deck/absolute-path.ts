/** Editors write the absolute path of a pasted image. */
import { existsSync, realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, isAbsolute, join } from 'node:path'

/** Converts a `file:` URL or a path of any system, written with slashes, to a path. Returns undefined for a relative one. */
export function parseAbsolutePath(url: string): string | undefined {
  const path = url.replace(/^file:(?:\/\/(?:localhost)?(?=\/|[a-z]:))?/i, '').replace(/^\/(?=[a-z]:\/)/i, '')

  if (path.startsWith('~/')) return join(homedir(), path.slice(2))
  return /^(?:[a-z]:)?\//i.test(path) ? path : undefined
}

/** Returns a file's real path on this computer. It never opens a network path, which would contact its server. */
export function findOnDisk(path: string): string | undefined {
  if (path.startsWith('//') || !isAbsolute(path)) return undefined

  const spelling = [path, path.normalize('NFD')].find(candidate => existsSync(candidate))
  return spelling && realpathSync(spelling)
}

/** Lists where a path of another computer may lead, if it passes through a folder with the name of one of `roots`. */
export function listMovedPaths(path: string, roots: readonly string[]): string[] {
  const names = path.normalize().split('/')

  return roots.toReversed().flatMap(root => {
    const rootName = basename(root).normalize()
    return names.flatMap((name, index) => (name === rootName ? join(root, ...names.slice(index + 1)) : []))
  })
}
