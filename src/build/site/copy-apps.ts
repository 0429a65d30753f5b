/** The playground and the web editor. They don't depend on the articles' text, so their builds are cached. */
import type { Site } from './site.ts'
import { hashContent } from '../../cache.ts'
import { listSceneNames } from '../../kubernetes/scenes/find-scene-files.ts'
import { buildPlayground } from '../../kubernetes/site/playground-page.ts'
import { simulateChapter } from '../../kubernetes/vite/simulate-scene.ts'
import { knownLanguage } from '../../locales/translate.ts'
import { copyCachedBuild } from '../cached-build.ts'
import { buildEditor } from './build-editor.ts'
import { buildSingleFileEditor } from './build-single-file-editor.ts'

export async function copyEditor(out: string): Promise<void> {
  async function build(folder: string) {
    await buildEditor(folder)
    await buildSingleFileEditor(folder)
  }
  await copyCachedBuild({ name: 'editor', build }, out)
}

export async function copyPlayground({ decks, address, exercises }: Site, out: string): Promise<void> {
  const deckFolders = decks.length > 1 ? decks.map(deck => deck.language) : []
  const options = [knownLanguage(decks[0]!.language), address, exercises, deckFolders] as const
  // A user's scene may import any file, and the decks expect the playground to have its current cluster states.
  const scenes: string[] = []
  for (const name of listSceneNames()) scenes.push(hashContent(JSON.stringify((await simulateChapter(name)).value)))
  await copyCachedBuild(
    { name: 'playground', inputs: [options, scenes], build: folder => buildPlayground(folder, ...options) },
    out,
  )
}
