import type { Deck } from '#compiler'
import type { DeckEntry, Json } from '#compiler/config'
import type { ArticleDiagrams } from './render-diagrams.ts'
import type { DeckFiles } from './write-decks.ts'
import { Buffer } from 'node:buffer'
import { existsSync, readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, dirname, extname, join, relative, resolve } from 'node:path'
import { ArticleError, collectAssetRequests, compile, formatDiagnostic } from '#compiler'
import { parseLanguageTag } from '#compiler/utils'
import { UserError } from '../../errors.ts'
import { knownLanguage } from '../../locales/translate.ts'
import { getAddonPath, projectRoot } from '../../paths.ts'
import { createCoverArt } from '../../slidev/shared/cover-art.ts'
import { sortWarnings } from '../format-problems.ts'
import { assertCanOverwrite } from '../safe-write/overwrite.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { config } from './config.ts'
import { createSlideLookup } from './custom-slide-lookup.ts'
import { createFontLookup } from './font-lookup.ts'
import { createImageLookup } from './image-lookup.ts'
import { createTextLookup } from './include-lookup.ts'
import { getMissingLanguageWarnings } from './missing-language-warnings.ts'
import { findProjectDeck } from './project-config.ts'
import { locateInDocument, readSource } from './read-source.ts'
import { renderArticleDiagrams } from './render-diagrams.ts'
import { resolveArticleIllustrations, resolveConfigIllustrations } from './resolve-illustrations.ts'
import { getDeckOutputPath, resolveArticlePath } from './talk-paths.ts'
import { DECK_FORMAT, writeDecks } from './write-decks.ts'

export interface CompiledDeck {
  /** Absolute path of the deck. */
  entry: string
  /** The article's path as given in deck.config.ts or on the command line. */
  article: string
  language: string
  title: string
  slides: number
  minutes: number
  /** `file:line: message`, in line order. */
  warnings: string[]
  /** `file:line: note: message`. Unlike warnings, they never fail `--strict`. */
  notices: string[]
  /** Files it uses besides the article: images (even missing ones), custom slides, and the files those refer to. */
  dependencies: string[]
}

/** Selects and configures the decks of deck.config.ts. */
export interface DeckOptions {
  /** Compiles the short version, into separate git-ignored files. */
  short?: boolean
  /** Only the decks of this language. */
  language?: string
  /** Writes nothing, and fails if a committed deck is stale. */
  check?: boolean
  /** Defaults to Podium's package folder. */
  outDir?: string
}

/**
 * Compiles the decks of deck.config.ts. All are compiled before the first is written.
 * @throws ArticleError if an article is invalid
 * @throws UserError with `check`, if a deck is stale
 */
export async function compileDecks(options: DeckOptions = {}): Promise<CompiledDeck[]> {
  const { decks } = config
  const selected = decks.filter(({ language }) => !options.language || options.language === language)
  if (selected.length === 0) {
    throw new UserError(
      `deck.config.ts: no deck has the language "${options.language}". ` +
        `Available languages: ${decks.map(({ language }) => language).join(', ')}`,
    )
  }
  if (!options.check) selected.forEach(plan => assertCanOverwrite(getDeckOutputPath(plan, options), DECK_FORMAT))
  const compiled = []
  for (const plan of selected) {
    const output = getDeckOutputPath(plan, options)
    compiled.push(await compileConfiguredDeck(plan, output, options.short ?? false))
  }
  if (options.check) await assertFresh(compiled)
  else await writeDecks(compiled.map(getDeckFiles))
  return compiled.map(toCompiledDeck)
}

interface CompileOutput {
  article: string
  /** Absolute path of the article. */
  source: string
  deck: Deck
  output: string
  images: Map<string, Uint8Array>
  read: string[]
  /** Warnings from outside the compiler, such as a missing scene. */
  problems: string[]
}

async function compileConfiguredDeck(plan: DeckEntry, output: string, short: boolean): Promise<CompileOutput> {
  const path = resolveArticlePath(plan)
  const { source, sourceWarnings, embedded } = await readSource(path, plan.article)
  const { find, files, requestedPaths: asked } = createImageLookup(path, output, embedded)
  const findText = createTextLookup(path)
  const customSlides = createSlideLookup(path, output)
  const fonts = createFontLookup(path, output)
  const assets = collectAssetRequests(source, plan.article, findText)
  const fromConfig = await resolveConfigIllustrations(plan, projectRoot, assets.requests)
  const fromDirectives = await resolveArticleIllustrations(assets.requests, plan.article, plan.language, {
    planned: Object.values(plan.slides ?? {}),
    findText,
    site: assets.site,
  })
  const drawn = await renderArticleDiagrams(assets.diagrams, plan.article, output)
  const illustrations = new Map([...fromConfig.illustrations, ...fromDirectives.illustrations])
  const deck = compile(source, {
    file: plan.article,
    plan,
    illustrations,
    diagrams: drawn.diagrams,
    findImage: find,
    findText,
    findSlide: customSlides.find,
    findFont: fonts.find,
    short,
    headmatter: getAddonHeadmatter(output),
  })
  return {
    article: plan.article,
    source: path,
    deck,
    output,
    images: new Map([...files, ...drawn.files, ...customSlides.files, ...fonts.files]),
    read: [...customSlides.dependencies, ...fonts.dependencies, ...asked],
    problems: [
      ...sourceWarnings,
      ...customSlides.warnings,
      ...fromConfig.problems,
      ...fromDirectives.problems,
      ...drawn.problems,
    ],
  }
}

