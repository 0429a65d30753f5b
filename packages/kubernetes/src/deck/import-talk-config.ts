import type { DeckConfig } from '#compiler/config'
import { existsSync } from 'node:fs'
import { hashFiles } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { load } from '../../../../bin/load.js'
import { rewriteReleasedImports } from '../scene-files/rewrite-imports.ts'
import { TALK_FOLDER } from '../talk-paths.ts'

/** Configs from earlier releases refer to `article/…`, which is now in the talk's folder. */
function findArticle(article: string): string {
  const moved = `${TALK_FOLDER}/${article}`
  return !existsSync(resolveProjectPath(article)) && existsSync(resolveProjectPath(moved)) ? moved : article
}

/** Imports the deck.config.ts in Podium's folder. In a clone, a user may have written it for an earlier release. */
export async function importTalkConfig(): Promise<DeckConfig> {
  const file = rewriteReleasedImports(resolveProjectPath('deck.config.ts'))
  const { default: config } = await load<{ default: DeckConfig }>(file, hashFiles([file]))
  return { ...config, decks: config.decks.map(deck => ({ ...deck, article: findArticle(deck.article) })) }
}
