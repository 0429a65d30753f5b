/** The steps of a custom watch: each revision or fold, with its writer and the events of the watchers. */
import type {
  CommandWatchChart,
  CommandWatcher,
  EventGroup,
} from '../../../src/kubernetes/scenes/command-watch-types.ts'
import type { Message } from '../../../src/kubernetes/scenes/frame.ts'
import type { Show, Warn } from '../../../src/kubernetes/scenes/scene.ts'
import type { Phrase } from '../../../src/kubernetes/scenes/text-types.ts'
import type { WatchStory } from './describe-watchers.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import type { WatchInput } from './watch-input.ts'
import { describeChange, listSenders, summarizeStep } from './describe-revisions.ts'
import { deliverRevisions, getEvents, groupEvents, listIdleWatchers } from './describe-watchers.ts'
import { foldRevisions } from './fold-revisions.ts'
import { groupBy } from './group-by.ts'
import { createObjectLabeller } from './label-objects.ts'
import { createPhrase } from './phrases.ts'
import { explainDelivery, explainResume, explainStep, explainStorage, formatCounts } from './watch-captions.ts'

interface WatchStep {
  /** A key below `scenes.etcd-watch.captions`. */
  caption: 'stored' | 'delivered'
  params: NonNullable<Phrase['params']>
  chart: CommandWatchChart
  messages: Message[]
}

const MAX_STEPS_PER_COMMAND = 6
/** The chart draws as many of them as fit. */
const HISTORY_LENGTH = 4
const MAX_NAME_LENGTH = { caption: 30, card: 19 }

function listWriteMessages({ request, history }: CommandWatchChart): Message[] {
  const { lastRevision } = history.at(-1)!
  const from = [...new Set(request.senders.map(({ program }) => program!))]

  return [
    { id: `request-${lastRevision}`, kind: 'writes', from, to: 'api', word: request.text },
    { id: `store-${lastRevision}`, kind: 'writes', from: 'api', to: 'etcd' },
    { id: `cache-${lastRevision}`, kind: 'delivers', from: 'etcd', to: 'api' },
  ]
}

function listEventMessages({ watchers }: CommandWatchChart, turn: number): Message[] {
  return watchers.flatMap(({ name, events }, index): Message[] => {
    if (!events) return []

    const id = `event-${events.lastRevision}-${index}`
    const word = createPhrase('parts', { first: formatCounts(events), last: events.label })
    return [{ id, kind: 'delivers', from: 'api', to: `watcher/${name}`, word, turn }]
  })
}

function listHistory({ history }: WatchStory, newGroup?: EventGroup): CommandWatchChart['history'] {
  return history.slice(-HISTORY_LENGTH).map(group => ({ ...group, isNew: group === newGroup }))
}

/** One step, or two if the command makes no other revision: etcd stores it, then the watchers get it. */
function createRevisionSteps(story: WatchStory, write: RecordedWrite, revisions: readonly Revision[]): WatchStep[] {
  const group = groupEvents(story, revisions)
  story.history.push(group)

  const summary = summarizeStep(revisions)
  const objects = groupBy(revisions, ({ key }) => key)
  const subject =
    summary.outcome === 'created' && objects.length === 2 ? objects.map(story.label).join(', ') : group.label
  const chart: CommandWatchChart = {
    type: 'command-watch',
    command: write.command,
    request: { senders: listSenders(revisions), text: describeChange(summary, subject) },
    history: listHistory(story, group),
    watchers: deliverRevisions(story, write, revisions),
  }
  const writeMessages = listWriteMessages(chart)
  const step = { ...summary, revisions, chart }

  if (write.revisions.length > 1) {
    const messages = [...writeMessages, ...listEventMessages(chart, writeMessages.length + 1)]
    return [{ caption: 'delivered', params: { reasons: explainStep(step) }, chart, messages }]
  }

  const storedChart = { ...chart, watchers: listIdleWatchers(story, write) }
  return [
    { caption: 'stored', params: explainStorage(step), chart: storedChart, messages: writeMessages },
    { caption: 'delivered', params: { reasons: explainDelivery(step) }, chart, messages: listEventMessages(chart, 1) },
  ]
}

/** The watchers that come back get what they missed from the watch cache. */
function createResumeStep(story: WatchStory, write: RecordedWrite): WatchStep {
  const lastRevision = write.revisions.at(-1)!.number
  const watchers = listIdleWatchers(story, write).map((watcher, index): CommandWatcher => {
    const recorded = write.watchers[index]!
    if (!recorded.resumes) return watcher

    const missed = story.allRevisions.filter(({ number }) => number > recorded.offlineSince! && number <= lastRevision)
    const events = getEvents(story, recorded, missed)
    return { ...watcher, events, missReason: events ? undefined : 'no-match' }
  })

  const resuming = watchers.filter((_, index) => write.watchers[index]!.resumes)
  const versions = [...new Set(write.watchers.flatMap(({ resumes, offlineSince }) => (resumes ? offlineSince! : [])))]
  const senders = resuming.map(({ name }) => ({ name, count: 1 }))
  const text = versions.map(version => `watch?resourceVersion=${version}`).join(' · ')

  const chart: CommandWatchChart = {
    type: 'command-watch',
    command: write.command,
    request: { senders, text },
    history: listHistory(story),
    watchers,
  }
  const from = resuming.map(({ name }) => `watcher/${name}`)
  const request: Message = { id: `resume-${lastRevision}`, kind: 'asks', from, to: 'api', word: text }

  const params = { reasons: explainResume(resuming, versions) }
  return { caption: 'delivered', params, chart, messages: [request, ...listEventMessages(chart, 2)] }
}

function createCommandSteps(story: WatchStory, write: RecordedWrite): WatchStep[] {
  const hasResume = write.watchers.some(({ resumes }) => resumes)
  const folds = foldRevisions(write, MAX_STEPS_PER_COMMAND - Number(hasResume))
  const steps = folds.flatMap(revisions => createRevisionSteps(story, write, revisions))

  return hasResume ? [...steps, createResumeStep(story, write)] : steps
}

export function showWrites(input: WatchInput, recording: readonly RecordedWrite[], show: Show, warn?: Warn): void {
  const allRevisions = recording.flatMap(({ revisions }) => revisions)
  const story: WatchStory = {
    input,
    allRevisions,
    label: createObjectLabeller(allRevisions, MAX_NAME_LENGTH.caption),
    shortLabel: createObjectLabeller(allRevisions, MAX_NAME_LENGTH.card),
    history: [],
  }

  for (const write of recording) {
    for (const { path, message } of write.warnings) warn?.(path, message)

    const steps = createCommandSteps(story, write)
    for (const step of steps) {
      const { caption, params, chart, messages } = step
      const isLastStep = write === recording.at(-1) && step === steps.at(-1)
      const content = {
        simplified: isLastStep ? createPhrase('simplified') : undefined,
        time: write.time,
        chart,
        messages,
      }
      show(caption, params, content)
    }
  }
}
