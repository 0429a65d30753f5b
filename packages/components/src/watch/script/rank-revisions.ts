/** Ranks a command's revisions by how much they teach. */
import type { Revision } from '#live/records'
import type { RecordedWrite } from './recorded-write.ts'
import {
  becomesUnschedulable,
  changesReadiness,
  findResult,
  finishes,
  gainsReadyPods,
  getAction,
  isReady,
  isScaleDown,
  isStatusUpdate,
  startsTerminating,
} from './classify-revision.ts'

/** What deserves a step, most first. */
export const RANKS = [
  'command',
  'scale-down',
  'result',
  'eviction',
  'unready',
  'ready',
  'match',
  'creation',
  'deletion',
  'other',
  'repeat',
  'status',
] as const

export interface RankedRevision {
  revision: Revision
  index: number
  action: string
  rank: (typeof RANKS)[number]
}

export const compareRanks = (a: RankedRevision, b: RankedRevision) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank)

/** Whether a watcher got another type than the cache has, because the object started or stopped matching. */
export function isConverted({ number, type }: Revision, { watchers }: RecordedWrite): boolean {
  return watchers.some(({ events }) => (events.get(number) ?? type) !== type)
}

/** A pod in a crash loop is Ready for a moment after each restart. */
function isCrashing({ key }: Revision, { revisions }: RecordedWrite): boolean {
  const { status } = revisions.findLast(revision => revision.key === key)!.object
  return status.containerStatuses?.some(({ restartCount }: { restartCount: number }) => restartCount > 0)
}

export function getRank(revision: Revision, write: RecordedWrite): RankedRevision['rank'] {
  if (revision.request.client === 'kubectl') return 'command'
  if (isScaleDown(revision)) return 'scale-down'
  if (finishes(revision)) return 'result'
  if (write.action && startsTerminating(revision)) return 'eviction'
  if (becomesUnschedulable(revision)) return 'unready'
  if (changesReadiness(revision) && (write.action || !isCrashing(revision, write)))
    return isReady(revision.object) ? 'ready' : 'unready'
  // If the pods are watched too, they tell this themselves.
  if (gainsReadyPods(revision) && !write.watchers.some(({ kind }) => kind === 'Pod')) return 'ready'
  if (isConverted(revision, write)) return 'match'
  if (isStatusUpdate(revision)) return 'status'
  // An Event only reports what another revision did.
  if (revision.object.kind === 'Event') return 'other'
  if (revision.type === 'ADDED') return 'creation'
  return revision.type === 'DELETED' ? 'deletion' : 'other'
}

export function rankRevisions(write: RecordedWrite): RankedRevision[] {
  const seenActions = new Set<string>()
  let hasDeleted = false
  let isNextRound = false

  return write.revisions.map((revision, index) => {
    const rank = getRank(revision, write)
    const { by, client, resource } = revision.request
    const isStatus = ['status', 'unready', 'ready', 'result'].includes(rank)
    const change = rank === 'result' ? findResult(revision.object) : rank
    const action = isStatus ? `${change} ${by ?? client.split('/')[0]} ${resource}` : getAction(revision)

    const isRepeat = rank !== 'status' && seenActions.has(`${rank} ${action}`)
    seenActions.add(`${rank} ${action}`)
    hasDeleted ||= rank === 'scale-down' || revision.request.verb === 'delete'
    isNextRound ||= hasDeleted && isRepeat && rank === 'creation'

    // In a rollout, the first old pod is gone only after the next round has begun.
    const isLate = isNextRound && (rank === 'deletion' || rank === 'match')
    return { revision, index, action, rank: isRepeat || isLate ? 'repeat' : rank }
  })
}
