/**
 * A running cluster as a text short enough for a link. Links are kept, so `open-link.ts` reads each format for good:
 *
 * 1. Since commit 61ca5fd: a `FirstLink` as JSON, packed. It names the step of a scene where the cluster began.
 * What those steps were then is
 *    kept in `beginnings.json`; what was done afterwards is done again.
 * 2. `2.`, four signs to check the rest by, and a `Link` as JSON, packed.
 * It tells the cluster itself, by how it differs from one of those steps.
 *
 * So that both hold: `beginnings.json`, `difference.ts`, `packing.ts` and what a `Snapshot` says are never changed,
 * only followed by a format 3.
 */
import type { Difference } from './difference.ts'
import type { Action } from './history.ts'
import type { Run } from './run.ts'
import type { Seen, State } from './snapshot.ts'
import { atRest } from '../scenes/at-rest.ts'
import { beginningOf, isKept } from './beginnings.ts'
import { differenceOf } from './difference.ts'
import { pack } from './packing.ts'
import { eventPrefix, snapshotOf } from './snapshot.ts'

export interface Link {
  /** The kept step from which its beginning is told, and what that differs in. */
  from: string
  began?: Difference
  /** The step where it began, if that is another. */
  beginning?: string
  /** What was done, and how many of it by now. */
  deeds?: readonly Action[]
  done?: number
  /** How it stands now, told from its beginning. */
  now?: Difference
  /** Events are left out. */
  isQuiet?: true
}

/** Characters of a link: more are cut off by some programs that pass it on. */
export const most = 8_000

/** What a link tells: all; without events; without events and the past. */
type Extent = 'all' | 'quiet' | 'now'

const plain = <T>(value: T): T => JSON.parse(JSON.stringify(value))

/** A state without its events. */
export function withoutEvents({ cluster, seen }: State): State {
  const keys = Object.fromEntries(Object.entries(cluster.etcd.keys).filter(([key]) => !key.startsWith(eventPrefix)))
  return { cluster: { ...cluster, etcd: { ...cluster.etcd, keys } }, seen }
}

async function tell(
  { history: { beginning, actions }, done, kept, cluster }: Run,
  seen: Seen,
  extent: Extent,
): Promise<string> {
  const from = await isKept(beginning) ? beginning : atRest
  const stateOf = (one: typeof cluster): State => {
    const state = plain({ cluster: snapshotOf(one), seen })
    return extent === 'all' ? state : withoutEvents(state)
  }
  const base = await beginningOf(from)
  const now = stateOf(cluster)
  const began = extent === 'now' ? now : stateOf(kept[0]!.cluster)
  const link: Link = {
    from,
    began: differenceOf(extent === 'all' ? base : withoutEvents(base), began),
    now: differenceOf(began, now),
    ...(from !== beginning && { beginning }),
    ...(extent !== 'now' && actions.length && { deeds: actions, done }),
    ...(extent !== 'all' && { isQuiet: true }),
  }
  return `2.${await pack(JSON.stringify(link))}`
}

/**
 * The text of a link to a cluster as it stands. One that would be too long leaves out events, then the past too.
 *
 * @param run the cluster and its past
 * @param seen what is on its board
 * @param isBrief leaves both out at once, for a QR code
 * @returns undefined where even that is too long
 */
export async function toLink(run: Run, seen: Seen, isBrief = false): Promise<string | undefined> {
  for (const extent of isBrief ? ['now'] as const : ['all', 'quiet', 'now'] as const) {
    const text = await tell(run, seen, extent)
    if (text.length <= most)
      return text
  }
  return undefined
}
