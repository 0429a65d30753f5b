import type { DeckConfig } from '#compiler/config'
import { existsSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { resolveProjectPath } from '../../paths.ts'
import { rewriteReleasedImports } from '../scenes/upgrade/rewrite-imports.ts'
import { TALK_FOLDER } from '../talk-paths.ts'

/** Configs from earlier releases refer to `article/…`, which is now in the talk's folder. */
function findArticle(article: string): string {
  const moved = `${TALK_FOLDER}/${article}`
  return !existsSync(resolveProjectPath(article)) && existsSync(resolveProjectPath(moved)) ? moved : article
}

/** Imports the deck.config.ts in Podium's folder. In a clone, a user may have written it for an earlier release. */
export async function importTalkConfig(): Promise<DeckConfig> {
  const url = pathToFileURL(rewriteReleasedImports(resolveProjectPath('deck.config.ts'))).href
  const { default: config }: { default: DeckConfig } = await import(url)
  return { ...config, decks: config.decks.map(deck => ({ ...deck, article: findArticle(deck.article) })) }
}
