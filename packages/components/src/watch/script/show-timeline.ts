/** The steps of a watch with its own input. Each adds columns to one timeline. */
import type { Phrase, Text, TimelineColumn, WatchTimelineChart } from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { WatchInput } from '../input/watch-input.ts'
import type { TimedColumn } from './describe-caches.ts'
import type { CommandEffects } from './explain-outcome.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import type { ObjectNamer } from './name-subjects.ts'
import type { RecordedWrite } from './record-writes.ts'
import type { SelectedStep } from './select-columns.ts'
import { chooseSteps, endsWithOutcome, omitPeriodicWrites } from './choose-steps.ts'
import {
  createActionColumn,
  createLanes,
  createListColumn,
  createNoRevisionColumn,
  createResumeColumn,
  createRevisionColumn,
} from './create-columns.ts'
import { addCaches } from './describe-caches.ts'
import { explainOutcome } from './explain-outcome.ts'
import { explainExpiry, explainRelist } from './explain-relist.ts'
import { addTriggers } from './find-trigger.ts'
import { addNamespace, createObjectNamer, createSubjectLabeller } from './name-subjects.ts'
import { createPhrase } from './phrases.ts'
import {
  explainAction,
  explainDelivery,
  explainError,
  explainResume,
  explainStep,
  explainStorage,
} from './watch-captions.ts'

interface TimelineStep {
  /** Both phases of a revision have the same column. */
  columns: TimelineColumn[]
  phase?: WatchTimelineChart['phase']
  /** For its caption. Missing for a list, whose caption depends on the names that all steps publish. */
  params?: Phrase['params']
}

type CommandStep = TimelineStep & { context: CommandContext }

const createStep = (columns: TimelineColumn[], reasons: Phrase): TimelineStep => ({ columns, params: { reasons } })

/** One step, or two if the command makes no other revision: etcd stores it, then the watchers get it. */
function createRevisionSteps(context: CommandContext, { columns: groups, main }: SelectedStep): TimelineStep[] {
  const columns = groups.map(revisions => createRevisionColumn(context, revisions))
  if (context.write.revisions.length > 1) return [createStep(columns, explainStep(context, main))]

  return [
    { columns, phase: 'stored', params: explainStorage(context, main) },
    { ...createStep(columns, explainDelivery(context, main)), phase: 'delivered' },
  ]
}

function createCommandSteps(context: CommandContext, history: readonly Revision[]): TimelineStep[] {
  const { action, noRevision, watchers } = context.write
  const steps = chooseSteps(context).flatMap(step => createRevisionSteps(context, step))

  if (action) steps.unshift(createStep([createActionColumn(context, action)], explainAction(action)))
  if (noRevision) steps.push(createStep([createNoRevisionColumn(context, noRevision)], explainError(noRevision)))

  if (watchers.some(({ isExpired }) => isExpired)) {
    steps.push(createStep([createResumeColumn(context, history)], explainExpiry(context)))
    steps.push({ columns: [createListColumn(context, 'after')] })
  } else if (watchers.some(({ resumes }) => resumes)) {
    const column = createResumeColumn(context, history)
    steps.push(createStep([column], explainResume(context, column.cells)))
  }

  return steps
}

function markGaps(columns: readonly TimelineColumn[]): TimelineColumn[] {
  let previous = Infinity

  return columns.map(column => {
    const followsGap = (column.revisions[0] ?? 0) > previous + 1
    previous = column.revisions.at(-1) ?? previous
    return { ...column, followsGap }
  })
}

/** The columns of the latest step that has revisions, and then those of their triggers. */
function listTriggerColumns(steps: readonly CommandStep[]): TimelineColumn[] {
  const findColumn = (among: readonly TimelineColumn[], { number }: Revision) =>
    among.find(column => column.revisions.includes(number))

  const revisions = [...new Set(steps.flatMap(({ context }) => context.write.revisions))]
  const latest = steps.findLast(({ columns }) => columns[0]!.kind === 'revision')?.columns ?? []
  const effects = revisions.filter(revision => findColumn(latest, revision))

  const shown = steps.flatMap(({ columns }) => columns)
  return [...addTriggers(effects, revisions)].flatMap(revision => findColumn(shown, revision) ?? [])
}

function hasEvent({ cells }: TimelineColumn, type: string): boolean {
  return cells.some(({ events }) => events.some(event => event.type === type))
}

function hasWrongCount({ cells }: TimelineColumn): boolean {
  return cells.some(({ cache }) => cache?.replicas?.current !== cache?.replicas?.desired)
}

/** The steps of the last command. What happens during a `sleep` follows from the command before it. */
function listCommandSteps(steps: readonly CommandStep[]): CommandStep[] {
  const origin = steps.findLast(({ context }) => context.write.action?.verb !== 'sleep') ?? steps.at(-1)!
  return steps.slice(steps.findIndex(({ context }) => context === origin.context))
}

/** A new list follows from 410 Gone, and that from the restart and from what the watcher has missed. */
function listRelistCauses(steps: readonly CommandStep[]): TimelineColumn[] {
  const [, expiry, ...earlier] = steps.flatMap(({ columns }) => columns).reverse()
  const missed = earlier.filter(
    ({ kind, cells }) => kind === 'revision' && cells.some(({ missReason }) => missReason === 'offline'),
  )
  const restart = earlier.find(({ serverChange }) => serverChange)

  return [expiry!, ...(restart ? [restart] : []), ...missed]
}

