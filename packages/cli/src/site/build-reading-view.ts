import type { LessonContents } from '#client/site'
import type { DeckReading, ReadableDeck } from '../reading-view/prepare-from-deck.ts'
import type { Site, SiteDeck } from './site.ts'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { hashContent, hashRelativeFiles, listFilesRecursively } from '#base/cache'
import { resolveLanguage } from '#client/messages'
import { waitForAll } from '../export/wait-for-all.ts'
import { writeReadingView } from '../reading-view/build.ts'
import { renderHandout } from '../reading-view/handout.ts'
import { createLessonContents, listChapterIds } from '../reading-view/lesson-contents.ts'
import { SHARE_IMAGE } from '../reading-view/page.ts'
import { prepareDeckReading } from '../reading-view/prepare-from-deck.ts'
import { printHandout } from '../reading-view/print-handout.ts'
import { runCachedStep } from './cached-step.ts'
import { writePreviewImage } from './link-preview-images.ts'
import { renderSiteHeader } from './render-site-header.ts'
import { getLocalizedPageName, HANDOUT_FILES, NOTES_PDF, READING_FOLDER } from './site-paths.ts'
import { getDeckAddress, getDeckFolder, getDeckPage, getPlaygroundUrl } from './site.ts'

/** Prints the handouts only if their page or its files have changed, which an edit of a note doesn't do. */
async function writeHandouts(deck: SiteDeck, prepared: DeckReading, out: string): Promise<void> {
  const { reading, context, files } = prepared
  const page = hashContent(renderHandout(reading, context, 'a4', 'letter'))
  const inputs = [page, context.address, [...files].map(([name, bytes]) => [name, hashContent(bytes)])]
  const build = (folder: string) =>
    printHandout(prepared, { a4: join(folder, HANDOUT_FILES.a4), letter: join(folder, HANDOUT_FILES.letter) })

  await runCachedStep(deck, { name: 'handout', inputs, build }, out)
}

/** The folder of the reading view is all that the preview can load. */
async function writePreview(deck: SiteDeck, view: string): Promise<void> {
  const { language } = deck
  const inputs = [language, hashRelativeFiles(view, listFilesRecursively([view]))]
  const build = (folder: string) => writePreviewImage(view, { path: '', image: join(folder, SHARE_IMAGE), language })

  await runCachedStep(deck, { name: 'preview', inputs, build }, view)
}

async function writeView(deck: SiteDeck, prepared: DeckReading, folder: string): Promise<void> {
  await writeReadingView(prepared, folder)
  for (const [name, bytes] of prepared.files) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), bytes)
  }
  await writePreview(deck, folder)
}

/**
 * Writes a deck's reading view into a subfolder, and prints its handouts. Pass the contents to `resolvePdfPages` once
 * the slides are printed.
 */
export async function buildReadingView(
  deck: SiteDeck & ReadableDeck,
  site: Site,
  out: string,
): Promise<LessonContents> {
  const { hasPlayground } = site
  const { pdf = true } = deck
  const address = getDeckAddress(deck, site)
  const cluster = `../${getPlaygroundUrl(site)}${getLocalizedPageName(resolveLanguage(deck.language))}`
  const reading = await prepareDeckReading(deck, {
    address: address && `${address}${READING_FOLDER}`,
    links: {
      slides: '../',
      ...(hasPlayground && { cluster }),
      ...(pdf && { paper: `../${HANDOUT_FILES.a4}` }),
      ...(pdf && site.notes && { notes: `../${NOTES_PDF}` }),
    },
  })
  const folder = resolve(out, READING_FOLDER)
  const header = renderSiteHeader(getDeckPage(deck, site, 'read'))
  const location = { lesson: deck.lesson?.name ?? '', folder: getDeckFolder(deck, site) }
  const contents = createLessonContents(reading, location)
  const listedChapters = site.course ? undefined : contents.chapters
  const context = { ...reading.context, header, chapterIds: listChapterIds(reading), listedChapters }

  // The handouts take longest, so Chromium prints them while the reading view is written.
  await waitForAll([pdf && writeHandouts(deck, reading, out), writeView(deck, { ...reading, context }, folder)])
  return contents
}
