import type { LessonContents, SearchIndex, SiteData } from '#client/site'
import type { BrandingConfig } from '#client/themes'
import type { Lesson } from './create-table-of-contents.ts'
import type { HomeSection } from './render-home-page.ts'
import type { CourseIndex, Site } from './site.ts'
import { existsSync } from 'node:fs'
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { hashContent } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { getReadingLink } from '#client/site'
import { generateThemeCss, paintLogo, resolveTheme } from '#client/themes'
import { SHARE_IMAGE } from '../reading-view/page.ts'
import { readTrimmedLogo } from '../slidev/branding-plugin.ts'
import { createMessageCatalogsPlugin } from '../slidev/message-catalogs-plugin.ts'
import { readSlides } from '../slidev/restore-deck.ts'
import { listPageCodePoints, subsetFontFaces } from '../slidev/subset-fonts.ts'
import { getCachedBuild } from '../vite/cached-build.ts'
import { buildForProduction } from '../vite/production-build.ts'
import { addWorkerSettings } from './add-worker-settings.ts'
import { createTableOfContents, selectLessons } from './create-table-of-contents.ts'
import { writeServiceWorker } from './generate-service-worker.ts'
import { renderHomePage } from './render-home-page.ts'
import { renderNotFoundPage } from './render-not-found-page.ts'
import {
  EDITOR_FOLDER,
  HANDOUT_FILES,
  LOGO_STYLES,
  NOT_FOUND_PAGE,
  PLAYGROUND_FOLDER,
  READING_FOLDER,
  SEARCH_INDEX,
  SITE_SCRIPT,
} from './site-paths.ts'
import { getDeckFolder, getHomePath, getRootUrl } from './site.ts'
import { addTrailingSlashScripts } from './trailing-slash.ts'
import { listAliasFolders, writeRedirects } from './write-redirects.ts'

interface Headmatter {
  look?: BrandingConfig
  author?: string
  credit?: unknown
  colorSchema?: string
}

async function readHeadmatter(entry: string | undefined): Promise<Headmatter> {
  return entry === undefined ? {} : ((await readSlides(entry))[0]?.frontmatter ?? {})
}

/** A classic script, which also runs from a file: URL. It doesn't depend on the site, so its build is cached. */
async function readClientBundle(): Promise<string> {
  const build = (outDir: string) =>
    buildForProduction({
      configFile: false,
      root: resolveProjectPath('packages/client/src/site'),
      logLevel: 'silent',
      publicDir: false,
      plugins: [createMessageCatalogsPlugin()],
      build: {
        outDir,
        emptyOutDir: false,
        target: 'es2022',
        modulePreload: false,
        rollupOptions: {
          input: resolveProjectPath('packages/client/src/site/main.ts'),
          output: { format: 'iife', entryFileNames: SITE_SCRIPT },
        },
      },
    })
  return readFile(join(await getCachedBuild({ name: 'site', build }), SITE_SCRIPT), 'utf8')
}

async function describeLanguage(site: Site, lessons: readonly Lesson[], index: CourseIndex): Promise<HomeSection> {
  const contents = createTableOfContents(site, lessons, index)
  if (site.course) return { contents, description: index.description, author: index.author }
  const { deck, contents: lesson } = selectLessons(lessons, index.language)[0]!
  const folder = getDeckFolder(deck, site)
  const { author, credit } = await readHeadmatter(deck.entry)

  return {
    contents,
    description: lesson?.description,
    author,
    credit: typeof credit === 'string' ? credit : undefined,
    cover: lesson?.cover,
    glossary: lesson?.glossary && getReadingLink(folder, lesson.glossary),
    handout: lesson && deck.pdf !== false ? folder + HANDOUT_FILES.a4 : undefined,
  }
}

/** Returns a page's style sheet with the tokens and the theme, to inline. */
async function readPageStyles(name: string, branding: BrandingConfig, fontFaces = ''): Promise<string> {
  const sheets = await Promise.all(
    ['packages/client/src/styles/tokens.css', `packages/client/src/site/${name}`].map(path =>
      readFile(resolveProjectPath(path), 'utf8'),
    ),
  )
  return [fontFaces, ...sheets, generateThemeCss(branding)]
    .join('\n')
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/\s+/g, ' ')
}

/** Writes the home page's font, subset to the text, and returns the page's CSS. */
async function writeHomeStyles(out: string, branding: BrandingConfig, text: string): Promise<string> {
  const fonts = new Map<string, string>()
  const inter = createRequire(import.meta.url).resolve('@fontsource-variable/inter/opsz.css')
  const faces = await subsetFontFaces(inter, await listPageCodePoints([text]), file => {
    // Eight digits of the hash mark it as immutable for the service worker.
    const name = `assets/home-${basename(file).replace(/(-[\da-f]{8})[\da-f]*\./, '$1.')}`
    fonts.set(name, file)
    return name
  })
  await mkdir(join(out, 'assets'), { recursive: true })
  for (const [name, file] of fonts) await copyFile(file, join(out, name))
  return readPageStyles('home.css', branding, faces)
}

