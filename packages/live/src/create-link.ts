import type { ClusterAction } from './action-history.ts'
import type { ClusterRun } from './cluster-run.ts'
/**
 * Encodes a running cluster as a URL fragment. Users store links, so `open-link.ts` must always read every format:
 * 1. A compressed `LinkV1` as JSON (`migrations/open-link-v1.ts`). It names the initial scene step, whose state is
 * frozen in `link-baselines.json`, and lists the actions to replay.
 * 2. `2.`, a four-character checksum and a compressed `LinkV2` as JSON. It holds the cluster itself, as a diff against
 * one of those steps.
 * Never change `link-baselines*.json`, the `Snapshot` fields or the encodings in `json-diff.ts` and `link-codec.ts`. Add
 * a format 3 instead.
 */
import type { JsonDiff } from './json-diff.ts'
import type { LinkState, VisibleItems } from './snapshot.ts'
import { diffTerminalStates } from '#cluster/terminal'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { createJsonDiff } from './json-diff.ts'
import { getBaseline, listStepBaselines } from './link-baselines.ts'
import { compressLink } from './link-codec.ts'
import { createSnapshot, EVENT_KEY_PREFIX } from './snapshot.ts'
import { getTerminalState, INITIAL_TERMINAL_STATE } from './terminal-state.ts'

export interface LinkV2 {
  /** The baseline step. `began` is the diff from it to the initial state. */
  from: string
  began?: JsonDiff
  /** The initial step, if it isn't the baseline. */
  beginning?: string
  /** The actions. `done` is how many have been applied. */
  deeds?: readonly ClusterAction[]
  done?: number
  /** Diff from the initial state to the current one. */
  now?: JsonDiff
  /** Events are omitted. */
  isQuiet?: true
}

/** Some applications truncate longer links. */
export const MAX_LINK_LENGTH = 8_000

/** What a link contains: everything, no events, or neither events nor history. */
type LinkDetail = 'all' | 'quiet' | 'now'

const cloneJson = <T>(value: T): T => JSON.parse(JSON.stringify(value))

export function removeEvents({ cluster, seen }: LinkState): LinkState {
  const keys = Object.fromEntries(
    Object.entries(cluster.etcd.keys).filter(([key]) => !key.startsWith(EVENT_KEY_PREFIX)),
  )
  return { cluster: { ...cluster, etcd: { ...cluster.etcd, keys } }, seen }
}

/** A cluster that was opened from an old link still resembles the step's older baseline. */
async function diffClosestBaseline(step: string, state: LinkState, detail: LinkDetail) {
  async function diffBaseline(from: string) {
    const base = await getBaseline(from)
    const diff = createJsonDiff(detail === 'all' ? base : removeEvents(base), state)
    return { from, diff, size: JSON.stringify(diff)?.length ?? 0 }
  }

  const names = await listStepBaselines(step)
  const diffs = await Promise.all((names.length > 0 ? names : [DEFAULT_CHECKPOINT]).map(diffBaseline))

  return diffs.toSorted((a, b) => a.size - b.size)[0]!
}

async function encodeLink(
  { history, done, checkpoints, cluster }: ClusterRun,
  seen: VisibleItems,
  detail: LinkDetail,
  keepsTerminal: boolean,
): Promise<string> {
  const { beginning, actions } = history
  const toState = (simulation: typeof cluster): LinkState => {
    const state = cloneJson({ cluster: createSnapshot(simulation), seen })
    return detail === 'all' ? state : removeEvents(state)
  }
  const now = toState(cluster)
  const began = detail === 'now' ? now : toState(checkpoints[0]!.cluster)
  const { from, diff } = await diffClosestBaseline(beginning, began, detail)
  // Without the history, a single action restores the terminal's files and variables.
  const terminal =
    detail === 'now' && keepsTerminal && diffTerminalStates(INITIAL_TERMINAL_STATE, getTerminalState({ history, done }))
  const link: LinkV2 = {
    from,
    began: diff,
    now: createJsonDiff(began, now),
    ...(from !== beginning && { beginning }),
    ...(detail !== 'now' && actions.length && { deeds: actions, done }),
    ...(terminal && { deeds: [{ at: now.cluster.now, does: { terminal } }], done: 1 }),
    ...(detail !== 'all' && { isQuiet: true }),
  }
  return `2.${await compressLink(JSON.stringify(link))}`
}

/**
 * Creates a link to the current state. If it is too long, events are dropped first, then the history.
 * @param run the cluster and its history
 * @param seen what the view shows
 * @param isBrief drop both and the terminal's files from the start, for a QR code
 * @returns undefined if the link is still too long
 */
export async function createLink(run: ClusterRun, seen: VisibleItems, isBrief = false): Promise<string | undefined> {
  for (const detail of isBrief ? (['now'] as const) : (['all', 'quiet', 'now'] as const)) {
    const text = await encodeLink(run, seen, detail, !isBrief)
    if (text.length <= MAX_LINK_LENGTH) return text
  }
  return undefined
}
