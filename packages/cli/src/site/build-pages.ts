import type { BuiltDeck } from './build-deck.ts'
import type { Site, SiteFolders } from './site.ts'
import { cp } from 'node:fs/promises'
import extension from '#extension'
import { withProgress } from '../log/progress.ts'
import { writeSharedFiles } from './write-shared-files.ts'

/** Writes what a site's decks share while they are built, then merges the two folders. */
export async function buildPages(
  site: Site,
  { slides: out, pages }: SiteFolders,
  building: Promise<BuiltDeck[]>,
): Promise<void> {
  if (site.hasEditor)
    await withProgress('Building the web editor', async () => (await import('./copy-editor.ts')).copyEditor(pages))
  const hooks = await extension.loadSite?.()
  const playgroundFiles = await hooks?.writePlayground(site, pages)
  const contents = (await building).map(deck => deck.contents)
  await cp(pages, out, { recursive: true })
  await writeSharedFiles(out, site, contents, playgroundFiles)
}
