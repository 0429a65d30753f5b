/** What a deck's part of a site depends on, besides Podium's own files. */
import type { CacheKey } from '#base/cache'
import type { Site, SiteDeck } from './site.ts'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import process from 'node:process'
import { isDeepStrictEqual } from 'node:util'
import { hashContent, hashFiles, hashRelativeFiles, listFilesRecursively } from '#base/cache'
import { projectRoot } from '#base/paths'
import extension from '#extension'
import { isUneditedDeck } from '../deck/write-decks.ts'
import { isLoadableUrl } from '../export/pdf/prebuilt/supported-settings.ts'
import { hashSources } from '../installation-hash.ts'
import { getPublishedSource } from '../reading-view/published-source.ts'
import { MANIFEST_FILE } from '../safe-write/generated-files-manifest.ts'
import { findTalkDeck, listTalkCaptions } from '../slidev/borrow-captions.ts'
import { readRestored, readSlides } from '../slidev/restore-deck.ts'
import { stripNotes } from '../slidev/strip-notes.ts'
import { isStub, listStubs } from '../slidev/stubs.ts'

export interface DeckInputs {
  /** Of Slidev's build, the slides' PDFs and the prerendered first page. */
  slides: unknown
  /** Of the reading view and the downloads. */
  pages: unknown
  /** False once one of the files has been saved. */
  areUnchanged: () => Promise<boolean>
}

/** Where a custom slide can import: a script, a style or a dynamic import. Its text and its scenes' frames can't. */
const RE_CODE = /<(script|style)\b[\s\S]*?<\/\1|\bimport\s*\([^)]*/gi
/** An import from outside the deck's folder, other than Vue. */
const RE_MODULE_IMPORT = /(?<!["'])\b(?:from|import)\s*\(?["'](?!\.\/|vue["'])/

/** What no deck in a clone loads: outputs, logs, and the hidden files of other tools. */
const RE_IGNORED_NAME = /^(?:node_modules|dist)$|^\.(?!env)|\.(?:log|out|pdf|pptx|potx)$/

/** The talk's decks are compiled in place in a clone. Every other deck has a folder of its own. */
function isInClone(entry: string): boolean {
  return dirname(entry) === resolve(projectRoot)
}

function listCompiledFiles(entry: string): string[] {
  const folder = dirname(entry)
  if (!isInClone(entry)) return listFilesRecursively([folder])
  return [...listFilesRecursively([entry, join(folder, 'images'), join(folder, 'own')]), ...listStubs(folder)]
}

/** Slidev finds layouts, styles and configs beside the deck by name, and they may import any file of the clone. */
function hashClone({ decks }: Site): string {
  const isOutput = (path: string) => decks.some(({ entry }) => entry === path) || existsSync(join(path, MANIFEST_FILE))
  const names = readdirSync(projectRoot).filter(name => !RE_IGNORED_NAME.test(name))
  return hashSources(names.filter(name => !isOutput(resolve(projectRoot, name))))
}

const isCustomSlide = (file: string): boolean => file.endsWith('.slide.md')

function hasModuleImport(slideFile: string): boolean {
  return [...readFileSync(slideFile, 'utf8').matchAll(RE_CODE)].some(([code]) => RE_MODULE_IMPORT.test(code))
}

/** The renderer accepts only slides that use no other files than their images and scenes. */
async function isSelfContained(entry: string): Promise<boolean> {
  const folder = dirname(entry)
  const slides = await readSlides(entry)
  // Its styles embed the logo, wherever that is.
  const logo: string | undefined = slides[0]?.frontmatter.look?.logo
  if (logo && !isLoadableUrl(logo, folder)) return false

  const { inspectPrintDeck } = await import('../export/pdf/prebuilt/create-print-deck.ts')
  return (await inspectPrintDeck(slides, folder)) !== undefined
}

/** A deck that loads the author's modules, theme or addons may use any other file, and so may an edit by hand. */
export async function hasKnownInputs({ entry, dependencies, config }: SiteDeck): Promise<boolean> {
  const { theme = 'default', addons } = config?.headmatter ?? {}
  if (!dependencies || theme !== 'default' || addons) return false
  if (listCompiledFiles(entry).some(file => isStub(file) || (isCustomSlide(file) && hasModuleImport(file))))
    return false

  return isUneditedDeck(readFileSync(entry)) || isSelfContained(entry)
}

