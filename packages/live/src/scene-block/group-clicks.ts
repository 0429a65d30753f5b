/** Decides which states of a recorded command become clicks. */
import type { Topic } from '../narrate/statement.ts'
import type { ClusterState } from '../record/cluster-state.ts'
import type { ChangeType } from '../record/diff-states.ts'
import type { CommandRecord, Fact } from '../record/recording.ts'

/** One real state of the cluster, and the facts that led to it. */
export interface Click {
  state: ClusterState
  /** Several rounds of the same thing. */
  isMerged: boolean
  /** The end of pods that stop long after everything else. */
  isLateEnd: boolean
}

const MAX_CLICKS = 6
const MAX_REPEATED_ROLLOUT_CLICKS = 4
/** Facts closer than this share a click. */
const PAUSE_MS = 500
/** Longer than a controller's request takes. */
const ROUND_TRIP_MS = 200
/** A click also shows what directly follows its last fact. */
const LINGER_MS = 1_000
/** A pod that outlasts the last fact by more than this doesn't share its click. */
const LATE_END_MS = 3_000

/** Consecutive waves that contain only one of these sets are one click. */
const SIMILAR_TYPES: readonly (readonly ChangeType[])[] = [
  ['pod-ready', 'endpoint-added'],
  ['pod-unready', 'endpoint-removed'],
  ['pod-error', 'warning'],
  ['pod-completed', 'workload-finished'],
  ['pod-crashed', 'endpoint-removed'],
]

const has = (facts: readonly Fact[], ...types: ChangeType[]) => facts.some(({ type }) => types.includes(type))
const hasOnly = (facts: readonly Fact[], types: readonly ChangeType[]) =>
  facts.every(({ type }) => types.includes(type))
const isOwn = ({ type, write }: Fact) => type === 'switched' || type === 'load-set' || write?.by === 'kubectl'
const getEnd = (facts: readonly Fact[]) => facts.at(-1)?.time ?? -Infinity

/** Whether a fact deserves a click. The others show in the next picture. */
function isNotable({ type, id, time, isRepeat }: Fact, { facts, states }: CommandRecord): boolean {
  const isFollowedBy = (types: ChangeType[], ms: number) =>
    facts.some(next => next.id === id && types.includes(next.type) && next.time >= time && next.time < time + ms)
  if (isRepeat || type === 'pod-gone' || type === 'pod-starting' || type === 'pod-pending') return false
  if (type === 'pod-ready' || type === 'endpoint-added' || type === 'pod-unready') {
    const before = states.findLast(state => state.time < time)?.pods[id]
    if (before?.ownerKind === 'Job') return false
    if (type !== 'pod-unready') return !isFollowedBy(['pod-crashed', 'pod-completed', 'pod-failed'], 3_000)
    return before?.status === 'ready' || !isFollowedBy(['pod-ready', 'pod-terminating', 'pod-crashed'], 30_000)
  }
  return true
}

/** Splits at pauses, and where a pod that the wave created reports back: a cached image starts without a pause. */
function splitIntoWaves(facts: readonly Fact[]): Fact[][] {
  const waves: Fact[][] = []
  for (const fact of facts) {
    const wave = waves.at(-1) ?? []
    const reportsBack =
      fact.write?.by === 'kubelet' && wave.some(({ type, id }) => type === 'pod-created' && id === fact.id)
    // A StatefulSet waits for each pod, however quickly it stops.
    const hasWaited =
      fact.write?.by === 'statefulset-controller' &&
      wave.some(({ type, time }) => type === 'pod-terminating' && fact.time - time > ROUND_TRIP_MS)
    if (fact.time === getEnd(wave) || (!reportsBack && !hasWaited && fact.time - getEnd(wave) < PAUSE_MS))
      wave.push(fact)
    else waves.push([fact])
  }
  return waves
}

