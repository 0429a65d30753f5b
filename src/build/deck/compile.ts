import type { CompileOptions, Deck, DiagnosticCode } from '#compiler'
import type { Json } from '#compiler/config'
import type { SlideSummary } from '#compiler/outline'
import type { IllustrationContext, ResolvedIllustrations } from '../../extension.ts'
import type { Problem } from '../format-problems.ts'
import type { ArticleSource } from './project-config.ts'
import type { ArticleDiagrams } from './render-diagrams.ts'
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, extname, join, relative, resolve } from 'node:path'
import { ArticleError, compile, listAssetRequests, readArticle } from '#compiler'
import { compileOutline, hasCitations, listSlides, OUTLINE_SUFFIX, readOutline } from '#compiler/outline'
import extension from '#extension'
import { UserError } from '../../errors.ts'
import { getAddonPath, projectRoot } from '../../paths.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { loadBaseArticle } from './base-article.ts'
import { loadCitedArticle, resolveCitedArticle } from './cited-article.ts'
import { createSlideLookup } from './custom-slide-lookup.ts'
import { removeDeckChecksum } from './deck-checksum.ts'
import { listMessages, parseProblems, toProblems } from './deck-problems.ts'
import { createFontLookup } from './font-lookup.ts'
import { createImageLookup } from './image-lookup.ts'
import { createTextLookup } from './include-lookup.ts'
import { getMissingLanguageWarnings } from './missing-language-warnings.ts'
import { parseLanguage } from './parse-options.ts'
import { getDeckOutputPath, resolveArticle } from './project-config.ts'
import { readSource } from './read-source.ts'
import { renderArticleDiagrams } from './render-diagrams.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'
import { DECK_FORMAT, writeDecks } from './write-decks.ts'

export interface CompiledDeck extends ArticleSource, Pick<Deck, 'links' | 'linkTargets'> {
  /** Absolute path of the deck. */
  entry: string
  language: string
  title: string
  slides: number
  minutes: number
  /** The slides leave most of the article's prose to the notes. */
  isMostlyProse: boolean
  /** `file:line: message`, in line order. */
  warnings: string[]
  /** `file:line: note: message`. Unlike warnings, they never fail `--strict`. */
  notices: string[]
  /** The warnings and notices, with their codes. */
  problems: Problem[]
  /** With `check`. */
  slideList?: SlideSummary[]
  /** With `check`, which writes no file. */
  text?: string
  /** The article that an outline cites. */
  citedArticle?: ArticleSource
  /** Files it uses besides the article: images (even missing ones), custom slides, and the files those refer to. */
  dependencies: string[]
}

export interface ArticleOptions extends Pick<CompileOptions, 'defaults' | 'findLink'> {
  /** Folder for the deck and its images. */
  outDir: string
  /** File name of the deck. Defaults to the article's. */
  name?: string
  /** Applies only to an article that the project's deck.config.ts lists, or that extends the talk. */
  short?: boolean
  /** Language code, used if the article declares none. */
  language?: string
  warnIfNoLanguage?: boolean
  /** Target length of the talk. */
  minutes?: number
  /** Compile without writing anything. */
  check?: boolean
  /** With `check`, fails unless the deck on disk is up to date. */
  isCommitted?: boolean
  /** Extra Slidev headmatter. */
  headmatter?: { [key: string]: Json }
}

/** Every talk has these notices, so only `podium check` prints them. */
const REVIEW_CODES: readonly DiagnosticCode[] = ['author-addition', 'figure-unused', 'passage-not-covered']

/**
 * Compiles an article or an outline to NAME.md in a folder, with its images in images/. Applies its entry in the project's
 * deck.config.ts, if there is one.
 * @throws {ArticleError} if the article is invalid
 * @throws UserError if the language code is invalid
 */
