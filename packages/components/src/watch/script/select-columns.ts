/** Chooses the revisions of a step that get a card in etcd. A column has those that share one. */
import type { Revision } from '#live/records'
import type { Fold } from './fold-revisions.ts'
import type { CommandContext } from './list-deliveries.ts'
import {
  becomesUnschedulable,
  changesReadiness,
  gainsNoExecuteTaint,
  gainsReplicaFailure,
  getAction,
  isResize,
  isStatusUpdate,
  startsTerminating,
} from './classify-revision.ts'
import { describeWriter, summarizeRevisions } from './describe-revisions.ts'
import { addTriggers } from './find-trigger.ts'
import { groupBy } from './group-by.ts'
import { findSendingWatcher } from './identify-clients.ts'
import { listChangedFields } from './list-changed-fields.ts'
import { listDeliveries } from './list-deliveries.ts'

export interface SelectedStep {
  /** The revisions of each column. */
  columns: Revision[][]
  /** Those that its caption is about. */
  main: Revision[]
}

const RE_TELLING_FIELD = /\.(?:reason|phase|readyReplicas|succeeded|failed)$/

function explainsOutage(revision: Revision): boolean {
  return changesReadiness(revision) || startsTerminating(revision) || gainsNoExecuteTaint(revision)
}

/** Whether the story would be incomplete without it. */
export function isEssential({ write }: CommandContext, revision: Revision): boolean {
  // An eviction first sets a condition, which says less than the deletion that follows.
  const { client, resource } = revision.request
  const isCommand = client === 'kubectl' && (resource !== 'pods/eviction' || startsTerminating(revision))

  return (
    isCommand ||
    isResize(revision) ||
    becomesUnschedulable(revision) ||
    gainsReplicaFailure(revision) ||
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

/** Revisions share a column only if they have the same writer and outcome, and the same events in each panel. */
function getColumnKey(context: CommandContext, revision: Revision): string {
  const { input } = context
  const types = listDeliveries(context, [revision]).map(({ events }) => events.map(({ type }) => type))
  const outcome = summarizeRevisions([revision])

  const { request } = revision
  const writer = findSendingWatcher(request, input.watchers) ?? describeWriter(request)

  return JSON.stringify([getAction(revision), writer, request.resource.split('/')[1] ?? request.verb, outcome, types])
}

/** The last main revision of each object. */
function listLatest({ main }: Fold): readonly Revision[] {
  const byObject = groupBy(prefer(main, isTelling), ({ key }) => key)
  return prefer(
    byObject.map(group => group.at(-1)!),
    revision => !isStarting(revision),
  )
}

function groupColumns(context: CommandContext, selected: readonly Revision[]): Revision[][] {
  const columns: Revision[][] = []
  for (const revision of selected) {
    const column = columns.at(-1)
    const isSame = column && getColumnKey(context, column[0]!) === getColumnKey(context, revision)

    if (isSame && column.every(({ key }) => key !== revision.key)) column.push(revision)
    else columns.push([revision])
  }

  return columns
}

/** Each step shows its latest main revisions, those that are essential, and the triggers of any that are shown. */
export function selectColumns(context: CommandContext, folds: readonly Fold[]): SelectedStep[] {
  const all = folds.flatMap(({ revisions }) => revisions)
  const essential = all.filter(revision => isEssential(context, revision))
  const shown = addTriggers([...essential, ...folds.flatMap(listLatest)], all)
  const isShown = (revision: Revision) => shown.has(revision)

  return folds.map(({ revisions, main }) => ({
    columns: groupColumns(context, revisions.filter(isShown)),
    main: main.filter(isShown),
  }))
}