/** Joins reports of the same kind, a failed pod with its retry, and a restart with the next crash. */
function joinSimilarWaves(waves: readonly Fact[][]): Fact[][] {
  const joined: Fact[][] = []
  for (const wave of waves) {
    const last = joined.at(-1)
    const isContinued =
      last &&
      (SIMILAR_TYPES.some(types => hasOnly([...last, ...wave], types)) ||
        (hasOnly(last, ['pod-failed']) && has(wave, 'pod-created', 'workload-finished')) ||
        (hasOnly(last, ['pod-completed']) && has(wave, 'pod-created') && wave[0]!.time - getEnd(last) < 3_000) ||
        (hasOnly(last, ['pod-restarted']) && has(wave, 'pod-crashed', 'pod-ready')) ||
        (has(last, 'pod-restarted') &&
          hasOnly(wave, ['pod-crashed', 'endpoint-removed']) &&
          wave[0]!.time - getEnd(last) < 3_000))
    if (isContinued) last.push(...wave)
    else joined.push([...wave])
  }
  return joined
}

/** Gives the scheduler a click of its own, if the first wave ends by binding the pods that it created. */
function separateScheduling([first = [], ...rest]: readonly Fact[][]): Fact[][] {
  const index = first.findIndex(({ type }) => type === 'pod-bound')
  const [creation, binding] = [first.slice(0, index), first.slice(index)]
  const isSeparable =
    index > 0 && getEnd(creation) < binding[0]!.time && !has(binding, 'pod-created', 'workload-scaled')
  return isSeparable ? [creation, binding, ...rest] : [first, ...rest]
}

/** Returns one to six clicks, and any late end. The first shows the command's changes, the last the settled state. */
export function groupClicks(record: CommandRecord, explained: Set<Topic>, showsLateEnds: boolean): Click[] {
  const { states, hasActed } = record
  const facts = record.facts.filter(fact => isNotable(fact, record))
  const firstReaction = facts.find(fact => !isOwn(fact) && !facts.some(own => isOwn(own) && own.time === fact.time))
  const own = facts.filter(({ time }) => time < (firstReaction?.time ?? Infinity))
  const isRollout = own.some(
    ({ type, id }) => type === 'workload-template' && states[0].workloads[id]?.kind === 'Deployment',
  )

  let waves = joinSimilarWaves(splitIntoWaves(facts.slice(own.length)))
  if (waves.length > 0 && waves.length <= 2 && !isRollout && !explained.has('scheduler'))
    waves = separateScheduling(waves)
  if (has(facts, 'pod-bound')) explained.add('scheduler')

  // Terminating pods get a last click, in which they are gone.
  const last = waves.at(-1) ?? own
  const goneAt = getEnd(record.facts.filter(({ type }) => type === 'pod-gone'))
  const endsWithDeletion = has(last, 'pod-terminating') || hasOnly(last, ['endpoint-removed'])
  if (endsWithDeletion && goneAt > getEnd(last)) waves.push([])

  const room = (isRollout && explained.has('rollout') ? MAX_REPEATED_ROLLOUT_CLICKS : MAX_CLICKS) - 1
  if (isRollout) explained.add('rollout')
  const merged = waves.length > room ? waves.splice(room - 2, waves.length - room + 1).flat() : undefined
  if (merged) waves.splice(room - 2, 0, merged)

  // Added after merging, so that the other clicks keep the numbers that authors' captions use.
  const hasLateEnd = showsLateEnds && !endsWithDeletion && goneAt > getEnd(last) + LATE_END_MS
  if (hasLateEnd) waves.push([])

  return [own, ...waves].map((group, index, groups) => {
    const next = groups[index + 1]
    const nextStart =
      next?.[0]?.time ?? record.facts.find(({ type, time }) => type === 'pod-gone' && time > getEnd(group))?.time
    const ownEnd = index === 0 ? Math.max(states[0].time, ...record.writes.map(({ time }) => time)) : 0
    const until = Math.max(getEnd(group), ownEnd) + (hasActed || index > 0 ? LINGER_MS : 0)
    const state = states.findLast(({ time }) => !next || (time <= until && time < (nextStart ?? Infinity)))
    return { state: state ?? states[0], isMerged: group === merged, isLateEnd: hasLateEnd && !next }
  })
}
