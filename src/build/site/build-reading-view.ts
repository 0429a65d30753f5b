import type { LessonContents } from '../../site/table-of-contents.ts'
import type { DeckReading, ReadableDeck } from '../reading-view/prepare-from-deck.ts'
import type { DeckListing } from './start-page.ts'
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { knownLanguage } from '../../locales/translate.ts'
import { writeReadingView } from '../reading-view/build.ts'
import { createLessonContents } from '../reading-view/lesson-contents.ts'
import { SHARE_IMAGE } from '../reading-view/page.ts'
import { prepareDeckReading } from '../reading-view/prepare-from-deck.ts'
import { printHandout } from '../reading-view/print-handout.ts'
import { waitForAll } from '../wait-for-all.ts'
import { writeServiceWorker } from './generate-service-worker.ts'
import { writePreviewImage } from './link-preview-images.ts'
import { getLocalizedPageName, HANDOUT_FILES, PLAYGROUND_FOLDER, READING_FOLDER } from './site-paths.ts'
import { getLanguageName } from './start-page.ts'

interface ReadingViewContext extends Partial<Pick<LessonContents, 'lesson' | 'folder'>> {
  /** The deck's public URL. */
  address?: string
  pdf: boolean
  /** All decks of the site. */
  decks: readonly DeckListing[]
  hasPlayground: boolean
}

/**
 * Writes a deck's reading view into a subfolder, and prints its handouts. Pass the contents to `resolvePdfPages` once
 * the slides are printed.
 */
export async function buildReadingView(
  deck: DeckListing & ReadableDeck,
  out: string,
  context: ReadingViewContext,
): Promise<DeckReading & { contents: LessonContents }> {
  const { address, pdf, decks, hasPlayground, lesson = '' } = context
  const deckFolder = context.folder ?? (decks.length > 1 ? `${deck.language}/` : '')
  const others = decks
    .filter(({ language }) => language !== deck.language)
    .map(({ language }) => ({
      language,
      name: getLanguageName(language),
      address: `../../${language}/${READING_FOLDER}`,
    }))
  const cluster = `../${deckFolder && '../'}${PLAYGROUND_FOLDER}/${getLocalizedPageName(knownLanguage(deck.language))}`
  const reading = await prepareDeckReading(deck, {
    address: address && `${address}${READING_FOLDER}`,
    links: {
      slides: '../',
      others,
      ...(hasPlayground && { cluster }),
      ...(pdf && { paper: `../${HANDOUT_FILES.a4}` }),
    },
  })
  const folder = resolve(out, READING_FOLDER)
  await writeReadingView(reading, folder)
  for (const [name, bytes] of reading.files) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), bytes)
  }
  await writeServiceWorker(folder)
  await waitForAll([
    pdf && printHandout(reading, { a4: join(out, HANDOUT_FILES.a4), letter: join(out, HANDOUT_FILES.letter) }),
    writePreviewImage(folder, { path: '', image: SHARE_IMAGE, language: deck.language }),
  ])
  return { ...reading, contents: createLessonContents(reading, { lesson, folder: deckFolder }) }
}
