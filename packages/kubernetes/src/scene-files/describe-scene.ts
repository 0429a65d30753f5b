import type { Language } from '#client/translate'
import { readNamespace } from '#client/catalogs'
import { createTranslator } from '#client/translate'

/** Returns what a scene shows, in one line. A scene without a `description` message is run for its first caption. */
export async function describeScene(name: string, language: Language): Promise<string> {
  const { description } = readNamespace(`scenes.${name}`, language)
  if (description) return createTranslator(language, { description })({ key: 'description' })
  const { getSceneCaptions } = await import('./presenter-cues.ts')
  return (await getSceneCaptions(name, undefined, language))[0] ?? ''
}