/** Hashes the compiled files as Slidev reads them. */
async function hashSlideFiles({ entry }: SiteDeck, { notes }: Site): Promise<string[]> {
  const files = listCompiledFiles(entry)
  const isMarkdown = (file: string) => file === entry || isCustomSlide(file)

  const hashes: string[] = []
  for (const file of files.filter(isMarkdown)) {
    const text = await readRestored(file)
    hashes.push(relative(dirname(entry), file), hashContent(notes ? text : stripNotes(text, file)))
  }

  // The manifest has checksums of the custom slides, with their notes.
  const assets = files.filter(file => !isMarkdown(file) && basename(file) !== MANIFEST_FILE)
  return [...hashes, hashRelativeFiles(dirname(entry), assets)]
}

function listSources({ entry, path, dependencies = [], language }: SiteDeck): string[] {
  const talk = findTalkDeck(language)
  return [path ?? entry, ...dependencies, ...(talk ? [talk] : [])]
}

/** Unlike their hash, these also change when a file is saved and then restored. */
function listSaveTimes(deck: SiteDeck): (number | undefined)[] {
  return [deck.entry, ...listSources(deck)].map(path =>
    existsSync(path) ? statSync(path, { throwIfNoEntry: false })?.ctimeMs : undefined,
  )
}

/** The hashes of the deck's sources and of its compiled files cover them. */
type HashedField = 'entry' | 'text' | 'path' | 'dependencies' | 'outline' | 'edits' | 'downloads'

/** They reach the slides only through the compiled files. */
type PageField = 'citedArticle' | 'config'

function describeDeck(deck: SiteDeck): CacheKey<SiteDeck, HashedField | PageField> {
  const { article, lesson, language, title, pdf } = deck
  return { article, lesson, language, title, pdf }
}

/** A deck reads `playgrounds` only through `hasPlayground`. */
function describeSite(site: Site, { lesson }: SiteDeck): CacheKey<Site, 'playgrounds' | 'hasEditor' | 'onWarning'> {
  const { decks, course, address, notes, hasPlayground } = site
  return {
    // A lesson doesn't depend on the other lessons.
    decks: lesson ? undefined : decks.map(({ language }) => language),
    course: course !== undefined,
    address,
    notes,
    hasPlayground,
  }
}

/** The inputs of both the slides and the pages. */
async function listSharedInputs(deck: SiteDeck, site: Site): Promise<unknown> {
  const hooks = await extension.loadSite?.()
  return {
    scenes: await hooks?.hashProjectScenes(),
    captions: listTalkCaptions(deck.language),
    clone: isInClone(deck.entry) ? hashClone(site) : undefined,
    deck: describeDeck(deck),
    site: describeSite(site, deck),
    variables: Object.entries(process.env).filter(([name]) => name.startsWith('VITE_') || name === 'PODIUM_RENDERER'),
  }
}

/**
 * Call it before the build, during which Slidev adds its own files to the deck's folder.
 * @returns undefined if the deck may use any file
 */
export async function readDeckInputs(deck: SiteDeck, site: Site): Promise<DeckInputs | undefined> {
  if (!(await hasKnownInputs(deck))) return undefined

  const readState = async () => ({
    saveTimes: listSaveTimes(deck),
    sources: hashFiles(listSources(deck)),
    shared: await listSharedInputs(deck, site),
  })
  const state = await readState()
  const { entry, config } = deck
  const compiled = hashRelativeFiles(dirname(entry), listCompiledFiles(entry))

  return {
    // UnoCSS scans only an edited deck.
    slides: [state.shared, await hashSlideFiles(deck, site), isUneditedDeck(readFileSync(entry))],
    pages: [state.shared, state.sources, compiled, config, getPublishedSource(deck)],
    areUnchanged: async () => isDeepStrictEqual(state, await readState()),
  }
}