export interface ArticleOptions {
  /** Folder for the deck and its images. */
  outDir: string
  /** File name of the deck. Defaults to the article's. */
  name?: string
  /** Applies only to an article that the project's deck.config.ts lists. */
  short?: boolean
  /** Language code, used if the article declares none. */
  language?: string
  warnIfNoLanguage?: boolean
  /** Target length of the talk. */
  minutes?: number
  /** Compile without writing anything. */
  check?: boolean
  /** Extra Slidev headmatter. */
  headmatter?: { [key: string]: Json }
}

/**
 * Compiles an article to NAME.md in a folder, with its images in images/. Applies its entry in the project's
 * deck.config.ts, if there is one.
 * @throws {ArticleError} if the article is invalid
 * @throws UserError if the language code is invalid
 */
export async function compileArticle(
  article: string,
  { outDir, name, short, language: lang, warnIfNoLanguage: tellLanguage, minutes, headmatter, check }: ArticleOptions,
): Promise<CompiledDeck> {
  const language = lang === undefined ? undefined : parseLanguageTag(lang)
  if (lang !== undefined && !language)
    throw new UserError(`invalid --lang "${lang}". Use a language code such as fr or pt-BR`)
  const path = resolve(article)
  const output = join(resolve(outDir), name ?? `${basename(article, extname(article))}.md`)
  if (resolveRealPath(output) === resolveRealPath(path))
    throw new ArticleError(article, 1, 'the deck would overwrite its article. Choose another folder with --output')
  const { source, sourceWarnings, embedded } = await readSource(path, article)
  if (!check) assertCanOverwrite(output, DECK_FORMAT)
  const { find, files, requestedPaths: asked } = createImageLookup(path, output, embedded)
  const findText = createTextLookup(path)
  const customSlides = createSlideLookup(path, output)
  const fonts = createFontLookup(path, output)
  const assets = collectAssetRequests(source, article, findText)
  const plan = await findProjectDeck(article)
  const { illustrations, problems } = await resolveArticleIllustrations(
    assets.requests,
    article,
    plan?.language ?? assets.language ?? language ?? 'en',
    { planned: Object.values(plan?.slides ?? {}), findText, site: assets.site },
  )
  if (plan) {
    const sceneLanguage = knownLanguage(plan.language)
    const fromConfig = await resolveConfigIllustrations(
      { ...plan, language: sceneLanguage },
      projectRoot,
      assets.requests,
    )
    fromConfig.illustrations.forEach((illustration, key) => illustrations.set(key, illustration))
    problems.push(...fromConfig.problems)
  }
  const drawn = await renderArticleDiagrams(assets.diagrams, article, output)
  const drawings = [...drawn.files.values()].map(bytes => Buffer.from(bytes).toString())
  const art = illustrations.has('cover') ? undefined : createCoverArt(drawings, source, assets.passages)
  if (art) {
    illustrations.set('cover', art.cover)
    drawn.files.set(join(dirname(output), 'images', `${art.name}.svg`), Buffer.from(art.svg))
  }
  const deck = withArticlePath(article, source, () =>
    compile(source, {
      file: basename(article),
      plan,
      short: plan && short,
      language,
      minutes,
      illustrations,
      diagrams: drawn.diagrams,
      findImage: find,
      findText,
      findSlide: customSlides.find,
      findFont: fonts.find,
      headmatter: { ...getAddonHeadmatter(output), ...getPartColourHeadmatter(drawn), ...headmatter },
    }),
  )
  if (deck.isLanguageGuessed && tellLanguage) problems.unshift(...getMissingLanguageWarnings(article, source))
  const compiled = {
    article,
    source: path,
    deck,
    output,
    images: new Map([...files, ...drawn.files, ...customSlides.files, ...fonts.files]),
    read: [...customSlides.dependencies, ...fonts.dependencies, ...asked],
    problems: [...sourceWarnings, ...customSlides.warnings, ...problems, ...drawn.problems],
  }
  if (!check) await writeDecks([getDeckFiles(compiled)])
  return toCompiledDeck(compiled)
}

/** The colours of diagram nodes, so that tables and code can use the same ones. */
function getPartColourHeadmatter({ colours }: ArticleDiagrams): { [key: string]: Json } {
  return Object.keys(colours).length > 0 ? { parts: colours } : {}
}

/** Makes diagnostics use the path from the command line. The slides contain only the file name. */
function withArticlePath(article: string, source: string, runCompiler: () => Deck): Deck {
  try {
    const deck = runCompiler()
    const warnings = deck.warnings.map(warning =>
      warning.file === basename(article) ? locateInDocument({ ...warning, file: article }, source) : warning,
    )
    return { ...deck, warnings }
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    throw Object.assign(new ArticleError(article, error.line, error.message), { cause: error })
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

async function assertFresh(compiled: CompileOutput[]): Promise<void> {
  for (const { deck, output } of compiled) {
    const committed = existsSync(output) ? await readFile(output, 'utf8') : ''
    if (committed !== deck.text)
      throw new UserError(`${relative(projectRoot, output)} is out of date. Run "npm run deck" and commit the result`)
  }
}

function getDeckFiles({ source, deck, output, images, read }: CompileOutput): DeckFiles {
  return { path: output, text: deck.text, assets: images, inputs: [source, ...read] }
}

function toCompiledDeck({ article, deck, output, read, problems }: CompileOutput): CompiledDeck {
  const { language, title, slides, minutes, warnings, notices } = deck
  return {
    entry: output,
    article,
    language,
    title,
    slides: slides.length,
    minutes,
    dependencies: read,
    warnings: sortWarnings([...problems, ...warnings.map(formatDiagnostic)]),
    notices: notices.map(({ line, message }) => formatDiagnostic({ file: article, line, message: `note: ${message}` })),
  }
}
