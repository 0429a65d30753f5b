/** Simulates each block once. The simulator is large, so it is imported only if the disk cache has no result. */
import type { SceneScript } from '#compiler'
import type { RunningChapter } from '#scenes/chapter'
import type { BlockFrames } from './create-frames.ts'
import type { PlayedBlock } from './play-scene-block.ts'
import { hashContent, pruneCache, readCache, touchCache, writeCache } from '#base/cache'
import { yieldToProgress } from '#cli/log'
import { getInstallationHash } from '#cli/project'
import { getBlockName } from './block-name.ts'
import { createFrames } from './create-frames.ts'

/** Captions don't affect the simulation, so editing one needs no new run. */
async function computeOnce<T>(kind: string, script: SceneScript, compute: () => Promise<T>): Promise<T> {
  const inputs = JSON.stringify(script, (key, value) => (key === 'captions' && Array.isArray(value) ? true : value))
  const key = `scene-blocks/${hashContent(inputs)}.${kind}.json`
  const cached = readCache<T>(key, getInstallationHash())
  if (cached) {
    touchCache(key)
    return cached
  }

  await yieldToProgress()
  // The round trip makes a fresh result equal to a cached one.
  const value = JSON.parse(JSON.stringify(await compute())) as T
  writeCache(key, getInstallationHash(), value)
  pruneCache('scene-blocks')
  return value
}

function loadPlayedBlock(script: SceneScript): Promise<PlayedBlock> {
  return computeOnce('steps', script, async () => (await import('./play-scene-block.ts')).playSceneBlock(script))
}

/** @throws {SceneBlockError} if the block can't be simulated */
export async function loadBlockFrames(
  script: SceneScript,
  language: string,
): Promise<BlockFrames & { played: PlayedBlock }> {
  const played = await loadPlayedBlock(script)
  return { ...createFrames(played, script, language), played }
}

/** Returns the cluster at each click, for interactive mode. */
export async function loadBlockCheckpoints(script: SceneScript): Promise<RunningChapter> {
  const { frames, clusters } = await computeOnce('clusters', script, async () =>
    (await import('./create-checkpoints.ts')).createCheckpoints(script, await loadPlayedBlock(script)),
  )
  return { chapter: { name: getBlockName(script), frames, isOwn: true }, clusters }
}

/** Returns a link to the cluster at each click, for the reading view. */
export function loadBlockLinks(script: SceneScript): Promise<(string | null)[]> {
  return computeOnce('links', script, async () =>
    (await import('./create-step-links.ts')).createStepLinks(await loadBlockCheckpoints(script)),
  )
}
