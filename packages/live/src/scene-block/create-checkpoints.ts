/** Replays a simulated block, to get the cluster at each click. */
import type { SceneScript } from '#compiler'
import type { SceneFrame } from '#scenes/frames'
import type { ClusterRun } from '../cluster-run.ts'
import type { PlayedBlock } from './play-scene-block.ts'
import { gzipSync } from 'node:zlib'
import { serializeSimulation } from '#cluster/checkpoint'
import { diffTerminalStates } from '#cluster/terminal'
import { advanceRun } from '../cluster-run.ts'
import { getTerminalState, INITIAL_TERMINAL_STATE } from '../terminal-state.ts'
import { startSceneRun } from './start-cluster.ts'

/** Yields the same run once per step, advanced to that step. */
export function* replaySteps({ nodes }: SceneScript, { steps, actions }: PlayedBlock): Generator<ClusterRun> {
  const run = startSceneRun(nodes)
  run.history = { ...run.history, actions }
  for (const { state } of steps) {
    advanceRun(run, state.time)
    yield run
  }
}

/** Returns each step's compressed cluster, and a frame with the block's pod letters and files. */
export function createCheckpoints(
  script: SceneScript,
  played: PlayedBlock,
): { frames: SceneFrame[]; clusters: string[] } {
  const frames: SceneFrame[] = []
  const clusters: string[] = []
  const podLetters: Record<string, string> = {}
  for (const run of replaySteps(script, played)) {
    const index = frames.length
    for (const [id, { name, generateName }] of Object.entries(played.steps[index]?.state.pods ?? {})) {
      const label = played.labels[id]?.label
      if (generateName && label && label !== name) podLetters[name.slice(generateName.length)] = label
    }
    frames.push({
      index,
      time: Math.round(run.cluster.now),
      caption: { key: 'scene.board.name' },
      podLetters: Object.entries(podLetters),
      terminal: JSON.stringify(diffTerminalStates(INITIAL_TERMINAL_STATE, getTerminalState(run))),
    })
    clusters.push(gzipSync(serializeSimulation(run.cluster)).toString('base64'))
  }
  return { frames, clusters }
}
