import type { BuiltDeck } from './build-deck-pages.ts'
import type { Site, SiteFolders } from './site.ts'
import { copyFile, cp } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import extension from '#extension'
import { withProgress } from '../progress.ts'
import { SHARE_IMAGE } from '../reading-view/page.ts'
import { writeServiceWorker } from './generate-service-worker.ts'
import { getDeckFolder, getPlaygroundUrl } from './site.ts'
import { writeStartPage } from './start-page.ts'

/** Writes what a site's decks share while they are built, then merges the two folders. */
export async function buildPages(
  site: Site,
  { slides: out, pages }: SiteFolders,
  building: Promise<BuiltDeck[]>,
): Promise<void> {
  const { decks, course, address, hasPlayground } = site
  const isMultilingual = decks.length > 1 && !course
  if (isMultilingual)
    await withProgress('Building the web editor', async () => (await import('./copy-editor.ts')).copyEditor(pages))
  const hooks = await extension.loadSite?.()
  const shared = ((await hooks?.writePlayground(site, pages)) ?? []).map(file => getPlaygroundUrl(site) + file)
  const built = await building

  for (const deck of decks) await writeServiceWorker(resolve(out, getDeckFolder(deck, site)), { shared })
  await cp(pages, out, { recursive: true })
  if (!isMultilingual) return
  await writeStartPage(
    out,
    decks,
    built.map(({ reading }) => reading),
    {
      url: address,
      countExercises: hasPlayground ? hooks?.countExercises : undefined,
    },
  )
  await copyFile(join(out, decks[0]!.language, 'cover.png'), join(out, SHARE_IMAGE))
  await writeServiceWorker(out, { flat: true })
}
