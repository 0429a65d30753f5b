/** Divides a command's revisions into steps. Each step has consecutive revisions. */
import type { Revision } from '#live/records'
import type { RankedRevision } from './rank-revisions.ts'
import type { RecordedWrite } from './recorded-write.ts'
import {
  becomesReady,
  endsGracePeriod,
  getAction,
  isHeartbeat,
  isResize,
  isScaleDown,
  isStatusUpdate,
} from './classify-revision.ts'
import { compareRanks, getRank, isConverted, rankRevisions, RANKS } from './rank-revisions.ts'

/** The revisions of one step. */
export interface Fold {
  revisions: readonly Revision[]
  /** Those that the step is about. They have the same action. */
  main: readonly Revision[]
}

const MAX_STEPS_PER_COMMAND = 6
/** A pod that is Ready later than this after another is gone has waited for something, such as its image. */
const MAX_RACE_MS = 1_000
const STATUS_UPDATE = 'status'

/**
 * Whether a repeat only fills the time until the first pod is bound, or an old one is gone. Which component is faster
 * shouldn't decide the number of steps.
 */
function isInterlude(revision: Revision, later: readonly Revision[], seenActions: ReadonlySet<string>): boolean {
  const nextAction = later.find(other => !isStatusUpdate(other) && !seenActions.has(getAction(other)))
  if (nextAction?.request.resource === 'pods/binding') return revision.request.by !== undefined

  const nextWrite = later.findIndex(other => !isStatusUpdate(other))
  const { verb, client } = later[nextWrite]?.request ?? {}
  const awaitsRemoval = isStatusUpdate(revision) && verb === 'delete' && client!.startsWith('kubelet/')
  const ready = later.find(becomesReady)
  if (!awaitsRemoval || !ready) return false

  const delay = ready.time - later[nextWrite]!.time
  return delay > 0 && delay < MAX_RACE_MS
}

/**
 * Returns the index at which each step starts. A new action starts a step, which takes the revisions that directly
 * repeat it. Status updates and later repeats share a step. Authors' `captions` rely on the number of these steps.
 */
function listBreaks(write: RecordedWrite): number[] {
  const breaks: number[] = []
  const seenActions = new Set([STATUS_UPDATE])
  /** The action of the current step, unless it is one of repeats. */
  let stepAction: string | undefined

  for (const [index, revision] of write.revisions.entries()) {
    const action = isStatusUpdate(revision) && !isConverted(revision, write) ? STATUS_UPDATE : getAction(revision)
    const isRepeat = seenActions.has(action)
    const continuesStep = stepAction === undefined ? isRepeat && index > 0 : action === stepAction
    seenActions.add(action)
    const mayWait = isRepeat && index > 0 && isInterlude(revision, write.revisions.slice(index + 1), seenActions)
    if (continuesStep || mayWait) continue

    breaks.push(index)
    stepAction = isRepeat ? undefined : action
  }

  return breaks
}

/** The revisions that deserve a step most come first. Of the status updates, the last say most. */
function sortByMerit(ranked: readonly RankedRevision[]): RankedRevision[] {
  const isFollower = ({ index, action, rank }: RankedRevision) =>
    rank === 'repeat' && ranked[index - 1]!.action === action
  const getOrder = ({ index, rank }: RankedRevision) => (rank === 'status' ? -index : index)

  return ranked.toSorted(
    (a, b) => Number(isFollower(a)) - Number(isFollower(b)) || compareRanks(a, b) || getOrder(a) - getOrder(b),
  )
}

function pickRevisions(ranked: readonly RankedRevision[], count: number): RankedRevision[] {
  return sortByMerit(ranked)
    .slice(0, count)
    .sort((a, b) => a.index - b.index)
}

/** A step also takes the writes that follow from its pick. Status updates after those join the next step. */
function breakBefore(picks: readonly RankedRevision[], ranked: readonly RankedRevision[]): number[] {
  return picks.map(({ index }, step) => {
    if (step === 0) return 0

    const previous = picks[step - 1]!
    const lastWrite = ranked.slice(previous.index, index).findLast(({ rank }) => rank !== 'status')
    return (lastWrite ?? previous).index + 1
  })
}

/** The revisions up to the last new lesson, and what it directly does to pods. */
function getFirstRound(ranked: readonly RankedRevision[]): RankedRevision[] {
  const isEffect = (item?: RankedRevision) => item?.rank === 'other' && item.revision.object.kind === 'Pod'

  let length = ranked.findLastIndex(({ rank }) => RANKS.indexOf(rank) < RANKS.indexOf('other')) + 1
  while (isEffect(ranked[length])) length++

  return ranked.slice(0, length)
}

