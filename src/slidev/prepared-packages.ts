import type { ResolvedSlidevOptions } from '@slidev/types'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { cache } from '../files.ts'
import { hashOf } from '../kept.ts'

const folders = join(cache, 'prepared')
/** The file that names the folder of the deck for which they were prepared. */
const OWNER = 'deck.txt'

/** An article's deck has a new folder each time that it is presented. */
function clearOrphans(): void {
  for (const folder of readdirSync(folders).map(name => join(folders, name))) {
    const owner = existsSync(join(folder, OWNER)) && readFileSync(join(folder, OWNER), 'utf8')
    if (owner && !existsSync(owner))
      rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * The folder where Vite keeps what it prepares of packages for a deck; those of decks that are gone are taken away.
 * Each deck has one for presenting and one for printing: Vite empties a folder that it finds prepared for another,
 * and the pages of a talk that still reads it would load for ever.
 */
export function claimPrepared({ userRoot, mode }: Pick<ResolvedSlidevOptions, 'userRoot' | 'mode'>): string {
  // A build prepares no packages, only fonts, which are named by what they hold.
  if (mode === 'build')
    return join(folders, mode)
  const folder = join(folders, `${mode}-${hashOf(userRoot)}`)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, OWNER), userRoot)
  try {
    clearOrphans()
  }
  catch {
    // Another talk is at it.
  }
  return folder
}
