import type { ResolvedSlidevOptions } from '@slidev/types'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hashContent } from '#base/cache'
import { rethrowUnlessSystemError } from '#base/errors'
import { cacheFolder, REUSABLE_FOLDER_PREFIX } from '#base/paths'

const CACHE_ROOT = join(cacheFolder, 'prepared')
/** Holds the path of the deck folder that a cache belongs to. */
const OWNER_FILE = 'deck.txt'

/** Caches would pile up, because most decks are in temporary folders. */
function removeOrphanedCaches(): void {
  for (const folder of readdirSync(CACHE_ROOT).map(name => join(CACHE_ROOT, name))) {
    const owner = existsSync(join(folder, OWNER_FILE)) && readFileSync(join(folder, OWNER_FILE), 'utf8')
    if (owner && !existsSync(owner)) rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Returns a deck's Vite `cacheDir` and removes those of deleted decks. Each deck and mode has its own: Vite clears a
 * cache that was built for another config, which would hang a running talk that still reads it.
 */
export function claimViteCacheDir({ userRoot, mode }: Pick<ResolvedSlidevOptions, 'userRoot' | 'mode'>): string {
  // A build pre-bundles no dependencies, so all decks can share a folder.
  if (mode === 'build') return join(CACHE_ROOT, mode)
  const folder = join(CACHE_ROOT, `${mode}-${hashContent(userRoot)}`)
  mkdirSync(folder, { recursive: true })
  // A reusable folder comes back in the next run, so its cache lasts as long as its parent.
  writeFileSync(join(folder, OWNER_FILE), userRoot.split(REUSABLE_FOLDER_PREFIX)[0]!)
  try {
    removeOrphanedCaches()
  } catch (error) {
    // Another process may be cleaning up at the same time.
    rethrowUnlessSystemError(error)
  }
  return folder
}
