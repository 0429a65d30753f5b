import type { Site } from '#cli/site'
import type { ExercisesByLanguage } from '../vite/exercises.ts'
import { hashContent } from '#base/cache'
import { getHomePath } from '#cli/site'
import { copyCachedBuild } from '#cli/vite'
import { resolveLanguage } from '#client/messages'
import { listSceneNames } from '../scene-files/find-scene-files.ts'
import { loadCheckpoints } from '../vite/simulate-scene.ts'
import { buildPlayground } from './playground-page.ts'

/** The playground doesn't depend on the articles' text, so its build is cached. */
export async function copyPlayground(site: Site, exercises: ExercisesByLanguage, out: string): Promise<void> {
  const defaultLanguage = resolveLanguage((site.course ?? site.decks)[0]!.language)
  const options = { defaultLanguage, url: site.address, home: getHomePath(site), exercises }
  // A user's scene may import any file, and the decks expect the playground to have its current cluster states.
  const scenes: string[] = []
  for (const name of listSceneNames()) scenes.push(hashContent(JSON.stringify((await loadCheckpoints(name)).value)))
  await copyCachedBuild(
    { name: 'playground', inputs: [options, scenes], build: folder => buildPlayground(folder, options) },
    out,
  )
}
