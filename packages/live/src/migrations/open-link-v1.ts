/** Cluster links of format 1, which have no version prefix. */
import type { ClusterAction } from '../action-history.ts'
import type { ClusterRun } from '../cluster-run.ts'
import type { VisibleItems } from '../snapshot.ts'
import { inflateSync, strFromU8 } from 'fflate'
import { createRun, syncRun } from '../cluster-run.ts'
import { getBaseline } from '../link-baselines.ts'
import { fromBase64Url } from '../link-codec.ts'
import { restoreSnapshot } from '../restore-snapshot.ts'

/** Two simulated days. */
const MAX_REPLAY_MS = 172_800_000

/** A history position, stored as JSON in raw deflate. Its actions are called `deeds`. */
interface LinkV1 {
  history: { beginning: string; deeds: readonly ClusterAction[] }
  now: number
}

/**
 * Restores the initial objects exactly, then replays the same requests on the current simulator. Timing, random names
 * and the outcome of corrected rules may differ from the original run.
 * @throws Error if the link is damaged
 */
export async function openLinkV1(text: string): Promise<{ run: ClusterRun; seen: VisibleItems }> {
  const { history, now }: LinkV1 = JSON.parse(strFromU8(inflateSync(fromBase64Url(text))))
  const { beginning, deeds: actions } = history

  const { cluster, seen } = await getBaseline(beginning)
  if (!(now - cluster.now <= MAX_REPLAY_MS)) throw new RangeError('The link exceeds the maximum replay time')

  const run = createRun(beginning, restoreSnapshot(cluster))
  syncRun(run, { history: { beginning, actions }, now })
  return { run, seen }
}
