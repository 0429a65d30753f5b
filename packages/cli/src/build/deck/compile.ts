import type { Deck } from '#compiler'
import type { Json } from '#compiler/config'
import type { OutlineDeck } from '#compiler/outline'
import type { IllustrationContext, ResolvedIllustrations } from '../../extension.ts'
import type { Problem } from '../format-problems.ts'
import type { DeckLookups } from './create-lookups.ts'
import type { DownloadFiles } from './download-lookup.ts'
import type { DeckSources } from './load-deck-sources.ts'
import type { ArticleSource } from './project-config.ts'
import type { ArticleDiagrams } from './render-diagrams.ts'
import type { CheckedDeck } from './tags/check-tags.ts'
import type { ArticleOptions, CompiledDeck } from './types.ts'
import { readFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { getAddonPath, projectRoot } from '#base/paths'
import { ArticleError, compile, listAssetRequests, readArticle } from '#compiler'
import { compileOutline, listSlides } from '#compiler/outline'
import extension from '#extension'
import { compileWithDownloads } from '../remote-images/compile-with-downloads.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { assertFresh, describeEdits, findCommittedDeck } from './committed-deck.ts'
import { compactDeck } from './compact-deck.ts'
import { createLookups } from './create-lookups.ts'
import { createRootStubs } from './create-stubs.ts'
import { collectProblems, listMessages, parseProblems } from './deck-problems.ts'
import { createDownloadLookup } from './download-lookup.ts'
import { drawEditedFences } from './draw-edited-fences.ts'
import { listOmitted } from './list-omitted.ts'
import { loadDeckSources } from './load-deck-sources.ts'
import { parseLanguage } from './parse-options.ts'
import { getDeckOutputPath, resolveArticle } from './project-config.ts'
import { redrawChangedDiagrams } from './redraw-diagrams.ts'
import { renderArticleDiagrams } from './render-diagrams.ts'
import { getDeckName, toSafeFileName } from './safe-file-name.ts'
import { summarizeCodeFiles } from './summarize-code-files.ts'
import { summarizeText } from './summarize-text.ts'
import { DECK_FORMAT, writeDecks } from './write-decks.ts'

/**
 * Compiles an article or an outline to NAME.md in a folder, with its images in images/. Applies its entry in the project's
 * deck.config.ts, if there is one.
 * @throws {ArticleError} if the article is invalid
 * @throws UserError if the language code is invalid
 */
export async function compileArticle(input: string | ArticleSource, options: ArticleOptions): Promise<CompiledDeck> {
  const { outDir, name, check } = options
  const language = parseLanguage(options.language)
  const requested = typeof input === 'string' ? await resolveArticle(input) : input
  const { article, path } = requested
  const output = join(resolve(outDir), name ?? toSafeFileName(getDeckName(article)))
  if (resolveRealPath(output) === resolveRealPath(path))
    throw new ArticleError(article, 1, 'the deck would overwrite its article. Choose another folder with --output')
  const loaded = await loadDeckSources(requested, language)
  const committed = findCommittedDeck(requested)
  const isCommittedOutput = output === committed?.path
  const hasEdits = committed?.isEdited && !options.replacesEdits
  const isWritten = !check && !(isCommittedOutput && hasEdits)
  if (isWritten) assertCanOverwrite(output, DECK_FORMAT)
  // An installed package is read-only.
  const isCheckout = isCommittedOutput || !process.env.PODIUM_CACHE
  const redrawn = committed && isCheckout && !check ? await redrawChangedDiagrams() : { problems: [], notices: [] }

  const draft = await compileSources(loaded, output, { ...options, language })
  const recompile = async () =>
    compileSources(await loadDeckSources(requested, language), output, { ...options, language })
  const { sources, lookups, deck, drawn, resolved, downloads } = options.downloadImages
    ? await compileWithDownloads(loaded.cited?.path ?? path, draft, recompile)
    : draft

  const dependencies = [...lookups.listDependencies(), ...downloads.dependencies]
  const assets = new Map([
    ...lookups.listAssets(deck.text),
    ...lookups.listDrawings(deck.text),
    ...drawn.files,
    ...downloads.files,
  ])
  const { stubs, warnings: stubWarnings } = createRootStubs(lookups.customSlides.roots, dirname(output))
  const text = isCommittedOutput ? await compactDeck(deck, sources.config!, resolved.comments) : deck.text
  if (isWritten) await writeDecks([{ path: output, text, assets, stubs, inputs: [path, ...dependencies] }])
  else if (check && options.isCommitted) assertFresh(output, text)

  const handWritten = new Map(lookups.customSlides.sources)
  if (isCommittedOutput && hasEdits) handWritten.set(output, readFileSync(output, 'utf8'))
  const fences = await drawEditedFences(handWritten.get(output), output, { check })
  const tagWarnings = await checkHandWrittenFiles(handWritten, {
    entry: output,
    text,
    language: deck.language,
    assets,
    slidevRoots: [...lookups.customSlides.roots],
  })

  const assetWarnings = [
    ...tagWarnings,
    ...downloads.listProblems(),
    ...parseProblems('warning', 'deck-edited', hasEdits ? [describeEdits(committed, output)] : []),
    ...parseProblems('warning', 'custom-slide', lookups.listSlideWarnings()),
    ...parseProblems('warning', 'illustration', resolved.problems),
    ...(resolved.warnings ?? []),
    ...(await checkIllustratedSlides(deck, resolved)),
    ...parseProblems('notice', 'legacy-format', resolved.notices ?? []),
    ...parseProblems('warning', 'diagram', [...redrawn.problems, ...drawn.problems, ...fences.problems]),
    ...parseProblems('notice', 'diagram', [...redrawn.notices, ...drawn.notices, ...fences.notices]),
    ...parseProblems('warning', 'custom-slide', stubWarnings),
  ]
  const problems = collectProblems(sources, deck, assetWarnings, options)
  return {
    article,
    path,
    config: sources.config,
    hiddenParts: deck.hiddenParts,
    entry: output,
    name: name ?? getDeckName(article),
    language: deck.language,
    title: deck.title,
    slides: deck.slides.length,
    minutes: deck.minutes,
    textSummary: summarizeText(deck, sources, options),
    codeSummary: summarizeCodeFiles(deck, sources),
    links: deck.links,
    linkTargets: deck.linkTargets,
    dependencies,
    downloads: Object.fromEntries(downloads.published),
    slidevRoots: [...lookups.customSlides.roots],
    citedArticle: sources.citedArticle,
    outline: 'passages' in deck ? { passages: deck.passages, diagrams: drawn } : undefined,
    slideList: check ? listSlides(deck) : undefined,
    omitted: check ? listOmitted(deck, sources) : undefined,
    text: check ? deck.text : undefined,
    problems,
    warnings: listMessages(problems, 'warning'),
    notices: listMessages(problems, 'notice'),
  }
}

interface CompiledSources {
  sources: DeckSources
  lookups: DeckLookups
  deck: Deck | OutlineDeck
  drawn: ArticleDiagrams
  resolved: ResolvedIllustrations
  downloads: DownloadFiles
}

/** Simulates the scenes and renders the diagrams, then runs the compiler. */
async function compileSources(sources: DeckSources, output: string, options: ArticleOptions): Promise<CompiledSources> {
  const { article, path, source, config, outline, extended, cited } = sources
  const lookups = createLookups(sources, output)
  const { finders } = lookups
  const file = basename(article)
  const parsed = withArticlePath(article, () => readArticle(source, file, finders.findText, config?.slides))
  const assets = withArticlePath(article, () => listAssetRequests(parsed, source))
  if (assets.customSlides.length > 0) await lookups.customSlides.load(assets.customSlides, await extension.loadTags?.())
  const resolved = await resolveIllustrations({
    article,
    language: config?.language ?? assets.language ?? options.language ?? 'en',
    requests: [...(extended?.requests ?? []), ...assets.requests],
    config,
    findText: finders.findText,
    site: assets.site ?? options.defaults?.find(({ site }) => site)?.site,
  })
  const drawn = await renderArticleDiagrams(assets.diagrams, article, output, path)
  const owners = [...(cited ? [{ ...cited, meta: cited.cited.meta }] : []), { article, path, meta: parsed.meta }]
  const downloads = await createDownloadLookup(owners, output, options.heldBack)
  const compileOptions = {
    ...finders,
    file,
    deckConfig: config,
    base: extended?.base,
    short: config && options.short,
    language: options.language,
    minutes: options.minutes,
    illustrations: resolved.illustrations,
    diagrams: drawn.diagrams,
    findLink: options.findLink,
    findDownload: downloads.find,
    defaults: options.defaults,
    headmatter: { ...getAddonHeadmatter(output), ...options.headmatter },
  }
  const deck = withArticlePath(article, () =>
    outline && cited
      ? compileOutline(outline, cited.cited, compileOptions)
      : compile(source, { ...compileOptions, parsed }),
  )

  // The reading view also has the public links that are on no slide.
  for (const url of deck.links) {
    if (!options.findLink?.(url)) downloads.find(url, true)
  }
  return { sources, lookups, deck, drawn, resolved, downloads }
}

/** Vue's parser is loaded only for a deck that has such files. */
async function checkHandWrittenFiles(files: ReadonlyMap<string, string>, deck: CheckedDeck): Promise<Problem[]> {
  if (files.size === 0) return []
  const { checkTags } = await import('./tags/check-tags.ts')
  return checkTags(files, deck)
}

async function checkIllustratedSlides({ slides }: Deck, { illustrations }: ResolvedIllustrations): Promise<Problem[]> {
  const hooks = illustrations.size > 0 ? await extension.loadIllustrations?.() : undefined
  return hooks?.checkSlides(slides) ?? []
}

/** The extension is loaded only for a deck that needs it. */
async function resolveIllustrations(context: IllustrationContext): Promise<ResolvedIllustrations> {
  const hooks = context.config || context.requests.length > 0 ? await extension.loadIllustrations?.() : undefined
  return hooks?.resolveIllustrations(context) ?? { illustrations: new Map(), problems: [] }
}

/** Makes an error use the path from the command line. The slides contain only the file name. */
function withArticlePath<T>(article: string, runCompiler: () => T): T {
  try {
    return runCompiler()
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    throw Object.assign(new ArticleError(article, error.line, error.message, error.code), {
      cause: error,
      others: error.others,
    })
  }
}

/** A deck outside the package loads Podium's layouts and scenes as a Slidev addon. */
function getAddonHeadmatter(output: string): { [key: string]: Json } {
  const folder = dirname(output)
  if (folder === resolve(projectRoot)) return {}
  // Slidev doesn't serve an addon's public/ folder, so the icon is inlined.
  const icon = readFileSync(join(projectRoot, 'public', 'favicon.svg'), 'utf8')
  return { addons: [getAddonPath(folder, projectRoot)], favicon: `data:image/svg+xml,${encodeURIComponent(icon)}` }
}

/** Compiles a deck of a project to the file that its config names. */
export function compileProjectDeck(
  source: Required<ArticleSource>,
  options: Omit<ArticleOptions, 'name'>,
): Promise<CompiledDeck> {
  const output = getDeckOutputPath(source.config, options)
  return compileArticle(source, { ...options, outDir: dirname(output), name: basename(output) })
}
