/** What a deck's part of a site depends on, besides Podium's own files. */
import type { CacheKey } from '#base/cache'
import type { Site, SiteDeck } from './site.ts'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { hashFiles, hashRelativeFiles, listFilesRecursively } from '#base/cache'
import { projectRoot } from '#base/paths'
import extension from '#extension'
import { getBrowserStamp } from '../browser/environment-stamp.ts'
import { isUneditedDeck } from '../deck/write-decks.ts'
import { hashSources } from '../installation-hash.ts'
import { getPublishedSource } from '../reading-view/published-source.ts'
import { MANIFEST_FILE } from '../safe-write/generated-files-manifest.ts'
import { findTalkDeck } from '../slidev/borrow-captions.ts'
import { isStub, listStubs } from '../slidev/stubs.ts'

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

function hasModuleImport(slideFile: string): boolean {
  return [...readFileSync(slideFile, 'utf8').matchAll(RE_CODE)].some(([code]) => RE_MODULE_IMPORT.test(code))
}

/** A deck that is edited by hand, or that loads the author's modules, theme or addons, may use any other file. */
export function hasKnownInputs({ entry, dependencies, config }: SiteDeck): boolean {
  const { theme = 'default', addons } = config?.headmatter ?? {}
  if (!dependencies || theme !== 'default' || addons || !isUneditedDeck(readFileSync(entry))) return false

  return !listCompiledFiles(entry).some(file => isStub(file) || (file.endsWith('.slide.md') && hasModuleImport(file)))
}

/** Call it before the build, during which Slidev adds its own files to the deck's folder. */
export function hashCompiledDeck({ entry }: SiteDeck): string {
  return hashRelativeFiles(dirname(entry), listCompiledFiles(entry))
}

function listSources({ entry, path, dependencies = [], language }: SiteDeck): string[] {
  const talk = findTalkDeck(language)
  return [path ?? entry, ...dependencies, ...(talk ? [talk] : [])]
}

/** Unlike their hash, these also change when a file is saved and then restored. */
export function listSaveTimes(deck: SiteDeck): (number | undefined)[] {
  return listSources(deck).map(path =>
    existsSync(path) ? statSync(path, { throwIfNoEntry: false })?.ctimeMs : undefined,
  )
}

/** The hashes of the deck's sources and of its compiled files cover them. */
type HashedField = 'entry' | 'text' | 'path' | 'dependencies' | 'outline' | 'edits' | 'downloads'

function describeDeck(deck: SiteDeck): CacheKey<SiteDeck, HashedField> {
  const { article, config, lesson, language, title, pdf } = deck
  return { article, citedArticle: getPublishedSource(deck), config, lesson, language, title, pdf }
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

/** Returns the other inputs, as JSON. */
export async function listInputs(deck: SiteDeck, site: Site): Promise<unknown> {
  const hooks = await extension.loadSite?.()
  return {
    sources: hashFiles(listSources(deck)),
    scenes: await hooks?.hashProjectScenes(),
    clone: isInClone(deck.entry) ? hashClone(site) : undefined,
    deck: describeDeck(deck),
    site: describeSite(site, deck),
    variables: Object.entries(process.env).filter(([name]) => name.startsWith('VITE_') || name === 'PODIUM_RENDERER'),
    browser: await getBrowserStamp(),
  }
}
