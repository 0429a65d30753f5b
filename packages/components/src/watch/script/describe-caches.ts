/** Adds to each column what its lanes know afterwards. */
import type { Unstructured } from '#cluster/apiserver'
import type { Pod, Stored } from '#cluster/objects'
import type { TimelineCache, TimelineCacheItem, TimelineColumn } from '#scenes/frames'
import type { KnownItem } from '../create-cache.ts'
import type { ClientWatch, CommandContext } from './list-deliveries.ts'
import type { ObjectNamer } from './name-subjects.ts'
import type { RecordedWrite } from './record-writes.ts'
import type { ObjectCache } from './replay-responses.ts'
import type { WatchResponse } from './watch-client.ts'
import { formatPodStatus } from '#cluster/apiserver'
import { createCache, MAX_CACHED_LANES } from '../create-cache.ts'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { isReady } from './classify-revision.ts'
import { findCountedSet, findReplicaSet, isReplica } from './count-replicas.ts'
import { isKind } from './is-kind.ts'
import { findShortName } from './label-objects.ts'
import { listClients } from './list-deliveries.ts'
import { addNamespace } from './name-subjects.ts'
import { replayResponses } from './replay-responses.ts'

/** A column, and when it happens. */
export interface TimedColumn {
  column: TimelineColumn
  context: CommandContext
  /** The latest revision of its command that has happened: 0 before the first, and Infinity after the last. */
  revision: number
}

const RE_FAILURE = /Err|BackOff$|OOMKilled|Invalid/

function getAppearance(pod: Stored<Pod>): TimelineCacheItem['appearance'] {
  const { phase } = pod.status
  if (pod.metadata.deletionTimestamp) return 'terminating'
  if (phase === 'Succeeded') return 'completed'
  if (phase === 'Failed' || RE_FAILURE.test(formatPodStatus(pod))) return 'failed'
  if (phase === 'Pending') return 'starting'

  return isReady(pod) ? 'ready' : 'unready'
}

function listResponses(watch: ClientWatch, { column, revision }: TimedColumn): readonly WatchResponse[] {
  const { responses, received, offlineSince, isExpired } = watch
  const earlier = responses.slice(0, received.before)
  const own = responses.slice(received.before, received.after)
  if (offlineSince === undefined) return [...earlier, ...own.filter(response => response.revision <= revision)]

  const isBack = revision === Infinity && (column.kind === 'list' || (column.kind === 'resume' && !isExpired))
  return isBack ? [...earlier, ...own] : earlier
}

function hasMissedChange(watch: ClientWatch, timed: TimedColumn, recording: readonly RecordedWrite[]): boolean {
  const { write } = timed.context
  const lastSeen = listResponses(watch, timed).at(-1)!.revision
  const earlier = recording.slice(0, recording.indexOf(write)).flatMap(({ revisions }) => revisions)

  return [...earlier, ...write.revisions.filter(({ number }) => number <= timed.revision)]
    .filter(({ number }) => number > lastSeen)
    .some(({ object, previous = object }) => [object, previous].some(version => watch.selects?.(version)))
}

/** Adds what tells it from the other objects of its lane. */
function qualifyName(name: string, object: Unstructured, watches: readonly ClientWatch[]): string {
  const { kind } = object
  const { resource, namespace } = watches.find(watch => watch.kind === kind)!
  const hasKind = kind !== 'Pod' && watches.some(watch => watch.kind !== kind)
  const fullName = namespace === ALL_NAMESPACES ? addNamespace(name, object)! : name

  return hasKind ? `${findShortName(resource) ?? kind} ${fullName}` : fullName
}

/** Letters follow the order of creation, which a timestamp has only to the second. */
function sortByAge(objects: ObjectCache, getName: ObjectNamer): Unstructured[] {
  const getOrder = (object: Unstructured) => `${object.metadata.creationTimestamp} ${getName(object) ?? ''}`
  return [...objects.values()].sort((a, b) => getOrder(a).localeCompare(getOrder(b), 'en', { numeric: true }))
}

function describeLane(
  lane: number,
  columns: readonly TimedColumn[],
  recording: readonly RecordedWrite[],
  getName: ObjectNamer,
): (TimelineCache | undefined)[] {
  const { context } = columns[0]!
  const countedSet = findCountedSet(context.input, recording, listClients(context)[lane]!.name)
  const isEverOffline = columns.some(({ column }) => column.cells[lane]!.missReason === 'offline')

  return columns.map(timed => {
    const { watches } = listClients(timed.context)[lane]!
    const { missReason, error, listSize } = timed.column.cells[lane]!
    if (timed.column.isOpening ? listSize === undefined : watches[0]!.isStopped) return undefined

    const objects = new Map(watches.flatMap(watch => [...replayResponses(watch.kind, listResponses(watch, timed))]))
    const replicaSet = findReplicaSet(timed.context.write, countedSet, timed.revision)
    const isCounted = (pod: Stored<Pod>) => isReplica(pod, replicaSet!)
    const items = sortByAge(objects, getName).flatMap((object): KnownItem[] => {
      const name = getName(object)
      const item = {
        name: name ? qualifyName(name, object, watches) : '',
        revision: Number(object.metadata.resourceVersion),
      }
      if (!isKind(object, 'Pod')) return name ? [item] : []

      return [{ ...item, appearance: getAppearance(object), isUncounted: replicaSet && !isCounted(object) }]
    })

    const pods = [...objects.values()].filter(object => isKind(object, 'Pod'))
    const current = replicaSet ? pods.filter(isCounted).length : 0
    const isOffline = missReason === 'offline' || error !== undefined
    const revisions = watches.map(watch => listResponses(watch, timed).at(-1)!.revision)
    return {
      ...createCache(items, objects.size),
      replicas: replicaSet && { current, desired: replicaSet.spec.replicas!, uncounted: pods.length - current },
      revision: isOffline || (isEverOffline && listSize !== undefined) ? Math.min(...revisions) : undefined,
      isStale: isOffline && watches.some(watch => hasMissedChange(watch, timed, recording)),
    }
  })
}

export function addCaches(
  columns: readonly TimedColumn[],
  recording: readonly RecordedWrite[],
  getName: ObjectNamer,
): TimelineColumn[] {
  const { cells } = columns[0]!.column
  const caches =
    cells.length > MAX_CACHED_LANES ? [] : cells.map((_, lane) => describeLane(lane, columns, recording, getName))

  return columns.map(({ column }, index) => ({
    ...column,
    cells: column.cells.map((cell, lane) => ({ ...cell, cache: caches[lane]?.[index] })),
  }))
}
