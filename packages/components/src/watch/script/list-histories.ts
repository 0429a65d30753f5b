/** Follows each object that a watcher knows from its first state to its last. */
import type { Unstructured } from '#cluster/apiserver'
import type { ObjectColumn } from './list-columns.ts'
import type { Revision } from './list-revisions.ts'
import type { ObjectPrinter } from './print-objects.ts'
import type { RecordedWrite } from './record-writes.ts'
import { groupBy } from './group-by.ts'
import { listKindColumns } from './list-columns.ts'

export interface ObjectHistory {
  /** Before the first command. Missing if it didn't exist. */
  initial?: Unstructured
  /** What `after` is compared with: `initial`, or its state before the last command if that works on earlier results. */
  before?: Unstructured
  /** Before the last command, if that changes it. */
  previous?: Unstructured
  /** Its last version, even if it is gone. */
  after: Unstructured
  isGone: boolean
  /** Those since `before`. */
  revisions: readonly Revision[]
  /** The revisions that are a row in some panel. */
  received: readonly Revision[]
  /** Those of the panels that watch its kind. */
  columns: readonly ObjectColumn[]
  /** The histories of one group are described together. */
  group: string
}

const getUid = (object: Unstructured): string => object.metadata.uid
const getStart = (revisions: readonly Revision[], after: Unstructured) =>
  revisions[0]?.type === 'ADDED' ? undefined : (revisions[0]?.previous ?? after)

/** What happens during a `sleep` follows from the command before it. */
export function listLastWrites(recording: readonly RecordedWrite[]): readonly RecordedWrite[] {
  const start = recording.findLastIndex(({ action }) => action?.verb !== 'sleep')
  return recording.slice(Math.max(start, 0))
}

/**
 * If the last command works on what an earlier one has created, its own effects are described separately. Otherwise, a pod that
 * it replaces would be in neither state.
 */
export function listHistories(printer: ObjectPrinter): ObjectHistory[] {
  const { recording } = printer
  const { watchers } = recording.at(-1)!
  const allRevisions = recording.flatMap(({ revisions }) => revisions)
  const lastRevisions = listLastWrites(recording).flatMap(({ revisions }) => revisions)
  const known = watchers.flatMap(({ responses }) => responses.flatMap(({ objects }) => objects))
  const columns = new Map(watchers.map(({ kind }) => [kind, listKindColumns(printer, kind)]))

  const objects = groupBy(known, getUid).map(([first]) => {
    const all = allRevisions.filter(({ object }) => getUid(object) === getUid(first!))
    const last = all.filter(revision => lastRevisions.includes(revision))
    const after = all.at(-1)?.object ?? first!
    return { all, last, after, initial: getStart(all, after), previous: last[0] && getStart(last, after) }
  })
  const isSequel = objects.some(({ initial, previous }) => previous && !initial)

  return objects.map(({ all, last, after, initial, previous }): ObjectHistory => {
    const isGone = all.at(-1)?.type === 'DELETED'
    const isBystander = !isGone && after.metadata.ownerReferences?.length > 0
    const revisions = isSequel && !initial && (previous || isBystander) ? last : all

    return {
      initial,
      before: getStart(revisions, after),
      previous,
      after,
      isGone,
      revisions,
      received: revisions.filter(({ number }) => watchers.some(({ events }) => events.has(number))),
      columns: columns.get(after.kind) ?? [],
      group: `${after.kind} ${isSequel && last.length > 0}`,
    }
  })
}
