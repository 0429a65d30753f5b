import type { Site } from '#cli/site'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { withProgress } from '#cli/log'
import { PLAYGROUND_FOLDER } from '#cli/site'
import { resolveLanguage } from '#client/messages'
import { collectExercises } from './collect-exercises.ts'

export { assertUniqueExercises } from './collect-exercises.ts'
export { describePlayground } from './describe-playground.ts'
export { hashProjectScenes } from './hash-project-scenes.ts'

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
