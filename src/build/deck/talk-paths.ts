import type { DeckEntry } from '#compiler/config'
import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import process from 'node:process'
import { UserError } from '../../errors.ts'
import { projectRoot, resolveProjectPath } from '../../paths.ts'
import { listTalkFolders, TALK_FOLDER } from '../../talk-loader.ts'
import { config } from './config.ts'

/** The talk's decks are written in place when the command runs in a checkout, and to `fallback` otherwise. */
export function getTalkOutputFolder(fallback: string): string {
  return process.cwd() === projectRoot && !process.env.PODIUM_CACHE ? projectRoot : fallback
}

/** Configs from earlier releases refer to `article/…`, which is now in the talk's folder. */
export function resolveArticlePath({ article }: DeckEntry): string {
  return existsSync(resolveProjectPath(article))
    ? resolveProjectPath(article)
    : resolveProjectPath(`${TALK_FOLDER}/${article}`)
}

/** The decks' inputs, other than the articles. */
export const SOURCES: string[] = [
  'deck.config.ts',
  'snippets',
  ...listTalkFolders('diagrams'),
  ...listTalkFolders('locales'),
  ...listTalkFolders('scenes'),
  'src/kubernetes/compat',
  'src/kubernetes/scenes',
  'src/locales',
  'packages/cluster/src',
  'packages/compiler/src',
  'src/images',
].map(resolveProjectPath)

export const talkArticles: string[] = config.decks.map(resolveArticlePath)

/** Files and folders whose change makes the decks stale. */
export const watchedFiles: string[] = [...new Set(talkArticles.map(article => dirname(article))), ...SOURCES]

export function getDeckOutputPath(
  { output }: DeckEntry,
  { short, outDir = projectRoot }: { short?: boolean; outDir?: string },
): string {
  return resolve(outDir, short ? output.replace(/\.md$/, '.short.md') : output)
}

/**
 * Path of the configured deck for a language. It may not be compiled yet.
 * @throws UserError if no deck has that language
 */
export function findDeckPath(language: string, short: boolean, outDir: string): string {
  const plan = config.decks.find(deck => deck.language === language)
  if (!plan)
    throw new UserError(
      `no deck has the language "${language}". Available languages: ${config.decks.map(deck => deck.language).join(', ')}`,
    )
  return getDeckOutputPath(plan, { short, outDir })
}
