import type { DeckEntry } from '#compiler/config'
import type { ArticleOptions } from './types.ts'
import { existsSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import process from 'node:process'
import { UserError } from '#base/errors'
import { projectRoot, resolveProjectPath } from '#base/paths'
import extension from '#extension'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { importConfig } from './import-config.ts'

/** A folder with a deck.config.ts. */
export interface Project {
  /** The decks' paths are relative to it. */
  root: string
  decks: DeckEntry[]
  /** The project in Podium's own folder, whose compiled decks are committed. */
  isBuiltIn: boolean
}

/** An article and its entry in a deck config, if it has one. */
export interface ArticleSource {
  /** Its name in messages: the path as given in deck.config.ts or on the command line. */
  article: string
  /** Absolute. */
  path: string
  config?: DeckEntry
}

const CONFIG_FILE = 'deck.config.ts'

const isSameFile = (a: string, b: string) => resolveRealPath(resolve(a)) === resolveRealPath(resolve(b))

/** Returns the config's path if the working directory has one and isn't Podium's own folder. */
export function findProjectConfig(): string | undefined {
  const path = resolve(CONFIG_FILE)
  return existsSync(path) && !isSameFile(path, resolveProjectPath(CONFIG_FILE)) ? path : undefined
}

function rethrowWithLocation(error: unknown): never {
  const message = error instanceof Error ? error.message : String(error)
  const line = /deck\.config\.ts:(\d+)/.exec(error instanceof Error ? `${message} ${error.stack}` : '')?.[1]
  // A syntax error may be in an imported file, which jiti names on the message's last line.
  const [, file, fileLine] = /^ParseError: [\s\S]*\n *(\S.*):(\d+):\d+$/.exec(message) ?? []
  const location = file ? `${relative(process.cwd(), file)}:${fileLine}` : `${CONFIG_FILE}${line ? `:${line}` : ''}`
  throw new UserError(`${location}: ${message.split('\n')[0]!.trim()}`, { cause: error })
}

async function validateConfig(config: unknown, isBuiltIn: boolean): Promise<DeckEntry[]> {
  const { CONFIG_SCHEMA } = await import('./config-schema.ts')
  const { data, error } = CONFIG_SCHEMA.safeParse(config)
  if (error) {
    const { path, message } = error.issues[0]!
    throw new UserError(
      path.length > 1
        ? `${CONFIG_FILE}: ${path.join('.')}: ${message}`
        : `${CONFIG_FILE}: no decks found. Write: export default defineDecks({ decks: [{ article, language, output }] })`,
    )
  }
  const { checkSlideOptions } = await import('#compiler/inputs')
  const invalid = data.decks
    .flatMap(deck => checkSlideOptions(deck).problems)
    .find(({ severity }) => severity === 'error')
  if (invalid) throw new UserError(`${CONFIG_FILE}: ${invalid.message}`)
  // A user's deck is looked up by its article.
  for (const key of isBuiltIn ? (['output'] as const) : (['article', 'output'] as const)) {
    const duplicate = data.decks.find((a, index) => data.decks.slice(0, index).some(b => isSameFile(a[key], b[key])))
    if (duplicate)
      throw new UserError(`${CONFIG_FILE}: two decks have the ${key} "${duplicate[key]}". Change one of them`)
  }
  return data.decks
}

/**
 * Loads the project in the working directory, or else the built-in one.
 * @throws UserError if its config is invalid
 */
export async function loadProject(): Promise<Project> {
  const path = findProjectConfig()
  if (path) {
    const decks = await validateConfig(await importConfig(path).catch(rethrowWithLocation), false)
    return { root: process.cwd(), decks, isBuiltIn: false }
  }
  const project = await loadBuiltInProject()
  if (!project) throw new UserError(`no article given, and this folder has no ${CONFIG_FILE}`)
  return project
}

/** Loads the project in Podium's own folder, if the extension has one. */
export async function loadBuiltInProject(): Promise<Project | undefined> {
  const config = extension.importDefaultConfig?.()
  if (!config) return undefined
  const decks = await validateConfig(await config.catch(rethrowWithLocation), true)
  return { root: projectRoot, decks, isBuiltIn: true }
}

export function toArticleSource({ root }: Project, config: DeckEntry): Required<ArticleSource> {
  return { article: config.article, path: resolve(root, config.article), config }
}

/** @throws UserError if no deck has the language */
export function selectDecks(project: Project, language?: string): Required<ArticleSource>[] {
  const selected = project.decks.filter(deck => language === undefined || deck.language === language)
  if (selected.length > 0) return selected.map(deck => toArticleSource(project, deck))
  const available = [...new Set(project.decks.map(deck => deck.language))].join(', ')
  throw new UserError(`${CONFIG_FILE}: no deck has the language "${language}". Available languages: ${available}`)
}

/** Locates an article from the command line. It never loads the built-in project. */
export async function resolveArticle(article: string): Promise<ArticleSource> {
  const decks = findProjectConfig() ? (await loadProject()).decks : []
  return { article, path: resolve(article), config: decks.find(deck => isSameFile(deck.article, article)) }
}

/** In Podium's own folder, every version has a name of its own, so that none replaces a committed deck. */
export function getDeckOutputPath(
  { output }: DeckEntry,
  { outDir, short, minutes, headmatter }: Pick<ArticleOptions, 'outDir' | 'short' | 'minutes' | 'headmatter'>,
): string {
  const suffixes: (string | false | undefined)[] = [short && '.short']
  if (resolve(outDir) === resolve(projectRoot))
    suffixes.push(minutes !== undefined && `.${minutes}min`, headmatter?.colorSchema === 'dark' && '.dark')

  return resolve(outDir, output.replace(/(?=\.md$)/, suffixes.filter(Boolean).join('')))
}
