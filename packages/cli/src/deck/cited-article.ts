import type { CitedArticle, CitedArticleOptions, Outline } from '#compiler/outline'
import type { ArticleSource } from './project-config.ts'
import { dirname, isAbsolute, join, relative } from 'node:path'
import { ArticleError, collectAssetRequests } from '#compiler'
import { readCitedArticle, readOutline } from '#compiler/outline'
import { isArticle, isImported } from '#formats/files'
import { findComponent } from '../component-files.ts'
import { suggestImport } from '../import/suggest-import.ts'
import { loadBaseArticle } from './base-article.ts'
import { createFontLookup } from './font-lookup.ts'
import { createImageLookup } from './image-lookup.ts'
import { createTextLookup, findIncludedFile } from './include-lookup.ts'
import { listSceneFiles } from './list-scene-files.ts'
import { listIconManifests } from './load-icons.ts'
import { resolveArticle } from './project-config.ts'
import { readSource } from './read-source.ts'
import { renderArticleDiagrams } from './render-diagrams.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** An article, read for an outline. */
export interface LoadedArticle extends ArticleSource {
  /** The article as Markdown. */
  text: string
  cited: CitedArticle
  /** The options with which it was read. */
  options: CitedArticleOptions
  /** The images inside an imported document, by name. */
  embedded?: Map<string, Uint8Array>
  /** The article, and the files that it refers to. */
  dependencies: string[]
  /** Warnings about its encoding or its import. */
  sourceWarnings: string[]
}

/**
 * Finds the article that an outline names. Someone else may have written the outline, so it can reach only the files
 * that an article could include.
 * @throws {ArticleError} if there is none
 */
export async function resolveCitedArticle(
  { source, sourceLine }: Outline,
  outline: ArticleSource,
): Promise<ArticleSource> {
  const fail = (problem: string): never => {
    throw new ArticleError(outline.article, sourceLine, `source: ${source} ${problem}`, 'source-not-found')
  }
  if (!isArticle(source) && !isImported(source))
    fail(`is not an article. ${suggestImport(source) ?? 'Name a Markdown, Word or notebook file'}`)
  const path =
    findIncludedFile(outline.path, source) ??
    fail("not found in the outline's folder or project. Use the article's path, relative to the outline")
  if (path === outline.path) fail('is the outline itself. Name its article')
  const name = isAbsolute(outline.article) ? path : relative('.', path)
  return { ...(await resolveArticle(path)), article: name }
}

/**
 * Reads the public text of an article. None of its files are written.
 * @param source the article
 * @param options how to read it
 * @param options.language its language, if it declares none
 * @param options.withDiagrams whether to render its diagrams
 * @throws {ArticleError} if it is invalid, or an outline itself
 */
export async function loadCitedArticle(
  source: ArticleSource,
  { language, withDiagrams }: { language?: string; withDiagrams?: boolean } = {},
): Promise<LoadedArticle> {
  const { article: file, path, config: deckConfig } = source
  const { source: text, embedded, sourceWarnings } = await readSource(path, file)
  const outline = readOutline(text, file)
  if (outline)
    throw new ArticleError(file, 1, `this is an outline. Use its article, ${outline.source}`, 'source-not-found')
  if (await loadBaseArticle(text, source, language))
    throw new ArticleError(
      file,
      1,
      "an adapted talk already has its slides, so it can't have an outline. Present it as it is",
    )
  const unwritten = join(dirname(path), 'slides.md')
  const textFiles = createSiteResolver(path)
  const findText = createTextLookup(path, textFiles)
  const { diagrams: requests, requests: scenes } = collectAssetRequests(text, file, findText)
  const { diagrams } = await renderArticleDiagrams(withDiagrams ? requests : [], file, unwritten, path)
  const { find: findImage, requestedPaths } = createImageLookup(path, unwritten, embedded)
  const { find: findFont } = createFontLookup(path, unwritten)
  const options = { file, deckConfig, language, findImage, findFont, findText, diagrams, isImported: isImported(file) }
  const privateImages = createImageLookup(path, unwritten, embedded)
  const cited = readCitedArticle(text, { ...options, findComponent, findPrivateImage: privateImages.find })
  const iconPacks = requests.flatMap(request => listIconManifests(request.source, path))
  // The reading view plays the article's scenes, so their files are dependencies too.
  const slides = [...scenes.map(({ config }) => config), ...Object.values(deckConfig?.slides ?? {})]
  for (const name of slides.flatMap(listSceneFiles)) textFiles.findInProject(name)
  const dependencies = [
    path,
    ...textFiles.requestedPaths,
    ...requestedPaths,
    ...privateImages.requestedPaths,
    ...iconPacks,
  ]
  return { ...source, text, cited, dependencies, options, embedded, sourceWarnings }
}
