/** Simulates each block once. The simulator is large, so it is imported only if the disk cache has no result. */
import type { SceneScript } from '#compiler'
import type { RunningChapter } from '#scenes/chapter'
import type { BlockFrames } from './create-frames.ts'
import type { FilteredReplay } from './filter-replay.ts'
import type { PlayedBlock } from './play-scene-block.ts'
import type { PublishedBlock } from './published-block.ts'
import { hashContent, pruneCache, readCache, touchCache, writeCache } from '#base/cache'
import { yieldToProgress } from '#cli/log'
import { getInstallationHash } from '#cli/project'
import { getBlockName } from './block-name.ts'
import { createFrames } from './create-frames.ts'
import { createReplay } from './published-block.ts'

/** Captions don't affect the simulation, so editing one needs no new run. */
async function computeOnce<T>(kind: string, input: object, compute: () => Promise<T>): Promise<T> {
  const inputs = JSON.stringify(input, (key, value) => (key === 'captions' && Array.isArray(value) ? true : value))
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

export function loadFilteredReplay(script: SceneScript, publicFiles: readonly string[]): Promise<FilteredReplay> {
  return computeOnce('replay', [script, publicFiles], async () =>
    (await import('./filter-replay.ts')).filterReplay(script, await loadPlayedBlock(script), publicFiles),
  )
}

/** Returns the cluster at each click, for interactive mode. */
export async function loadBlockCheckpoints(block: PublishedBlock): Promise<RunningChapter> {
  const replay = 'prebuilt' in block ? block.prebuilt.replay : createReplay(block, await loadPlayedBlock(block))
  const { frames, clusters } = await computeOnce('clusters', replay, async () =>
    (await import('./create-checkpoints.ts')).createCheckpoints(replay),
  )
  return { chapter: { name: getBlockName(block), frames, isOwn: true }, clusters }
}

/** Returns a link to the cluster at each click, for the reading view. */
export function loadBlockLinks(block: PublishedBlock): Promise<(string | null)[]> {
  return computeOnce('links', block, async () =>
    (await import('./create-step-links.ts')).createStepLinks(await loadBlockCheckpoints(block)),
  )
}
