/** Chooses a command's steps, so that the last one shows the outcome and has room for its cause. */
import type { ContainerStatus } from '#cluster/objects'
import type { Revision } from '#live/records'
import type { Fold } from './fold-revisions.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { RecordedWrite } from './recorded-write.ts'
import type { SelectedStep } from './select-columns.ts'
import {
  becomesReady,
  findRejection,
  findReplicaFailure,
  finishes,
  isPeriodic,
  isStatusUpdate,
  isUnschedulable,
} from './classify-revision.ts'
import { addTriggers, findTrigger } from './find-trigger.ts'
import { foldRevisions, getMaxFolds } from './fold-revisions.ts'
import { getRank } from './rank-revisions.ts'
import { isEssential, selectColumns } from './select-columns.ts'

/** etcd has room for about four cards, and the command takes one. */
const MAX_LAST_COLUMNS = 3
const RE_BACK_OFF = /BackOff$|ConfigError$/

/** Keeps those that a watcher receives. */
export function omitPeriodicWrites(write: RecordedWrite): RecordedWrite {
  const isReceived = ({ number }: Revision) => write.watchers.some(({ events }) => events.has(number))
  return { ...write, revisions: write.revisions.filter(revision => !isPeriodic(revision) || isReceived(revision)) }
}

function isBackingOff({ object }: Revision): boolean {
  const containers: ContainerStatus[] = object.status?.containerStatuses ?? []
  return containers.some(({ state }) => RE_BACK_OFF.test(state?.waiting?.reason ?? ''))
}

/** What stays stuck, or else a Job's result, or else the last pod that has waited for its turn. */
function listOutcome({ revisions }: Fold, write: RecordedWrite): Revision[] {
  const latest = new Map(revisions.map(revision => [revision.key, revision]))
  const finalStatuses = revisions.filter(revision => latest.get(revision.key) === revision && isStatusUpdate(revision))
  const hasWaited = (revision: Revision) => {
    const trigger = findTrigger(revision, write.revisions)
    return revision.object.kind === 'Pod' && revision.type === 'ADDED' && trigger !== undefined && becomesReady(trigger)
  }

  const candidates = [
    finalStatuses.filter(isUnschedulable),
    finalStatuses.filter(isBackingOff),
    finalStatuses.filter(({ object }) => findRejection(object)),
    finalStatuses.filter(({ object }) => findReplicaFailure(object)).slice(-1),
    revisions.filter(revision => revision.object.kind === 'Job' && finishes(revision)).slice(-1),
    revisions.filter(hasWaited).slice(-1),
  ]
  return candidates.find(({ length }) => length > 0) ?? []
}

/** Returns the index of the last step before the end that has only routine writes, which trigger no others. Or -1. */
function findOptionalStep(context: CommandContext, steps: readonly SelectedStep[]): number {
  const { write } = context
  const isNeeded = (revision: Revision) =>
    isEssential(context, revision) || !['other', 'status'].includes(getRank(revision, write))
  const needed = addTriggers(steps.flatMap(({ columns }) => columns.flat()).filter(isNeeded), write.revisions)

  return steps.slice(0, -1).findLastIndex(({ columns }) => !columns.flat().some(revision => needed.has(revision)))
}

/** The caption is about the last column if none has a main revision. */
function sliceStep(step: SelectedStep, start: number, end?: number): SelectedStep {
  const columns = step.columns.slice(start, end)
  const main = columns.flat().filter(revision => step.main.includes(revision))
  return { columns, main: main.length > 0 ? main : columns.at(-1)! }
}

/** Where the last step starts: at its last main column or the trigger just before it, and with at least two columns. */
function findSplit({ write }: CommandContext, { columns, main }: SelectedStep): number {
  const outcome = main.at(-1)!
  const trigger = findTrigger(outcome, write.revisions)
  const mainColumn = columns.findIndex(column => column.includes(outcome))
  const start = Math.max(Math.min(mainColumn, columns.length - 2), columns.length - MAX_LAST_COLUMNS)

  return trigger && columns[start - 1]!.includes(trigger) ? start - 1 : start
}

/** Joins the two neighbours with the fewest columns, under the first's caption. The first and the last step stay. */
function joinNarrowest(steps: readonly SelectedStep[]): SelectedStep[] {
  const pairs = steps
    .slice(1, -2)
    .map((step, index) => ({ ...step, columns: [...step.columns, ...steps[index + 2]!.columns] }))
  const widths = pairs.map(({ columns }) => columns.length)
  const narrowest = widths.indexOf(Math.min(...widths))

  return steps.toSpliced(narrowest + 1, 2, pairs[narrowest]!)
}

/** Splits a wide last step. If that makes too many, an optional step gives way, or else two are joined. */
function splitLastStep(context: CommandContext, steps: SelectedStep[]): SelectedStep[] {
  const last = steps.at(-1)!
  const start = last.columns.length > MAX_LAST_COLUMNS ? findSplit(context, last) : 0
  if (start === 0) return steps

  const split = [...steps.slice(0, -1), sliceStep(last, 0, start), sliceStep(last, start)]
  if (split.length <= getMaxFolds(context.write)) return split

  const optional = findOptionalStep(context, steps)
  return optional >= 0 ? split.toSpliced(optional, 1) : joinNarrowest(split)
}

export function chooseSteps(context: CommandContext): SelectedStep[] {
  const folds = foldRevisions(context.write)
  const last = folds.at(-1)
  if (!last || context.input.hasCaptions || context.input.continues) return selectColumns(context, folds)

  const outcome = listOutcome(last, context.write)
  const main = outcome.length > 0 ? outcome : last.main
  return splitLastStep(context, selectColumns(context, folds.with(-1, { ...last, main })))
}
