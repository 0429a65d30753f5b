import type { Site } from '../../../cli/src/build/site/site.ts'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { withProgress } from '../../../cli/src/build/progress.ts'
import { PLAYGROUND_FOLDER } from '../../../cli/src/build/site/site-paths.ts'
import { resolveLanguage } from '../../../client/src/locales/messages.ts'
import { collectExercises } from './collect-exercises.ts'

export { assertUniqueExercises } from './collect-exercises.ts'
export { describePlayground } from './describe-playground.ts'

/** Returns the playground's cluster states, which the decks load too. */
export async function writePlayground(site: Site, out: string): Promise<string[]> {
  if (!site.hasPlayground) {
    const { writePlaygroundPlaceholder } = await import('./playground-placeholder.ts')
    await writePlaygroundPlaceholder(out, resolveLanguage((site.course ?? site.decks)[0]!.language))
    return []
  }
  const { copyPlayground } = await import('./copy-playground.ts')
  const exercises = collectExercises(site.playgrounds ?? [], site.course !== undefined)
  await withProgress('Building the playground', () => copyPlayground(site, exercises, out))
  const names = await readdir(join(out, PLAYGROUND_FOLDER, 'assets'))
  return names
    .filter(name => name.startsWith('checkpoint-'))
    .sort()
    .map(name => `assets/${name}`)
}
