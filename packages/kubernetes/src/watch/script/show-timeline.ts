/** The steps of a watch with its own input. Each adds columns to one timeline. */
import type { Show } from '../../scenes/scene.ts'
import type { Phrase } from '../../scenes/text-types.ts'
import type { WatchInput } from '../input/watch-input.ts'
import type { TimelineColumn, WatchTimelineChart } from '../timeline/timeline-types.ts'
import type { Fold } from './fold-revisions.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import {
  createActionColumn,
  createLanes,
  createNoRevisionColumn,
  createResumeColumn,
  createRevisionColumn,
} from './create-columns.ts'
import { foldRevisions } from './fold-revisions.ts'
import { createSubjectLabeller } from './name-subjects.ts'
import { createPhrase } from './phrases.ts'
import { selectColumns } from './select-columns.ts'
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

const createStep = (columns: TimelineColumn[], reasons: Phrase): TimelineStep => ({ columns, params: { reasons } })

/** One step, or two if the command makes no other revision: etcd stores it, then the watchers get it. */
function createRevisionSteps(context: CommandContext, fold: Fold): TimelineStep[] {
  const groups = selectColumns(context, fold)
  const columns = groups.map(revisions => createRevisionColumn(context, revisions))
  const main = groups.flat().filter(revision => fold.main.includes(revision))
  if (context.write.revisions.length > 1) return [createStep(columns, explainStep(context, main))]

  return [
    { columns, phase: 'stored', params: explainStorage(context, main) },
    { ...createStep(columns, explainDelivery(context, main)), phase: 'delivered' },
  ]
}

function createCommandSteps(context: CommandContext, history: readonly Revision[]): TimelineStep[] {
  const { action, noRevision, watchers } = context.write
  const steps = foldRevisions(context.write).flatMap(fold => createRevisionSteps(context, fold))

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

export function showTimeline(input: WatchInput, recording: readonly RecordedWrite[], show: Show): void {
  const contexts = recording.map(write => ({ input, write, label: createSubjectLabeller(recording, write) }))
  const steps = contexts.flatMap((context, index) => {
    const history = recording.slice(0, index + 1).flatMap(({ revisions }) => revisions)
    return createCommandSteps(context, history).map(step => ({ ...step, write: context.write }))
  })

  const allColumns = [...new Set(steps.flatMap(({ columns }) => columns))]
  const timeline = { lanes: createLanes(contexts[0]!), columns: markGaps(allColumns) }

  for (const [index, { columns, phase, params, write }] of steps.entries()) {
    const first = allColumns.indexOf(columns[0]!)
    const current = { first, last: first + columns.length - 1 }
    const chart: WatchTimelineChart = {
      type: 'watch-timeline',
      server: 'api',
      command: write.command,
      ...timeline,
      current,
      phase,
    }

    const simplified = index === steps.length - 1 ? createPhrase('skipped') : undefined
    const content = { simplified, time: write.time, chart }
    show(phase ?? 'delivered', params, content)
  }
}
