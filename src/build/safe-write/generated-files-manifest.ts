import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rethrowUnlessSystemError } from '../../errors.ts'
import { statEntry } from './real-path.ts'

/** Lists the files that Podium wrote into a folder, as relative paths with forward slashes. */
export const MANIFEST_FILE = '.podium-manifest.json'

export function formatManifest(files: Iterable<string>): string {
  return `${JSON.stringify({ generator: 'podium', files: [...new Set(files)].sort() }, null, 2)}\n`
}

/** Returns undefined if the folder has no valid manifest. Check each entry with {@link isPlainFileIn}. */
export function readManifest(folder: string): string[] | undefined {
  try {
    const { generator, files } = JSON.parse(readFileSync(join(folder, MANIFEST_FILE), 'utf8')) ?? {}
    return generator === 'podium' && Array.isArray(files) ? files.filter(file => typeof file === 'string') : undefined
  } catch (error) {
    if (!(error instanceof SyntaxError)) rethrowUnlessSystemError(error)
    return undefined
  }
}

/** `a/b/c` gives `a` and `a/b`. */
export function listParents(name: string): string[] {
  const segments = name.split('/')
  return segments.slice(1).map((_, index) => segments.slice(0, index + 1).join('/'))
}

/** Whether a listed path is a regular file inside the folder, outside `.git`, and reached without a symlink. */
export function isPlainFileIn(folder: string, name: string): boolean {
  return (
    name.split('/').every(segment => !/^(?:\.{0,2}|\.git)$|\\/i.test(segment)) &&
    listParents(name).every(parent => statEntry(join(folder, parent))?.isDirectory()) &&
    statEntry(join(folder, name))?.isFile() === true
  )
}
