import type { CourseIndex, Site, SiteDeck } from './site.ts'
import { mkdir, writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { UserError } from '#base/errors'
import { editorFileName } from '#editor'
import extension from '#extension'
import { shareBrowser } from '../browser/shared-browser.ts'
import { waitForAll } from '../export/wait-for-all.ts'
import { getPublishedSource } from '../reading-view/published-source.ts'
import { assertCanWriteFolder, writeOutputFolder } from '../safe-write/folder.ts'
import { readManifest } from '../safe-write/generated-files-manifest.ts'
import { statEntry } from '../safe-write/real-path.ts'
import { buildDecks } from './build-decks.ts'
import { keepUsersNotFoundPage } from './keep-users-not-found-page.ts'
import {
  EDITOR_FOLDER,
  HANDOUT_FILES,
  PLAYGROUND_FOLDER,
  READING_FOLDER,
  SEARCH_INDEX,
  SITE_SCRIPT,
  SLIDES_PDF,
} from './site-paths.ts'
import { getDeckFolder, getHomePath, getRootUrl } from './site.ts'

export interface SiteOptions {
  decks: SiteDeck[]
  /** For decks that are lessons. */
  course?: CourseIndex[]
  /** Output folder. Only files from an earlier build are replaced. */
  out: string
  /**
   * The public URL, such as `https://example.org/talks/k8s/`. It is used only for link previews: the site works at any
   * URL.
   */
  base?: string
  /** Publishes the speaker notes. */
  notes?: boolean
  /** Called when a slide or a PDF lacks content. Defaults to printing the warning. */
  onWarning?: (warning: string) => void
  /** Includes the cluster playground even if no deck has a scene, a recording or an exercise. */
  playground?: boolean
  /** Includes the web editor. */
  editor?: boolean
}

/**
 * Returns the base if it is an absolute URL. A bare path has no effect, because all links are relative.
 * @throws UserError unless it is a path or URL that ends with a slash
 */
function parseBaseUrl(base: string): string | undefined {
  const [, host, path] = /^(https?:\/\/[\w.:-]+)?(\/(?:[\w.~%-]+\/)*|\.\/)$/.exec(base) ?? []
  if (!path || (host && path === './'))
    throw new UserError(
      `invalid --base "${base}". Use a URL or path that ends in a slash, such as /talks/ or https://example.org/talks/`,
    )
  return host && base
}

async function writeSite(site: Site, out: string): Promise<void> {
  // A separate folder, because Slidev empties its own, and a deck's service worker lists everything in it.
  const pages = `${out}-pages`
  // Concurrent copies would each try to create it.
  await mkdir(pages)
  const decks = buildDecks(site, { slides: out, pages })
  // Imported late, so that Vite, Playwright and the PDF libraries load while Slidev runs.
  const shared = import('./build-pages.ts').then(({ buildPages }) => buildPages(site, { slides: out, pages }, decks))
  await waitForAll([decks, shared])
}

/** GitHub Pages runs Jekyll on a branch, and Jekyll drops the scripts whose names start with an underscore. */
async function disableJekyll(draft: string, out: string): Promise<void> {
  const name = '.nojekyll'
  const hasUsersOwn = statEntry(resolve(out, name)) && !readManifest(out)?.includes(name)
  if (!hasUsersOwn) await writeFile(resolve(draft, name), '')
}

const PAGE_FILES = ['index.html', 'sw.js']

/** The files with fixed names that a user's own files are most likely to collide with. */
function listExpectedFiles({ decks, editor }: SiteOptions): string[] {
  const deckFiles = decks.flatMap(deck => {
    const { article, pdf = true } = deck
    return [
      ...PAGE_FILES,
      'cover.png',
      ...(pdf ? [SLIDES_PDF] : []),
      ...(article === undefined ? [] : PAGE_FILES.map(name => READING_FOLDER + name)),
      ...(article !== undefined && pdf ? Object.values(HANDOUT_FILES) : []),
    ].map(name => getDeckFolder(deck, { decks }) + name)
  })
  const homeFiles = getRootUrl({ decks }) ? [...PAGE_FILES, 'share.png'] : [getHomePath({ decks })]
  const sharedFiles = [...homeFiles, 'favicon.svg', SITE_SCRIPT, SEARCH_INDEX]
  const editorFiles = editor ? [editorFileName, ...PAGE_FILES.map(name => `${EDITOR_FOLDER}/${name}`)] : []
  return [...deckFiles, ...sharedFiles, ...editorFiles, ...PAGE_FILES.map(name => `${PLAYGROUND_FOLDER}/${name}`)]
}

/** Rejects an unsafe output folder before the articles are compiled. */
export function assertCanWriteSite(out: string, articles: readonly string[]): void {
  assertCanWriteFolder({ path: out, inputs: articles, expectedFiles: PAGE_FILES })
}

/**
 * Builds decks into a static site. A single deck is at the root. Several get one folder per language or lesson.
 * The output is replaced only after the whole build succeeds.
 * @throws UserError with Slidev's output if a deck doesn't build
 */
export async function buildSite(options: SiteOptions): Promise<void> {
  const { decks, course, out, base = './', notes = false, playground, editor, onWarning } = options
  const address = parseBaseUrl(base)
  const hooks = await extension.loadSite?.()
  const published = decks.map(deck => ({ ...deck, citedArticle: getPublishedSource(deck) }))
  const playgrounds = hooks ? await Promise.all(published.map(hooks.describePlayground)) : []
  hooks?.assertUniqueExercises(playgrounds)
  const hasPlayground = hooks !== undefined && (playground || playgrounds.some(({ isNeeded }) => isNeeded))
  const output = { path: out, expectedFiles: listExpectedFiles(options) }
  const site = { decks, course, address, notes, hasEditor: editor, hasPlayground, playgrounds, onWarning }
  await writeOutputFolder(output, async draft => {
    await shareBrowser(() => writeSite(site, draft))
    await disableJekyll(draft, out)
    await keepUsersNotFoundPage(draft, out, decks[0]!)
  })
}
