import type { DeckReading } from '../reading-view/prepare-from-deck.ts'
import type { Site, SiteDeck } from './site.ts'
import { copyFile, cp } from 'node:fs/promises'
import { join, resolve } from 'node:path'
/** Everything that a site has in addition to Slidev's output. */
import extension from '#extension'
import { exportPdf } from '../pdf/export-pdf.ts'
import { withProgress } from '../progress.ts'
import { SHARE_IMAGE } from '../reading-view/page.ts'
import { preloadBrowser } from '../shared-browser.ts'
import { waitForAll } from '../wait-for-all.ts'
import { buildReadingView } from './build-reading-view.ts'
import { writeServiceWorker } from './generate-service-worker.ts'
import { SLIDES_PDF } from './site-paths.ts'
import { getDeckAddress, getDeckFolder, getPlaygroundUrl } from './site.ts'
import { writeStartPage } from './start-page.ts'
import { writeFirstPage } from './write-first-page.ts'

/**
 * Prints a deck's PDF, and inlines its first slide once Slidev has built it.
 * @param deck the deck
 * @param site its site
 * @param built resolves to the folder of Slidev's output
 * @param pages the folder for the PDF
 */
async function finishDeck(deck: SiteDeck, site: Site, built: Promise<string>, pages: string): Promise<void> {
  const { entry, language, pdf = true, title } = deck
  const out = join(pages, getDeckFolder(deck, site), SLIDES_PDF)
  if (pdf)
    await withProgress(`Printing the slides of "${title}"`, () =>
      exportPdf({ entry, out, site: built, onWarning: site.onWarning }),
    )
  const address = getDeckAddress(deck, site)
  await writeFirstPage(await built, resolve(entry), { language, pdf: pdf ? SLIDES_PDF : undefined, address })
}

async function buildDeckReading(deck: SiteDeck, site: Site, out: string): Promise<DeckReading | undefined> {
  const { article, title, pdf = true } = deck
  if (article === undefined) return undefined
  const context = { ...site, address: getDeckAddress(deck, site), pdf }
  return withProgress(`Building the reading view of "${title}"`, () =>
    buildReadingView({ ...deck, article }, join(out, getDeckFolder(deck, site)), context),
  )
}

/**
 * Completes a site while Slidev builds its decks.
 * @param site what to build
 * @param out the site's folder
 * @param slidevBuilds one per deck, which resolves to its folder
 */
export async function buildPages(site: Site, out: string, slidevBuilds: readonly Promise<string>[]): Promise<void> {
  const { decks, address, hasPlayground } = site
  // A separate folder, because Slidev empties its own, and a deck's service worker lists everything in it.
  const pages = `${out}-pages`
  await preloadBrowser()
  // The editor goes first: by the time that the other pages need the scenes, Slidev has simulated and cached them.
  if (decks.length > 1)
    await withProgress('Building the web editor', async () => (await import('./copy-editor.ts')).copyEditor(pages))

  const hooks = await extension.loadSite?.()
  let shared: string[] = []
  const readings: (DeckReading | undefined)[] = []
  async function finishDecks() {
    for (const [index, deck] of decks.entries()) await finishDeck(deck, site, slidevBuilds[index]!, pages)
  }
  async function buildOtherPages() {
    for (const deck of decks) readings.push(await buildDeckReading(deck, site, pages))
    shared = ((await hooks?.writePlayground(site, pages)) ?? []).map(file => getPlaygroundUrl(site) + file)
  }
  await waitForAll([finishDecks(), buildOtherPages()])

  for (const deck of decks) await writeServiceWorker(resolve(out, getDeckFolder(deck, site)), { shared })
  await cp(pages, out, { recursive: true })
  if (decks.length === 1) return
  await writeStartPage(out, decks, readings, {
    url: address,
    countExercises: hasPlayground ? hooks?.countExercises : undefined,
  })
  await copyFile(join(out, decks[0]!.language, 'cover.png'), join(out, SHARE_IMAGE))
  await writeServiceWorker(out, { flat: true })
}
