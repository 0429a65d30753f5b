import type { AssetRequests, BaseArticle, TextLookup } from '#compiler'
import type { DeckEntry } from '#compiler/config'
import type { ArticleSource } from './project-config.ts'
import { basename, relative } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { ArticleError, collectAssetRequests, readArticleMeta } from '#compiler'
import { createTextLookup } from './include-lookup.ts'
import { loadBuiltInProject, selectDecks } from './project-config.ts'
import { readSource } from './read-source.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** The built-in talk, as the base of an article with `extends:`. */
export interface LoadedBase {
  base: BaseArticle
  /** Its scenes, diagrams and custom slides. */
  assets: AssetRequests
  path: string
  /** Its path in messages. */
  name: string
  /** Its deck config, overridden by the article's. */
  config: DeckEntry
  /** Adds its files to the article's lookup. */
  extendLookup: (findText: TextLookup) => TextLookup
  /** Its article, its config, and the files that were looked up so far. */
  listDependencies: () => string[]
  /** As `file:line: message`. */
  warnings: string[]
}

interface ParsedBase {
  base: BaseArticle
  assets: AssetRequests
}

/** Keeps the talk's recordings and custom slides apart from the author's, which may have the same name. */
export const BASE_PREFIX = 'podium:/'

/** By path. The talk is parsed once, however often the article that extends it is saved. */
const parsedBases = new Map<string, ParsedBase>()

async function readBase(path: string, file: string): Promise<ParsedBase> {
  const source = (await readSource(path, file)).source.replaceAll(
    /<!--\s*slide: (?:recording|file) /g,
    `$&${BASE_PREFIX}`,
  )
  let parsed = parsedBases.get(path)
  if (parsed?.base.source !== source) {
    const findText = createTextLookup(path)
    const assets = collectAssetRequests(source, file, findText)
    parsed = { base: { source, file, findText }, assets }
    parsedBases.set(path, parsed)
  }
  return parsed
}

/**
 * Loads the talk that an article extends. Returns undefined for any other article.
 * `language` is used if the article declares none.
 * @throws {ArticleError} if the front matter is invalid
 */
export async function loadBaseArticle(
  source: string,
  { article, config: own }: Pick<ArticleSource, 'article' | 'config'>,
  language?: string,
): Promise<LoadedBase | undefined> {
  const meta = /extends/i.test(source) ? readArticleMeta(source, article) : undefined
  if (!meta?.extends) return undefined
  const project = await loadBuiltInProject()
  if (!project) throw new ArticleError(article, meta.extends.line, 'this installation has no talk to extend')
  const decks = selectDecks(project)
  const findDeck = (code?: string) => decks.find(({ config }) => config.language === code?.split('-')[0])
  const requested = own?.language ?? meta.language ?? language
  const { path, config } = findDeck(requested ?? basename(article).split('.').at(-2)) ?? decks[0]!
  const { base, assets } = await readBase(path, config.article)

  const site = createSiteResolver(path)
  const findBaseText = createTextLookup(path, site)
  const ids = Object.keys({ ...config.slides, ...own?.slides })
  const languages = decks.map(deck => deck.config.language).join(' or ')
  return {
    base,
    assets,
    path,
    name: relative('.', path),
    config: {
      ...config,
      ...own,
      article,
      language: config.language,
      headmatter: { ...config.headmatter, ...own?.headmatter },
      slides: Object.fromEntries(ids.map(id => [id, { ...config.slides?.[id], ...own?.slides?.[id] }])),
    },
    extendLookup(findText) {
      const findEither: TextLookup = (url, options) =>
        url.startsWith(BASE_PREFIX) ? findBaseText(url.slice(BASE_PREFIX.length)) : findText(url, options)
      findEither.hasProjectFile = findText.hasProjectFile

      return findEither
    },
    listDependencies: () => [path, resolveProjectPath('deck.config.ts'), ...site.requestedPaths],
    warnings:
      requested === undefined || findDeck(requested)
        ? []
        : [
            `${article}:${meta.extends.line}: the talk has no "${requested}" translation, so ` +
              `"${config.language}" is used. Set lang to ${languages}`,
          ],
  }
}
