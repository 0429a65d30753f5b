/** Chooses the revisions of a step that get a column. */
import type { Fold } from './fold-revisions.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import { changesReadiness, getAction, isResize, isStatusUpdate, startsTerminating } from './classify-revision.ts'
import { createRequest } from './create-columns.ts'
import { summarizeStep } from './describe-revisions.ts'
import { groupBy } from './group-by.ts'
import { listChangedFields } from './list-changed-fields.ts'
import { listDeliveries } from './list-deliveries.ts'

const RE_TELLING_FIELD = /\.(?:reason|phase|readyReplicas|succeeded|failed)$/

function explainsOutage(revision: Revision): boolean {
  const hasNoExecute = (node?: Revision['object']) => JSON.stringify(node?.spec?.taints ?? []).includes('NoExecute')
  const isTainted = hasNoExecute(revision.object) && !hasNoExecute(revision.previous)

  return changesReadiness(revision) || startsTerminating(revision) || isTainted
}

/** Whether the story would be incomplete without it. */
function isEssential({ write }: CommandContext, revision: Revision): boolean {
  // An eviction first sets a condition, which says less than the deletion that follows.
  const { client, resource } = revision.request
  const isCommand = client === 'kubectl' && (resource !== 'pods/eviction' || startsTerminating(revision))

  return (
    isCommand ||
    isResize(revision) ||
    (write.action !== undefined && explainsOutage(revision)) ||
    write.watchers.some(({ events }) => (events.get(revision.number) ?? 'MODIFIED') !== 'MODIFIED')
  )
}

function isTelling(revision: Revision): boolean {
  if (!isStatusUpdate(revision) || changesReadiness(revision)) return true
  return listChangedFields(revision.previous!, revision.object).some(({ path }) => RE_TELLING_FIELD.test(path))
}

function isStarting({ object }: Revision): boolean {
  return object.status?.containerStatuses?.[0]?.state?.waiting?.reason === 'ContainerCreating'
}

/** Keeps all revisions if none is preferred. */
function prefer(revisions: readonly Revision[], isPreferred: (revision: Revision) => boolean): readonly Revision[] {
  return revisions.some(isPreferred) ? revisions.filter(isPreferred) : revisions
}

/** Revisions share a column only if they have the same writer and outcome, and the same events in each lane. */
function getColumnKey(context: CommandContext, revision: Revision): string {
  const { input, write } = context
  const types = listDeliveries(context, [revision]).map(({ events }) => events.map(({ type }) => type))
  const { outcome } = summarizeStep([revision], write.command, input)

  return JSON.stringify([getAction(revision), createRequest(input, revision.request), outcome, types])
}

/** Returns the revisions of each column: the last main one of each object, and all that are essential. */
export function selectColumns(context: CommandContext, { revisions, main }: Fold): Revision[][] {
  const byObject = groupBy(prefer(main, isTelling), ({ key }) => key)
  const latest = prefer(
    byObject.map(group => group.at(-1)!),
    revision => !isStarting(revision),
  )
  const selected = revisions.filter(revision => latest.includes(revision) || isEssential(context, revision))

  const columns: Revision[][] = []
  for (const revision of selected) {
    const column = columns.at(-1)
    const isSame = column && getColumnKey(context, column[0]!) === getColumnKey(context, revision)

    if (isSame && column.every(({ key }) => key !== revision.key)) column.push(revision)
    else columns.push([revision])
  }

  return columns
}
