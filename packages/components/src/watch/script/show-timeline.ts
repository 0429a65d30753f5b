/** The steps of a watch with its own input. Each adds columns to one timeline. */
import type { Phrase, Text, TimelineColumn, WatchTimelineChart } from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { WatchInput } from '../input/watch-input.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import type { SelectedStep } from './select-columns.ts'
import { chooseSteps, omitPeriodicWrites } from './choose-steps.ts'
import {
  createActionColumn,
  createLanes,
  createNoRevisionColumn,
  createResumeColumn,
  createRevisionColumn,
} from './create-columns.ts'
import { addTriggers } from './find-trigger.ts'
import { createSubjectLabeller } from './name-subjects.ts'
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
  /** For its caption. */
  params: NonNullable<Phrase['params']>
}

type CommandStep = TimelineStep & { write: RecordedWrite }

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

  if (watchers.some(({ resumes }) => resumes)) {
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

  const revisions = [...new Set(steps.flatMap(({ write }) => write.revisions))]
  const latest = steps.findLast(({ columns }) => columns[0]!.kind === 'revision')?.columns ?? []
  const effects = revisions.filter(revision => findColumn(latest, revision))

  const shown = steps.flatMap(({ columns }) => columns)
  return [...addTriggers(effects, revisions)].flatMap(revision => findColumn(shown, revision) ?? [])
}

function hasEvent({ cells }: TimelineColumn, type: string): boolean {
  return cells.some(({ events }) => events.some(event => event.type === type))
}

/** The columns that explain the last of these steps, the most important first. */
function listCauses(steps: readonly CommandStep[]): TimelineColumn[] {
  // What happens during a `sleep` follows from the command before it.
  const origin = steps.findLast(({ write }) => write.action?.verb !== 'sleep') ?? steps.at(-1)!
  const story = steps.slice(steps.findIndex(({ write }) => write === origin.write))
  const command = story[0]!.columns[0]!
  const latestFirst = story.flatMap(({ columns }) => columns).reverse()

  const lifecycle = ['ADDED', 'DELETED'].flatMap(type => latestFirst.find(column => hasEvent(column, type)) ?? [])
  const ranked = [command, ...listTriggerColumns(story), ...lifecycle]
  const onePerLane = command.cells.flatMap(
    (_, lane) => [...ranked, ...latestFirst].find(({ cells }) => cells[lane]!.events.length > 0) ?? [],
  )

  return [...new Set([command, ...onePerLane, ...ranked])]
}

/** Its one line has room for the effect of only one stall. */
function createBanner(recording: readonly RecordedWrite[]): Phrase | undefined {
  const stalls = [...new Set(recording.flatMap(write => write.stalls ?? []))]
  if (stalls.length === 0) return undefined

  const texts = stalls.map((stall): Text => createPhrase(`stalls.${stall}`, { count: stalls.length }))
  return createPhrase('not-modelled', { names: texts.reduce((first, last) => createPhrase('list', { first, last })) })
}

export function showTimeline(input: WatchInput, writes: readonly RecordedWrite[], show: Show): void {
  const recording = input.hasCaptions ? writes : writes.map(omitPeriodicWrites)
  const contexts = recording.map(write => ({ input, write, label: createSubjectLabeller(recording, write) }))
  const steps = contexts.flatMap((context, index) => {
    const history = recording.slice(0, index + 1).flatMap(({ revisions }) => revisions)
    return createCommandSteps(context, history).map(step => ({ ...step, write: context.write }))
  })

  const allColumns = [...new Set(steps.flatMap(({ columns }) => columns))]
  const timeline = { lanes: createLanes(contexts[0]!), columns: markGaps(allColumns), banner: createBanner(recording) }

  for (const [index, { columns, phase, params, write }] of steps.entries()) {
    const first = allColumns.indexOf(columns[0]!)
    const current = { first, last: first + columns.length - 1 }
    const chart: WatchTimelineChart = {
      type: 'watch-timeline',
      server: 'api',
      command: write.command,
      ...timeline,
      current,
      causes: listCauses(steps.slice(0, index + 1)).map(column => allColumns.indexOf(column)),
      phase,
    }

    const simplified = index === steps.length - 1 ? createPhrase('skipped') : undefined
    const content = { simplified, time: write.time, chart }
    show(phase ?? 'delivered', params, content)
  }
}
