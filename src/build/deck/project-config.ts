/** The deck.config.ts of the user's own project. config.ts loads that of the built-in talk. */
import type { DeckEntry } from '#compiler/config'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { UserError } from '../../errors.ts'
import { resolveProjectPath } from '../../paths.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'

const CONFIG_FILE = 'deck.config.ts'

const isSameFile = (a: string, b: string) => resolveRealPath(resolve(a)) === resolveRealPath(resolve(b))

/** Returns the config's path if the working directory has one and isn't Podium's own folder. */
export function findProjectConfig(): string | undefined {
  const path = resolve(CONFIG_FILE)
  return existsSync(path) && !isSameFile(path, resolveProjectPath(CONFIG_FILE)) ? path : undefined
}

async function importConfig(path: string): Promise<unknown> {
  const { createJiti } = await import('jiti')
  // Provided directly, so that the import also works with a global installation.
  const virtualModules = { 'podium-slides': { ...(await import('#compiler')), ...(await import('#compiler/config')) } }
  // Without caches, `podium present` sees every edit.
  const jiti = createJiti(path, { fsCache: false, moduleCache: false, virtualModules })
  return jiti.import(path, { default: true }).catch((error: unknown) => {
    const message = error instanceof Error ? error.message : String(error)
    const line = /deck\.config\.ts:(\d+)/.exec(error instanceof Error ? `${message} ${error.stack}` : '')?.[1]
    throw new UserError(`${CONFIG_FILE}${line ? `:${line}` : ''}: ${message.split('\n')[0]!.trim()}`, { cause: error })
  })
}

async function validateConfig(config: unknown): Promise<DeckEntry[]> {
  const { z } = await import('zod')
  const deck = z.strictObject({
    article: z.string().min(1),
    language: z.string().regex(/^[a-z]{2,3}(?:-[a-z\d]+)*$/i, 'use a language code such as en or pt-BR'),
    output: z.string().endsWith('.md'),
    bareHeadings: z.enum(['section', 'kicker']).optional(),
    headmatter: z.record(z.string(), z.json()).optional(),
    slides: z.record(z.string(), z.looseObject({})).optional(),
  })
  const { data, error } = z.object({ decks: z.array(deck).min(1) }).safeParse(config)
  if (error) {
    const { path, message } = error.issues[0]!
    throw new UserError(
      path.length > 1
        ? `${CONFIG_FILE}: ${path.join('.')}: ${message}`
        : `${CONFIG_FILE}: no decks found. Write: export default defineDecks({ decks: [{ article, language, output }] })`,
    )
  }
  for (const key of ['article', 'output'] as const) {
    const duplicate = data.decks.find((a, index) => data.decks.slice(0, index).some(b => isSameFile(a[key], b[key])))
    if (duplicate)
      throw new UserError(`${CONFIG_FILE}: two decks have the ${key} "${duplicate[key]}". Change one of them`)
  }
  return data.decks
}

/**
 * Loads the project's decks, optionally of one language. Their paths are relative to the working directory.
 * @returns undefined if the project has no config
 * @throws UserError if the config is invalid or no deck has the language
 */
export async function loadProjectDecks(language?: string): Promise<DeckEntry[] | undefined> {
  const path = findProjectConfig()
  if (!path) return undefined
  const decks = await validateConfig(await importConfig(path))
  const selected = decks.filter(deck => language === undefined || deck.language === language)
  if (selected.length > 0) return selected
  const available = [...new Set(decks.map(deck => deck.language))].join(', ')
  throw new UserError(`${CONFIG_FILE}: no deck has the language "${language}". Available languages: ${available}`)
}

/** Returns the config entry of an article, if the project has one. */
export async function findProjectDeck(article: string): Promise<DeckEntry | undefined> {
  return (await loadProjectDecks())?.find(deck => isSameFile(deck.article, article))
}
