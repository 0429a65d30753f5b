import type { Language } from '#client/translate'
import type { SceneSummary } from '../scene-files/presenter-cues.ts'
import { hashFiles, listFilesRecursively, pruneCache, readCache, writeCache } from '#base/cache'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { LOCALE_FOLDERS } from '#client/catalogs'
import content from '#extension/content'
import { hashProjectScene } from '../scene-files/find-scene-files.ts'
import { SCENE_FOLDERS } from '../talk-paths.ts'

/** Inputs that affect a scene's cues. */
const SOURCES = [
  ...SCENE_FOLDERS,
  'packages/kubernetes/src/scene-files',
  'packages/scenes/src/frames',
  'packages/live/src/recording',
  'packages/cluster/src',
  ...LOCALE_FOLDERS,
  ...(content.sceneInputs ?? []),
  'package.json',
  'package-lock.json',
].map(resolveProjectPath)

/** One entry per version of the sources, because clones that share node_modules also share the cache. */
const getCacheKey = (state: string) => `cues/${state}.json`

let cueCache: { state: string; cues: Record<string, SceneSummary> } | undefined

/** Returns a scene's captions and presenter cues. The scene runs only if its sources changed since they were cached. */
export async function getSceneSummary(scene: string, input: unknown, language: Language): Promise<SceneSummary> {
  if (!cueCache) {
    const state = hashFiles(listFilesRecursively(SOURCES), projectRoot)
    cueCache = { state, cues: readCache(getCacheKey(state), state) ?? {} }
  }
  const key = `${language} ${scene} ${JSON.stringify(input) ?? ''} ${hashProjectScene(scene) ?? ''}`
  const cached = cueCache.cues[key]
  if (cached) return cached
  // Imported lazily because the simulator is large.
  const { summarizeScene } = await import('../scene-files/presenter-cues.ts')
  const cues = (cueCache.cues[key] = await summarizeScene(scene, input, language))
  writeCache(getCacheKey(cueCache.state), cueCache.state, cueCache.cues)
  pruneCache('cues')
  return cues
}
