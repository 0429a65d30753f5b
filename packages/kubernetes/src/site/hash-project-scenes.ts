import { hashFiles } from '#base/cache'
import { findProjectScene, listSceneNames } from '../scenes/find-scene-files.ts'

/** Hashes the scenes of the user's project that a deck names, with every file that they import. */
export async function hashProjectScenes(deckText: string): Promise<string> {
  const files: string[] = []
  for (const name of listSceneNames().filter(name => findProjectScene(name) && deckText.includes(name))) {
    const { simulateChapter } = await import('../vite/simulate-scene.ts')
    // If a slide shows a broken scene, its build reports the error.
    const scene = await simulateChapter(name).catch(() => undefined)
    files.push(findProjectScene(name)!, ...(scene?.dependencies ?? []))
  }
  return hashFiles(files)
}