/** The columns that explain the last of these steps, the most important first. `unreconciled` have too few or too many pods. */
function listCauses(steps: readonly CommandStep[], unreconciled: readonly TimelineColumn[]): TimelineColumn[] {
  if (steps.at(-1)!.columns[0]!.kind === 'list') return listRelistCauses(steps)

  const story = listCommandSteps(steps)
  const command = story[0]!.columns[0]!
  const latestFirst = story.flatMap(({ columns }) => columns).reverse()

  const lifecycle = ['ADDED', 'DELETED'].flatMap(type => latestFirst.find(column => hasEvent(column, type)) ?? [])
  const ranked = [command, ...listTriggerColumns(story), ...lifecycle]
  const onePerLane = command.cells.flatMap(
    (_, lane) => [...ranked, ...latestFirst].find(({ cells }) => cells[lane]!.events.length > 0) ?? [],
  )

  const firstUnreconciled = latestFirst.findLast(column => unreconciled.includes(column)) ?? []

  return [...new Set([command, firstUnreconciled, onePerLane, ranked].flat())]
}

/** Its one line has room for the effect of only one stall. */
function createBanner(recording: readonly RecordedWrite[]): Phrase | undefined {
  const stalls = [...new Set(recording.flatMap(write => write.stalls ?? []))]
  if (stalls.length === 0) return undefined

  const texts = stalls.map((stall): Text => createPhrase(`stalls.${stall}`, { count: stalls.length }))
  return createPhrase('not-modelled', { names: texts.reduce((first, last) => createPhrase('list', { first, last })) })
}

/** The opening list, if a watcher starts with objects, and then the columns of the steps. */
function listTimedColumns(steps: readonly CommandStep[]): TimedColumn[] {
  const { context: first } = steps[0]!
  const list = createListColumn(first, 'before')
  const hasList = list.cells.some(({ listSize }) => listSize)
  const timed: TimedColumn[] = hasList ? [{ column: list, context: first, revision: 0 }] : []

  for (const { columns, context, phase } of steps) {
    for (const column of phase === 'delivered' ? [] : columns) {
      const isAction = context.write.action && column.kind === 'command'
      timed.push({ column, context, revision: column.revisions.at(-1) ?? (isAction ? 0 : Infinity) })
    }
  }

  return timed
}

/** A replayed event names its object. */
function addReplayDetails(
  column: TimelineColumn,
  revisions: readonly Revision[],
  getName: ObjectNamer,
): TimelineColumn {
  if (column.kind !== 'resume') return column

  const findName = (revision: number) => {
    const { object } = revisions.find(({ number }) => number === revision)!
    return addNamespace(getName(object), object)
  }
  const cells = column.cells.map(cell => ({
    ...cell,
    events: cell.events.map(event => ({ ...event, detail: findName(event.revision) })),
  }))
  return { ...column, cells }
}

/** Replaces a last caption that would only describe the last of several writes. */
function findOutcome(
  steps: readonly CommandStep[],
  timeline: Pick<CommandEffects, 'columns' | 'getName'>,
): Phrase | undefined {
  const { context, columns, phase } = steps.at(-1)!
  const contexts = new Set(listCommandSteps(steps).map(step => step.context))
  const writes = Array.from(contexts, ({ write }) => write)

  const isPlain = !phase && columns[0]!.kind === 'revision' && !writes.some(({ noRevision }) => noRevision)
  // A selector that changes an event's type is the lesson of its step.
  const hasConversion = columns.some(({ cells }) => cells.some(({ events }) => events.some(event => event.isConverted)))
  if (context.input.hasCaptions || !isPlain || hasConversion || endsWithOutcome(context.write)) return undefined

  return explainOutcome({ ...timeline, context, revisions: writes.flatMap(({ revisions }) => revisions) })
}

export function showTimeline(input: WatchInput, writes: readonly RecordedWrite[], show: Show): void {
  const recording = input.hasCaptions ? writes : writes.map(omitPeriodicWrites)
  const contexts = recording.map(write => ({ input, write, label: createSubjectLabeller(recording, write) }))
  const steps = contexts.flatMap((context, index) => {
    const history = recording.slice(0, index + 1).flatMap(({ revisions }) => revisions)
    return createCommandSteps(context, history).map(step => ({ ...step, context }))
  })

  const timed = listTimedColumns(steps)
  const findIndex = (column: TimelineColumn) => timed.findIndex(item => item.column === column)
  const getName = createObjectNamer(input, recording, new Set(timed.flatMap(({ column }) => column.revisions)))

  const allRevisions = recording.flatMap(({ revisions }) => revisions)
  const columns = markGaps(addCaches(timed, recording, getName)).map(column =>
    addReplayDetails(column, allRevisions, getName),
  )
  const timeline = { lanes: createLanes(contexts[0]!), columns, banner: createBanner(recording) }
  const unreconciled = timed.filter((_, index) => hasWrongCount(columns[index]!)).map(({ column }) => column)
  const outcome = findOutcome(steps, { columns, getName })

  for (const [index, step] of steps.entries()) {
    const { context, phase, params = { reasons: explainRelist(context, getName) } } = step
    const first = findIndex(step.columns[0]!)
    const chart: WatchTimelineChart = {
      type: 'watch-timeline',
      server: 'api',
      command: context.write.command,
      ...timeline,
      current: { first, last: first + step.columns.length - 1 },
      causes: listCauses(steps.slice(0, index + 1), unreconciled).map(findIndex),
      phase,
    }

    const isLast = index === steps.length - 1
    const content = { simplified: isLast ? createPhrase('skipped') : undefined, time: context.write.time, chart }
    show(phase ?? 'delivered', isLast && outcome ? { reasons: outcome } : params, content)
  }
}
