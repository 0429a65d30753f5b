/** A disk cache whose entries are valid as long as their input files are unchanged. */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs'
import { join, relative } from 'node:path'
import { rethrowUnlessSystemError } from './errors.ts'
import { cacheFolder } from './paths.ts'
import { writeAndRename } from './write-and-rename.ts'

/**
 * Has a field for each option, so `key satisfies CacheKey<Options>` is a type error until a new option is in the key,
 * or is listed in `Ignored` because it can't change the result.
 */
export type CacheKey<Options, Ignored extends keyof Options = never> = Record<Exclude<keyof Options, Ignored>, unknown>

/** First 16 hex digits of the SHA-256. */
export function hashContent(text: string | Uint8Array): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}

/** Memoized because every scene hashes the same 400 or so files. */
const fileHashes = new Map<string, { stamp: string; hash: string }>()

/** A larger file, such as a video, is compared by its size and change time. */
const MAX_HASHED_BYTES = 64e6

function hashFile(file: string): string {
  // No file has such a name, and `statSync` rejects it.
  if (file.includes('\0')) return ''

  try {
    const stats = statSync(file, { bigint: true, throwIfNoEntry: false })
    if (!stats?.isFile()) return ''
    const stamp = `${stats.ctimeNs} ${stats.size}`
    if (stats.size > MAX_HASHED_BYTES) return stamp

    if (fileHashes.get(file)?.stamp !== stamp) fileHashes.set(file, { stamp, hash: hashContent(readFileSync(file)) })
    return fileHashes.get(file)!.hash
  } catch (error) {
    return rethrowUnlessSystemError(error) ?? ''
  }
}

/**
 * Hashes the paths and contents of files. A missing or unreadable file counts as an empty string.
 * @param files absolute paths
 * @param root makes the paths relative, so that a copy of this folder has the same hash
 */
export function hashFiles(files: string[], root?: string): string {
  const entries = files.map(file => {
    const hash = hashFile(file)
    return hash && `${root ? relative(root, file) : file} ${hash}`
  })
  return hashContent(entries.join())
}

/** Like {@link hashFiles} with a root, but reads every file in full, because each build makes new copies of them. */
export function hashRelativeFiles(folder: string, files: string[]): string {
  return hashContent(files.map(file => `${relative(folder, file)} ${hashContent(readFileSync(file))}`).join())
}

function listFolder(folder: string): string[] {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true })
  return entries
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name))
    .sort()
}

/** Expands folders to the files in them, in a stable order. Skips missing paths. */
export function listFilesRecursively(paths: string[]): string[] {
  return paths.filter(existsSync).flatMap(path => (statSync(path).isDirectory() ? listFolder(path) : [path]))
}

/**
 * Reads a cache entry. Returns undefined if it is missing, damaged or its inputs changed.
 * @param key file name in the cache folder
 * @param state the current input hash, or a function that computes it if the entry lists its own inputs
 */
export function readCache<T>(key: string, state: string | ((entry: T) => string)): T | undefined {
  try {
    const entry = JSON.parse(readFileSync(join(cacheFolder, key), 'utf8')) as { state: string; value: T }
    return entry.state === (typeof state === 'string' ? state : state(entry.value)) ? entry.value : undefined
  } catch {
    return undefined
  }
}

/** Writes a cache entry as JSON, readable only by the user. Does nothing if the cache isn't writable. */
export function writeCache(key: string, state: string, value: unknown): void {
  try {
    writeAndRename(join(cacheFolder, key), JSON.stringify({ state, value }), { mode: 0o600 })
  } catch (error) {
    rethrowUnlessSystemError(error)
  }
}

/** Marks a cache entry as used, so that {@link pruneCache} keeps it. */
export function touchCache(key: string): void {
  try {
    utimesSync(join(cacheFolder, key), new Date(), new Date())
  } catch (error) {
    rethrowUnlessSystemError(error)
  }
}

const MAX_UNUSED_MS = 7 * 24 * 3_600_000
const MAX_FOLDER_BYTES = 64e6

/** Removes a cache folder's files that weren't used for a week, and the least recently used ones above a size limit. */
export function pruneCache(name: string, maxBytes = MAX_FOLDER_BYTES): void {
  try {
    const files = readdirSync(join(cacheFolder, name)).flatMap(entry => {
      const path = join(cacheFolder, name, entry)
      // Another command may be pruning too.
      const stats = statSync(path, { throwIfNoEntry: false })
      return stats ? [{ path, size: stats.size, usedAt: stats.mtimeMs }] : []
    })
    let bytes = 0
    for (const { path, size, usedAt } of files.sort((a, b) => b.usedAt - a.usedAt)) {
      bytes += size
      if (bytes > maxBytes || Date.now() - usedAt > MAX_UNUSED_MS) rmSync(path, { force: true })
    }
  } catch (error) {
    rethrowUnlessSystemError(error)
  }
}
