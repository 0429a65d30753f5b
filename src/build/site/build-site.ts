import type { Site, SiteDeck } from './site.ts'
import { writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import extension from '#extension'
import { UserError } from '../../errors.ts'
import { buildSlides } from '../../slidev/node/slidev-process.ts'
import { withProgress } from '../progress.ts'
import { assertCanWriteFolder, writeOutputFolder } from '../safe-write/folder.ts'
import { readManifest } from '../safe-write/generated-files-manifest.ts'
import { statEntry } from '../safe-write/real-path.ts'
import { shareBrowser } from '../shared-browser.ts'
import { getUnisolatedEnv } from '../temporary-folder.ts'
import { waitForAll } from '../wait-for-all.ts'
import { listReleasedSiteFiles } from './list-legacy-site-files.ts'
import { HANDOUT_FILES, PLAYGROUND_FOLDER, READING_FOLDER, SLIDES_PDF } from './site-paths.ts'
import { getDeckFolder, getPlaygroundUrl } from './site.ts'

export interface SiteOptions {
  decks: SiteDeck[]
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

function getSlidevEnv({ article, pdf = true }: SiteDeck, site: Site): NodeJS.ProcessEnv {
  const { decks, notes, hasPlayground } = site
  const languages = decks.length > 1 ? decks.map(({ language }) => language) : []
  return {
    ...getUnisolatedEnv(),
    // Overrides the shell's value: a site is always a production build.
    NODE_ENV: 'production',
    VITE_PODIUM_LANGUAGES: languages.join(','),
    VITE_PODIUM_OFFLINE: 'yes',
    ...(hasPlayground && { VITE_PODIUM_PLAY: getPlaygroundUrl(site) }),
    ...(article !== undefined && { VITE_PODIUM_READ: `./${READING_FOLDER}` }),
    ...(!notes && { VITE_PODIUM_READERS: 'only' }),
    ...(site.address && { VITE_PODIUM_SITE: site.address }),
    ...(pdf && { VITE_PODIUM_PDF: SLIDES_PDF }),
  }
}

/**
 * Runs Slidev for one deck at a time, which leaves a core for the other pages.
 * @returns for each deck, a promise of its folder
 */
function startSlidevBuilds(site: Site, out: string): Promise<string>[] {
  const args = site.notes ? [] : ['--without-notes']
  let previous: Promise<unknown> = Promise.resolve()
  return site.decks.map(async deck => {
    const folder = resolve(out, getDeckFolder(deck, site))
    const build = () => buildSlides(resolve(deck.entry), folder, args, getSlidevEnv(deck, site))
    previous = previous.then(() => withProgress(`Building the slides of "${deck.title}"`, build))
    await previous
    return folder
  })
}

async function writeSite(site: Site, out: string): Promise<void> {
  const slidevBuilds = startSlidevBuilds(site, out)
  // Imported late, so that Vite, Playwright and the PDF libraries load while Slidev runs.
  const pages = import('./build-pages.ts').then(({ buildPages }) => buildPages(site, out, slidevBuilds))
  await waitForAll([...slidevBuilds, pages])
}

/** GitHub Pages runs Jekyll on a branch, and Jekyll drops the scripts whose names start with an underscore. */
async function disableJekyll(draft: string, out: string): Promise<void> {
  const name = '.nojekyll'
  const hasUsersOwn = statEntry(resolve(out, name)) && !readManifest(out)?.includes(name)
  if (!hasUsersOwn) await writeFile(resolve(draft, name), '')
}

const PAGE_FILES = ['index.html', 'sw.js']

/** The files with fixed names that a user's own files are most likely to collide with. */
function listExpectedFiles(decks: readonly SiteDeck[]): string[] {
  const deckFiles = decks.flatMap(({ language, article, pdf = true }) =>
    [
      ...PAGE_FILES,
      'cover.png',
      ...(pdf ? [SLIDES_PDF] : []),
      ...(article === undefined ? [] : PAGE_FILES.map(name => READING_FOLDER + name)),
      ...(article !== undefined && pdf ? Object.values(HANDOUT_FILES) : []),
    ].map(name => (decks.length > 1 ? `${language}/${name}` : name)),
  )
  const startFiles = decks.length > 1 ? [...PAGE_FILES, 'favicon.svg', 'share.png', 'start.css', 'start.js'] : []
  return [...deckFiles, ...startFiles, ...PAGE_FILES.map(name => `${PLAYGROUND_FOLDER}/${name}`)]
}

/** Rejects an unsafe output folder before the articles are compiled. */
export function assertCanWriteSite(out: string, articles: readonly string[]): void {
  assertCanWriteFolder({
    path: out,
    inputs: articles,
    expectedFiles: PAGE_FILES,
    listReleasedFiles: listReleasedSiteFiles,
  })
}

/**
 * Builds decks into a static site. A single deck is at the root. Several get one folder per language and a start page.
 * The output is replaced only after the whole build succeeds.
 * @throws UserError with Slidev's output if a deck doesn't build
 */
export async function buildSite(options: SiteOptions): Promise<void> {
  const { decks, out, base = './', notes = false, playground, onWarning } = options
  const address = parseBaseUrl(base)
  const hooks = await extension.loadSite?.()
  const hasPlayground = hooks !== undefined && (playground || (await hooks.needsPlayground(decks)))
  const output = { path: out, expectedFiles: listExpectedFiles(decks), listReleasedFiles: listReleasedSiteFiles }
  const site = { decks, address, notes, hasPlayground, onWarning }
  await writeOutputFolder(output, async draft => {
    await shareBrowser(() => writeSite(site, draft))
    await disableJekyll(draft, out)
  })
}