/** Lists the folders that can have an index.html. */
function listPageFolders(site: Site): string[] {
  const deckFolders = site.decks.flatMap(deck => [getDeckFolder(deck, site), ...listAliasFolders(deck)])
  const views = ['', ...deckFolders].flatMap(folder => [folder, folder + READING_FOLDER])
  return [...views, PLAYGROUND_FOLDER, EDITOR_FOLDER]
}

/** Each deck and reading view has its own worker, so that a visitor downloads only the lessons that they open. */
async function writeServiceWorkers(out: string, site: Site, playgroundFiles: readonly string[]): Promise<void> {
  const root = getRootUrl(site)
  const folders = site.decks.map(deck => getDeckFolder(deck, site))
  const ignore = [READING_FOLDER, `${PLAYGROUND_FOLDER}/`, `${EDITOR_FOLDER}/`]
  const shared = playgroundFiles.map(file => `${root}${PLAYGROUND_FOLDER}/${file}`)
  for (const folder of folders) {
    await writeServiceWorker(join(out, folder), { root, ignore, shared })
    const reading = join(out, folder, READING_FOLDER)
    if (existsSync(reading)) await writeServiceWorker(reading, { root: `${root}../` })
  }
  if (root) await writeServiceWorker(out, { ignore: [...ignore, ...folders, ...site.decks.flatMap(listAliasFolders)] })
}

/**
 * Writes the files that depend on all of a site's decks: site.js, the search index, the home page, 404.html and the
 * service workers. Everything else must be in place.
 * @param out the site's folder
 * @param site what is built
 * @param contents one per deck, unless it has no article
 * @param playgroundFiles the playground's files that the decks load too
 */
export async function writeSharedFiles(
  out: string,
  site: Site,
  contents: readonly (LessonContents | undefined)[],
  playgroundFiles: readonly string[] = [],
): Promise<void> {
  const lessons = site.decks.map((deck, index): Lesson => ({ deck, contents: contents[index] }))
  const languages: CourseIndex[] = site.course ?? site.decks
  const sections = await Promise.all(languages.map(index => describeLanguage(site, lessons, index)))
  const entry = languages[0]?.entry
  const { look = {}, colorSchema } = await readHeadmatter(entry)
  const logo = entry && look.logo && readTrimmedLogo(join(dirname(entry), look.logo), look.logoShape ?? 1)
  const { light, dark } = resolveTheme(look.theme, look.colours)
  const data: SiteData = {
    home: getHomePath(site),
    hasLogo: Boolean(logo),
    accent: look.colours && [light['part-0']!, dark['part-0']!],
    translations: sections.map(({ contents }) => contents),
  }
  const index: SearchIndex = Object.fromEntries(
    lessons.map(({ deck, contents }) => [getDeckFolder(deck, site), contents?.passages ?? []]),
  )
  data.version = hashContent(JSON.stringify([data, index]))
  const page = renderHomePage(sections, {
    ...data,
    image: (site.address ?? './') + (data.home ? 'cover.png' : SHARE_IMAGE),
    style: await writeHomeStyles(out, look, JSON.stringify(sections)),
    hasEditor: site.hasEditor,
    isDark: colorSchema === 'dark',
  })
  const errorLook = { style: await readPageStyles('not-found.css', look), isDark: colorSchema === 'dark' }
  const notFoundPage = renderNotFoundPage({ ...languages[0]!, address: site.address, home: data.home, ...errorLook })

  await writeFile(join(out, NOT_FOUND_PAGE), notFoundPage)
  await writeFile(join(out, data.home || 'index.html'), page)
  await writeFile(join(out, SITE_SCRIPT), `{const PODIUM_SITE=${JSON.stringify(data)};\n${await readClientBundle()}}\n`)
  await writeFile(join(out, SEARCH_INDEX), JSON.stringify(index))
  await copyFile(resolveProjectPath('public/favicon.svg'), join(out, 'favicon.svg'))
  if (logo) {
    const css = `.site-logo { --logo-shape: ${logo.shape}; aspect-ratio: ${logo.shape}; ${paintLogo(logo)} }\n`
    await writeFile(join(out, LOGO_STYLES), css)
  }
  const first = selectLessons(lessons, languages[0]!.language)[0]!
  if (!data.home) await copyFile(join(out, getDeckFolder(first.deck, site), 'cover.png'), join(out, SHARE_IMAGE))
  if (site.course) await writeRedirects(out, site, first.deck)
  await addTrailingSlashScripts(out, listPageFolders(site))
  await writeServiceWorkers(out, site, playgroundFiles)
  await addWorkerSettings(out, site, errorLook)
}