export async function compileArticle(input: string | ArticleSource, options: ArticleOptions): Promise<CompiledDeck> {
  const { outDir, name, short, language: lang, warnIfNoLanguage, minutes, headmatter, check } = options
  const language = parseLanguage(lang)
  const { article, path, config } = typeof input === 'string' ? await resolveArticle(input) : input
  const output = join(resolve(outDir), name ?? `${basename(article, extname(article))}.md`)
  if (resolveRealPath(output) === resolveRealPath(path))
    throw new ArticleError(article, 1, 'the deck would overwrite its article. Choose another folder with --output')
  const { source: text, sourceWarnings, embedded } = await readSource(path, article)
  const outline = readOutline(text, article)
  const source = outline?.markdown ?? text
  const extended = outline ? undefined : await loadBaseArticle(source, { article, config }, language)
  const deckConfig = extended?.config ?? config
  const citedArticle = outline && (await resolveCitedArticle(outline, { article, path }))
  const loaded = citedArticle && (await loadCitedArticle(citedArticle, { language }))
  if (!check) assertCanOverwrite(output, DECK_FORMAT)
  // An outline names images and fonts as its article does, and may add its own.
  const owners = [...(loaded ? [loaded] : []), { path, embedded }]
  const images = owners.map(owner => createImageLookup(owner.path, output, owner.embedded))
  const fonts = owners.map(owner => createFontLookup(owner.path, output))
  const textFiles = createSiteResolver(path)
  const findOwnText = createTextLookup(path, textFiles)
  const findText = extended?.extendLookup(findOwnText) ?? findOwnText
  const customSlides = createSlideLookup(path, output)
  const parsed = withArticlePath(article, () => readArticle(source, basename(article), findText, deckConfig?.slides))
  const assets = withArticlePath(article, () => listAssetRequests(parsed, source))
  const { illustrations, problems } = await resolveIllustrations({
    article,
    language: deckConfig?.language ?? assets.language ?? language ?? 'en',
    requests: [...(extended?.requests ?? []), ...assets.requests],
    config: deckConfig,
    findText,
    site: assets.site ?? options.defaults?.find(({ site }) => site)?.site,
  })
  const drawn = await renderArticleDiagrams(assets.diagrams, article, output)
  const compileOptions = {
    file: basename(article),
    deckConfig,
    base: extended?.base,
    short: deckConfig && short,
    language,
    minutes,
    illustrations,
    diagrams: drawn.diagrams,
    findImage: chainLookups(images),
    findText,
    findSlide: customSlides.find,
    findLink: options.findLink,
    defaults: options.defaults,
    findFont: chainLookups(fonts),
    headmatter: { ...getAddonHeadmatter(output), ...getPartColourHeadmatter(drawn), ...headmatter },
  }
  const deck = withArticlePath(article, () =>
    outline && loaded
      ? compileOutline(outline, loaded.cited, compileOptions)
      : compile(source, { ...compileOptions, parsed }),
  )
  const dependencies = [
    ...textFiles.requestedPaths,
    ...(loaded?.dependencies ?? []),
    ...(extended?.listDependencies() ?? []),
    ...[customSlides, ...fonts].flatMap(lookup => [...lookup.dependencies]),
    ...images.flatMap(({ requestedPaths }) => [...requestedPaths]),
  ]
  const files = new Map([...images, drawn, customSlides, ...fonts].flatMap(lookup => [...lookup.files]))
  if (!check) await writeDecks([{ path: output, text: deck.text, assets: files, inputs: [path, ...dependencies] }])
  else if (options.isCommitted) assertFresh(output, deck.text)

  const names = new Map([[basename(article), { name: article, text: source }]])
  if (loaded) names.set(loaded.article, { name: loaded.article, text: loaded.text })
  if (extended) names.set(extended.base.file, { name: extended.name, text: extended.base.source })
  const isLanguageMissing = deck.isLanguageGuessed && warnIfNoLanguage
  const nameHint = `${article}:1: this is read as an article. For an outline, end its name with ${OUTLINE_SUFFIX}`
  const allProblems = [
    ...parseProblems('warning', 'import', sourceWarnings),
    ...parseProblems('notice', 'import', loaded?.sourceWarnings ?? []),
    ...parseProblems('notice', 'outline-name', !outline && hasCitations(source) ? [nameHint] : []),
    ...parseProblems('warning', 'custom-slide', customSlides.warnings),
    ...parseProblems(
      'warning',
      'language-missing',
      isLanguageMissing ? getMissingLanguageWarnings(article, source) : [],
    ),
    ...parseProblems('warning', 'language-missing', extended?.warnings ?? []),
    ...parseProblems('warning', 'illustration', problems),
    ...parseProblems('warning', 'diagram', drawn.problems),
    ...toProblems('warning', deck.warnings, names),
    ...toProblems(
      'notice',
      deck.notices.filter(({ code }) => check || !REVIEW_CODES.includes(code)),
      names,
    ),
  ]
  return {
    article,
    path,
    config: deckConfig,
    entry: output,
    language: deck.language,
    title: deck.title,
    slides: deck.slides.length,
    minutes: deck.minutes,
    isMostlyProse: deck.isMostlyProse,
    links: deck.links,
    linkTargets: deck.linkTargets,
    dependencies,
    citedArticle,
    slideList: check ? listSlides(deck) : undefined,
    text: check ? deck.text : undefined,
    problems: allProblems,
    warnings: listMessages(allProblems, 'warning'),
    notices: listMessages(allProblems, 'notice'),
  }
}

/** Returns the first result that isn't a problem, or else the last problem. */
function chainLookups<Result extends object>(lookups: { find: (url: string) => Result }[]): (url: string) => Result {
  return lookups
    .map(({ find }) => find)
    .reduce((first, second) => url => {
      const result = first(url)
      return 'problem' in result ? second(url) : result
    })
}

/** The extension is loaded only for a deck that needs it. */
async function resolveIllustrations(context: IllustrationContext): Promise<ResolvedIllustrations> {
  const hooks = context.config || context.requests.length > 0 ? await extension.loadIllustrations?.() : undefined
  return hooks?.resolveIllustrations(context) ?? { illustrations: new Map(), problems: [] }
}

/** The colours of diagram nodes, so that tables and code can use the same ones. */
function getPartColourHeadmatter({ colours }: ArticleDiagrams): { [key: string]: Json } {
  return Object.keys(colours).length > 0 ? { parts: colours } : {}
}

/** Makes an error use the path from the command line. The slides contain only the file name. */
function withArticlePath<T>(article: string, runCompiler: () => T): T {
  try {
    return runCompiler()
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    throw Object.assign(new ArticleError(article, error.line, error.message, error.code), { cause: error })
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

function assertFresh(output: string, text: string): void {
  if (!existsSync(output) || removeDeckChecksum(readFileSync(output, 'utf8')) !== text)
    throw new UserError(`${relative(projectRoot, output)} is out of date. Run "npm run deck" and commit the result`)
}

/** Compiles a deck of a project to the file that its config names. */
export function compileProjectDeck(
  source: Required<ArticleSource>,
  options: Omit<ArticleOptions, 'name'>,
): Promise<CompiledDeck> {
  const output = getDeckOutputPath(source.config, options)
  return compileArticle(source, { ...options, outDir: dirname(output), name: basename(output) })
}
