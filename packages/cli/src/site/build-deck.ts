import type { SlideInfo } from '@slidev/types'
import type { LessonContents } from '#client/site'
import type { DeckInputs } from './deck-inputs.ts'
import type { Site, SiteDeck, SiteFolders } from './site.ts'
import { cp } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { waitForAll } from '../export/wait-for-all.ts'
import { logWarning } from '../log/log.ts'
import { withProgress } from '../log/progress.ts'
import { resolvePdfPages } from '../reading-view/resolve-pdf-pages.ts'
import { getUnisolatedEnv } from '../safe-write/temporary-folder.ts'
import { loadSlides } from '../slidev/restore-deck.ts'
import { buildSlides } from '../slidev/slidev-process.ts'
import { getArticleTextEnv, renderArticleTexts, writeArticleTexts } from './article-texts.ts'
import { runCachedStep } from './cached-step.ts'
import { readDeckInputs } from './deck-inputs.ts'
import { READING_FOLDER, SLIDES_PDF } from './site-paths.ts'
import { getPlaygroundUrl } from './site.ts'

/** What the shared pages need to know about a deck. */
export interface BuiltDeck {
  /** A deck without an article has none. */
  contents?: LessonContents
}

const RE_SLIDE_LOCATION = /^.+?:\d+(?=: slide (\d+) )/

function getSiteEnv({ article, lesson, pdf = true }: SiteDeck, site: Site): NodeJS.ProcessEnv {
  const { decks, notes, hasPlayground } = site
  const languages = decks.length > 1 && !lesson ? decks.map(({ language }) => language) : []
  return {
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

/** A cached warning has the line on which its slide started at the time. */
function updateLocation(warning: string, slides: readonly SlideInfo[]): string {
  return warning.replace(RE_SLIDE_LOCATION, (location, number: string) =>
    String(slides[Number(number) - 1]?.frontmatter.source ?? location).replace(/-\d+$/, ''),
  )
}

async function runSlidev(deck: SiteDeck, site: Site, env: NodeJS.ProcessEnv, out: string) {
  const args = site.notes ? [] : ['--without-notes']
  const slidevBuild = withProgress(`Building the slides of "${deck.title}"`, async () => {
    await buildSlides(resolve(deck.entry), out, args, { ...getUnisolatedEnv(), ...env })
    return out
  })
  // Imported late, so that Playwright and the PDF libraries load while Slidev runs.
  const finishing = import('./finish-slides.ts').then(({ finishSlides }) => finishSlides(deck, site, out, slidevBuild))

  const [, pageSlides] = await waitForAll([slidevBuild, finishing])
  return pageSlides
}

/** Writes the slides, their PDFs, and the article's text for them. */
async function writeSlides(
  deck: SiteDeck,
  site: Site,
  inputs: DeckInputs | undefined,
  out: string,
): Promise<number[] | undefined> {
  const slides = await loadSlides(deck.entry)
  const texts = renderArticleTexts(slides)
  const env = { ...getSiteEnv(deck, site), ...(await getArticleTextEnv(texts)) }

  const pageSlides = await runCachedStep(
    deck,
    {
      name: 'slides',
      inputs: inputs && [inputs.slides, env],
      areInputsUnchanged: inputs?.areUnchanged,
      build: (folder, onWarning) => runSlidev(deck, { ...site, onWarning }, env, folder),
      onWarning: warning => (site.onWarning ?? logWarning)(updateLocation(warning, slides)),
    },
    out,
  )
  await writeArticleTexts(texts, out)
  return pageSlides
}

/** Writes the downloads, the reading view and the handouts. */
async function writePages(deck: SiteDeck, site: Site, out: string): Promise<LessonContents | undefined> {
  const { article, downloads = {}, entry, title } = deck
  for (const { href } of Object.values(downloads)) await cp(join(dirname(entry), href), join(out, href))
  if (article === undefined) return undefined

  const { buildReadingView } = await import('./build-reading-view.ts')
  return withProgress(`Building the reading view of "${title}"`, () =>
    buildReadingView({ ...deck, article }, site, out),
  )
}

/** Builds a deck's part of a site. It reuses the files that no edit has affected. */
export async function buildDeck(deck: SiteDeck, site: Site, out: SiteFolders): Promise<BuiltDeck> {
  const inputs = await readDeckInputs(deck, site)
  const build = (folder: string) => writePages(deck, site, folder)
  const [pageSlides, contents] = await waitForAll([
    writeSlides(deck, site, inputs, out.slides),
    runCachedStep(
      deck,
      { name: 'pages', inputs: inputs?.pages, areInputsUnchanged: inputs?.areUnchanged, build },
      out.pages,
    ),
  ])
  return { contents: contents && pageSlides ? resolvePdfPages(contents, pageSlides) : contents }
}