function createFold(items: readonly RankedRevision[], action: string): Fold {
  const main = items.filter(item => item.action === action).map(({ revision }) => revision)
  return { revisions: items.map(({ revision }) => revision), main }
}

function sliceAt(ranked: readonly RankedRevision[], breaks: readonly number[]): RankedRevision[][] {
  return breaks.map((start, step) => ranked.slice(start, breaks[step + 1]))
}

function foldAround(picks: readonly RankedRevision[], ranked: readonly RankedRevision[]): Fold[] {
  return sliceAt(ranked, breakBefore(picks, ranked)).map((items, step) => createFold(items, picks[step]!.action))
}

/** In a rollout, each change of size gets a step, unless that leaves out what happens to the watched pods. */
function pickResizes(ranked: readonly RankedRevision[], stepCount: number): RankedRevision[] | undefined {
  const picks = ranked.filter(({ index, revision }) => index === 0 || isResize(revision))
  if (stepCount < 2 || !picks.some(({ rank }) => rank === 'scale-down')) return undefined

  if (picks.length > stepCount) {
    const hasPods = ranked.some(({ revision }) => revision.object.kind === 'Pod')
    return hasPods ? undefined : [...picks.slice(0, stepCount - 1), picks.at(-1)!]
  }

  const others = sortByMerit(ranked).filter(item => !picks.includes(item))
  return [...picks, ...others].slice(0, stepCount).sort((a, b) => a.index - b.index)
}

/** Chooses the steps of a command that has too many. If the rest repeats the first round, it is the last step. */
function chooseFolds(ranked: readonly RankedRevision[], stepCount: number): Fold[] {
  const resizes = pickResizes(ranked, stepCount)
  if (resizes) return foldAround(resizes, ranked)

  // If the first round is too short to fill the other steps, they go on until the last scale-down.
  const { length } = getFirstRound(ranked)
  const lastScaleDown = ranked.findLastIndex(({ revision }) => isScaleDown(revision))
  const start = ranked.slice(0, length < stepCount - 1 ? Math.max(length, lastScaleDown) : length)
  const rest = ranked.slice(start.length)
  const picks = pickRevisions(start, stepCount - 1)

  // A rollout ends with the old ReplicaSet at 0, whichever action came last in its first round.
  const isRepeat = ({ action }: RankedRevision) => action === picks.at(-1)!.action
  const hasAllPicks = picks.length > 0 && picks.length === stepCount - 1
  const last = hasAllPicks && (rest.find(({ revision }) => isScaleDown(revision)) ?? rest.find(isRepeat))
  if (last) return [...foldAround(picks, start), createFold(rest, last.action)]

  return foldAround(pickRevisions(ranked, stepCount), ranked)
}

/** A step of several repeats is about the previous step's action. Any other is about its best or last revision. */
function describeFolds(steps: readonly RankedRevision[][]): Fold[] {
  let previousAction: string | undefined

  return steps.map(items => {
    const repeats = items.filter(({ rank }) => rank === 'repeat')
    const isRepeat = repeats.length > 1 && repeats.some(({ action }) => action === previousAction)
    if (!isRepeat) previousAction = items.toReversed().sort(compareRanks)[0]!.action

    return createFold(items, previousAction!)
  })
}

/** Minutes can pass after `stop` or `sleep`, so routine updates get a step only if nothing else happens. */
function foldEffects(write: RecordedWrite, maxSteps: number): Fold[] {
  const revisions = write.revisions.filter(revision => !isHeartbeat(revision) && !endsGracePeriod(revision))
  const ranked = rankRevisions({ ...write, revisions })
  const count = ranked.filter(({ rank }) => rank !== 'status' && rank !== 'repeat').length

  return foldAround(pickRevisions(ranked, Math.min(Math.max(count, 1), maxSteps)), ranked)
}

export function getMaxFolds(write: RecordedWrite): number {
  const resumes = write.watchers.some(watcher => watcher.resumes)
  const relists = write.watchers.some(watcher => watcher.isExpired)
  const otherSteps = [write.action, write.noRevision, resumes, relists].filter(Boolean)
  return MAX_STEPS_PER_COMMAND - otherSteps.length
}

export function foldRevisions(write: RecordedWrite): Fold[] {
  const maxSteps = getMaxFolds(write)
  if (write.action) return foldEffects(write, maxSteps)

  const ranked = rankRevisions(write)
  const breaks = listBreaks(write)

  // A rollout of several replicas would end with a step that hides the old ReplicaSet's last scale-down.
  const scaleDowns = write.revisions.filter(revision => getRank(revision, write) === 'scale-down')
  if (breaks.length > maxSteps || scaleDowns.length > 1) return chooseFolds(ranked, Math.min(breaks.length, maxSteps))

  return describeFolds(sliceAt(ranked, breaks))
}
