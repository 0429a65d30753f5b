import type { DeckConfig } from '#compiler/config'
import { pathToFileURL } from 'node:url'
import { UserError } from '../../errors.ts'
import { rewriteReleasedImports } from '../../kubernetes/scenes/upgrade/rewrite-imports.ts'
import { resolveProjectPath } from '../../paths.ts'

async function importConfig(): Promise<{ default: DeckConfig }> {
  const url = pathToFileURL(rewriteReleasedImports(resolveProjectPath('deck.config.ts'))).href
  return import(url).catch((error: Error) => {
    throw new UserError(`deck.config.ts: ${String(error.message).split('\n')[0]}`, { cause: error })
  })
}

const configModule = await importConfig()

/** The default export of deck.config.ts. */
export const config: DeckConfig = configModule.default
