import type { SceneScript } from '#compiler'
import type { SceneFrame } from '#scenes/frames'
import type { ClusterAction } from '../action-history.ts'
import type { PlayedBlock } from './play-scene-block.ts'

/** What gives the cluster at each click. */
export interface BlockReplay {
  nodes: number
  actions: readonly ClusterAction[]
  /** The time of each step, in ms. */
  times: number[]
  /** The pods' labels in the picture, by UID. */
  labels: Record<string, string>
}

/** Replaces a script that has private text. Its frames come from the real values, and its replay from placeholders. */
export interface PrebuiltBlock {
  prebuilt: { frames: SceneFrame[]; replay: BlockReplay }
}

/** A block as a deck has it. */
export type PublishedBlock = SceneScript | PrebuiltBlock

export function createReplay({ nodes }: SceneScript, { actions, steps, labels }: PlayedBlock): BlockReplay {
  return {
    nodes,
    actions,
    times: steps.map(({ state }) => state.time),
    labels: Object.fromEntries(Object.entries(labels).map(([id, { label }]) => [id, label])),
  }
}
