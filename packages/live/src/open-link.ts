/** Opens a link to a running cluster. The formats are described in `create-link.ts`. */
import type { Simulation } from '#cluster/simulation'
import type { SceneFrame } from '#scenes/frames'
import type { ClusterRun } from './cluster-run.ts'
import type { LinkV2 } from './create-link.ts'
import type { LinkState, VisibleItems } from './snapshot.ts'
import { takeSnapshot } from '#scenes/script'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { createRun, seekRun } from './cluster-run.ts'
import { removeEvents } from './create-link.ts'
import { applyJsonDiff } from './json-diff.ts'
import { getBaseline, hasBaseline } from './link-baselines.ts'
import { decompressLink } from './link-codec.ts'
import { openLinkV1 } from './migrations/open-link-v1.ts'
import { restoreSnapshot } from './restore-snapshot.ts'
import { getSwitches } from './switches.ts'

/** Why a link can't be opened: it is damaged, or a newer version created it. */
export type LinkError = 'broken' | 'later'

/** Restores the stored state exactly. Actions are replayed on the current simulator only after a rewind. */
async function openLinkV2({
  from,
  began,
  beginning = from,
  deeds: actions = [],
  done = 0,
  now,
  isQuiet,
}: LinkV2): Promise<{ run: ClusterRun; seen: VisibleItems }> {
  const base = await getBaseline(from)
  const before = applyJsonDiff(isQuiet ? removeEvents(base) : base, began) as LinkState
  const run = createRun(beginning, restoreSnapshot(before.cluster))
  const state = applyJsonDiff(before, now) as LinkState
  run.history = { beginning, actions }
  if (now !== undefined) run.checkpoints.push({ done, cluster: restoreSnapshot(state.cluster) })
  if (now !== undefined || done) seekRun(run, state.cluster.now)
  return { run, seen: state.seen }
}

/** Builds the frame that the page starts from, in place of a scene step. */
export function createInitialFrame(cluster: Simulation, { cards, actors }: VisibleItems): SceneFrame {
  const nodes = getSwitches(cluster)
    .filter(({ isNode }) => isNode)
    .map(({ id }) => id)
  const { cluster: _, ...content } = takeSnapshot(cluster, { actors, cards, nodes })
  return { index: 0, caption: { key: 'scene.board.name' }, ...content }
}

/**
 * Opens a link.
 * @returns the cluster and its initial frame, or the reason it can't be opened
 * @throws Error if the baselines can't be fetched
 */
export async function openLink(text: string): Promise<{ run: ClusterRun; frame: SceneFrame } | LinkError> {
  const version = /^(\d+)\./.exec(text)?.[1]
  if (Number(version) > 2) return 'later'
  await hasBaseline(DEFAULT_CHECKPOINT)
  try {
    const { run, seen } = version
      ? await openLinkV2(JSON.parse(await decompressLink(text.slice(2))))
      : await openLinkV1(text)
    return { run, frame: createInitialFrame(run.cluster, seen) }
  } catch {
    // Format 1 has no checksum, so a damaged link can fail at any stage, with any error.
    return 'broken'
  }
}
