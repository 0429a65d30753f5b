import type { Buffer } from 'node:buffer'
import type { CompiledSources } from '../../deck/compile-sources.ts'
import type { CaptureOptions } from '../../export/export-png.ts'
import { basename, dirname, join, relative } from 'node:path'
import { collectAssets } from '../../deck/compile-sources.ts'
import { createRootStubs } from '../../deck/create-stubs.ts'
import { writeDecks } from '../../deck/write-decks.ts'
import { capturePages } from '../../export/export-png.ts'
import { withTemporaryFolder } from '../../safe-write/temporary-folder.ts'

/** Writes a deck beside the folder that it was compiled for, because it imports Podium by a relative path. */
function withWrittenDeck<T>(compiled: CompiledSources, work: (entry: string) => Promise<T>): Promise<T> {
  const outDir = dirname(compiled.entry)

  return withTemporaryFolder(dirname(outDir), async folder => {
    const relocate = (path: string) => join(folder, relative(outDir, path))
    const entry = relocate(compiled.entry)
    const assets = new Map(Array.from(collectAssets(compiled), ([path, content]) => [relocate(path), content]))
    const { stubs } = createRootStubs(compiled.lookups.customSlides.roots, folder)

    await writeDecks([{ path: entry, text: compiled.deck.text, assets, stubs, inputs: [] }])
    return work(entry)
  })
}

/** Returns the screenshots of each slide's pages, by the slide's index. */
export async function captureSlides(
  compiled: CompiledSources,
  indexes: number[],
  settings: Pick<CaptureOptions, 'withClicks' | 'isWanted'> = {},
): Promise<Map<number, Buffer[]>> {
  if (indexes.length === 0) return new Map()

  const options = {
    ...settings,
    out: basename(compiled.sources.path),
    range: indexes.map(index => index + 1).join(','),
    isOffline: true,
    onWarning: () => {},
    onMissingFont: () => {},
  }

  const pages = new Map<number, Buffer[]>()
  async function addPage(name: string, image: Buffer): Promise<void> {
    pages.getOrInsert(Number.parseInt(name) - 1, []).push(image)
  }

  await withWrittenDeck(compiled, entry => capturePages({ ...options, entry }, addPage))
  return pages
}
