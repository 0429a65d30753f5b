import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import type { ArticleSource } from '../deck/project-config.ts'
import { existsSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'
import process from 'node:process'
import { isDeepStrictEqual } from 'node:util'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { findCommittedDeck } from '../deck/committed-deck.ts'
import { hashSections } from '../deck/merge/hash-sections.ts'
import { readMergeBase } from '../deck/merge/merge-base.ts'
import { logWarning } from '../log/log.ts'
import { findDeckEntry } from './restore-deck.ts'

/** Returns a warning if a committed deck was generated from another version of its article. */
function describeStaleDeck(source: ArticleSource): string | undefined {
  const deck = findCommittedDeck(source)
  const base = deck && readMergeBase(deck.text)
  // The decks of 0.13.0 and earlier don't list their sections.
  if (!deck || !base?.sections?.length || !existsSync(source.path)) return undefined
  if (isDeepStrictEqual(base.sections, hashSections(readFileSync(source.path, 'utf8')))) return undefined

  const fix = deck.isEdited
    ? 'To update them and keep your edits, run "npm start" or "npm run export"'
    : 'To update them, run "npm run deck"'
  return `${deck.file}: these slides are stale, because ${source.article} has changed. ${fix}`
}

/** Slidev's own commands don't compile the article, so this warns when they start, and when it is saved. */
export async function createStaleDeckPlugin({ entry, userRoot }: ResolvedSlidevOptions): Promise<Plugin | undefined> {
  const isPodiumCommand = process.env.PODIUM_WORKING_DIRECTORY !== undefined
  if (isPodiumCommand || relative(projectRoot, userRoot) !== '') return undefined

  const config = await findDeckEntry(entry)
  if (!config || relative(resolveProjectPath(config.output), entry) !== '') return undefined

  const source = { article: config.article, path: resolveProjectPath(config.article), config }
  let reported: string | undefined

  function report(): void {
    const warning = describeStaleDeck(source)
    if (warning && warning !== reported) logWarning(warning)
    reported = warning
  }

  report()
  return {
    name: 'podium:stale-deck',
    watchChange(path) {
      if (relative(source.path, path) === '' || relative(entry, path) === '') report()
    },
  }
}
