import type { DeckConfig } from '#compiler/config'
import { hashFiles } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { load } from '../../../../bin/load.js'

/** Imports the deck.config.ts in Podium's folder. */
export async function importTalkConfig(): Promise<DeckConfig> {
  const file = resolveProjectPath('deck.config.ts')
  return (await load<{ default: DeckConfig }>(file, hashFiles([file]))).default
}
