/** Replays a simulated block, to get the cluster at each click. */
import type { SceneFrame } from '#scenes/frames'
import type { ClusterRun } from '../cluster-run.ts'
import type { BlockReplay } from './published-block.ts'
import { gzipSync } from 'node:zlib'
import { serializeSimulation } from '#cluster/checkpoint'
import { diffTerminalStates } from '#cluster/terminal'
import { advanceRun, createForwardRun } from '../cluster-run.ts'
import { readClusterState } from '../record/read-cluster-state.ts'
import { startRecordedCluster } from '../record/start-cluster.ts'
import { getTerminalState, INITIAL_TERMINAL_STATE } from '../terminal-state.ts'

/** Yields the same run once per step, advanced to that step. */
export function* replaySteps({ nodes, actions, times }: BlockReplay): Generator<ClusterRun> {
  const run = createForwardRun('scene', startRecordedCluster({ nodes }))
  run.history = { ...run.history, actions }
  for (const time of times) {
    advanceRun(run, time)
    yield run
  }
}

/** Returns each step's compressed cluster, and a frame with the block's pod letters and files. */
export function createCheckpoints(replay: BlockReplay): { frames: SceneFrame[]; clusters: string[] } {
  const frames: SceneFrame[] = []
  const clusters: string[] = []
  const podLetters: Record<string, string> = {}
  for (const run of replaySteps(replay)) {
    for (const [id, { name, generateName }] of Object.entries(readClusterState(run.cluster).pods)) {
      const label = replay.labels[id]
      if (generateName && label && label !== name) podLetters[name.slice(generateName.length)] = label
    }
    frames.push({
      index: frames.length,
      time: Math.round(run.cluster.now),
      caption: { key: 'scene.board.name' },
      podLetters: Object.entries(podLetters),
      terminal: JSON.stringify(diffTerminalStates(INITIAL_TERMINAL_STATE, getTerminalState(run))),
    })
    clusters.push(gzipSync(serializeSimulation(run.cluster)).toString('base64'))
  }
  return { frames, clusters }
}
