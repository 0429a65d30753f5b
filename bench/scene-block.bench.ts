import type { SceneScript } from '#compiler'
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { collectAssetRequests, SCENE_BLOCK } from '#compiler'
import { createFrames } from '../src/kubernetes/scene-block/create-frames.ts'
import { loadBlockFrames } from '../src/kubernetes/scene-block/load-scene-block.ts'
import { playSceneBlock } from '../src/kubernetes/scene-block/play-scene-block.ts'
import { playWithCheckpoints } from '../src/kubernetes/scenes/play.ts'
import { resolveProjectPath } from '../src/paths.ts'
import rollingUpdate from '../talk/scenes/rolling-update.ts'

/**
 * Measures the CPU time to simulate and caption each block of the gallery, and to load it from the cache. The peer is
 * the hand-written `rolling-update` scene.
 */
const RUNS = 3
/** Limit for the median block. */
const MAX_MS = 1_000

const getMedian = (values: number[]) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)]!

async function measure(work: () => unknown): Promise<number> {
  const times: number[] = []
  for (let run = 0; run < RUNS; run++) {
    const start = process.threadCpuUsage()
    await work()
    const { user, system } = process.threadCpuUsage(start)
    times.push((user + system) / 1_000)
  }
  return getMedian(times)
}

const source = readFileSync(resolveProjectPath('docs/guide/scene-gallery.md'), 'utf8')
const times: number[] = []
for (const { config, line } of collectAssetRequests(source, 'scene-gallery.md').requests) {
  if (config.scene !== SCENE_BLOCK) continue
  const script = config.input as unknown as SceneScript
  const simulated = await measure(async () => createFrames(await playSceneBlock(script), script, 'en'))
  const cached = await measure(() => loadBlockFrames(script, 'en'))
  const title = source.split('\n', line).findLast(text => text.startsWith('## '))!
  console.log(`${title.slice(3).padEnd(44)}${simulated.toFixed(0).padStart(6)} ms, cached ${cached.toFixed(0)} ms`)
  times.push(simulated)
}
const peer = await measure(() => playWithCheckpoints(rollingUpdate))
const median = getMedian(times)
console.log(
  `Median: ${median.toFixed(0)} ms (limit: ${MAX_MS} ms), ${(median / peer).toFixed(1)} times the hand-written scene`,
)
if (median > MAX_MS) process.exitCode = 1
