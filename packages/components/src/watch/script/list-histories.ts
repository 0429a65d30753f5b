/** Follows each object that a watcher knows through the last command. */
import type { Unstructured } from '#cluster/apiserver'
import type { ObjectColumn } from './list-columns.ts'
import type { Revision } from './list-revisions.ts'
import type { ObjectPrinter } from './print-objects.ts'
import type { RecordedWrite } from './record-writes.ts'
import { groupBy } from './group-by.ts'
import { listKindColumns } from './list-columns.ts'

export interface ObjectHistory {
  /** Before the first command. Missing if it didn't exist, or no watcher has listed it. */
  initial?: Unstructured
  /** Before the last command. Missing if that has created it. */
  before?: Unstructured
  /** Its last version, even if it is gone. */
  after: Unstructured
  isGone: boolean
  revisions: readonly Revision[]
  /** The revisions that are a row in some panel. */
  received: readonly Revision[]
  /** Those of the panels that watch its kind. */
  columns: readonly ObjectColumn[]
}

const getUid = (object: Unstructured): string => object.metadata.uid

/** What happens during a `sleep` follows from the command before it. */
export function listLastWrites(recording: readonly RecordedWrite[]): readonly RecordedWrite[] {
  const start = recording.findLastIndex(({ action }) => action?.verb !== 'sleep')
  return recording.slice(Math.max(start, 0))
}

/** Leaves out the objects that were gone before the last command. */
export function listHistories(printer: ObjectPrinter): ObjectHistory[] {
  const { recording } = printer
  const { watchers } = recording.at(-1)!
  const allRevisions = recording.flatMap(({ revisions }) => revisions)
  const lastRevisions = listLastWrites(recording).flatMap(({ revisions }) => revisions)
  const listed = watchers.flatMap(({ responses }) => responses[0]?.objects ?? [])
  const known = watchers.flatMap(({ responses }) => responses.flatMap(({ objects }) => objects))
  const columns = new Map(watchers.map(({ kind }) => [kind, listKindColumns(printer, kind)]))

  return groupBy(known, getUid).flatMap((versions): ObjectHistory[] => {
    const first = versions[0]!
    const isOwn = ({ object }: Revision) => getUid(object) === getUid(first)
    const revisions = lastRevisions.filter(isOwn)
    const latest = allRevisions.findLast(isOwn)
    const after = latest?.object ?? first
    const isGone = latest?.type === 'DELETED'
    if (isGone && revisions.length === 0) return []

    const start = revisions[0]
    const history = {
      initial: listed.find(object => getUid(object) === getUid(first)),
      before: start?.type === 'ADDED' ? undefined : (start?.previous ?? after),
      after,
      isGone,
      revisions,
      received: revisions.filter(({ number }) => watchers.some(({ events }) => events.has(number))),
      columns: columns.get(first.kind) ?? [],
    }
    return [history]
  })
}
