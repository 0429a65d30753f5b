import type { CommandWatchChart, EventGroup, Message, Phrase, Text } from '#scenes/frames'
import type { Show } from '#scenes/input'
/** The steps of the talk's controls: each revision or fold, with its writer and the events of the watchers. */
import type { NoRevision } from '../../commands/describe-command.ts'
import type { WatchInput } from '../input/watch-input.ts'
import type { NamedClient } from './describe-revisions.ts'
import type { WatchStory } from './describe-watchers.ts'
import type { Fold } from './fold-revisions.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import { describeChange, describeSender, describeState, summarizeStep } from './describe-revisions.ts'
import { deliverRevisions, groupStepEvents, isLastMain, listIdleWatchers } from './describe-watchers.ts'
import { foldRevisions } from './fold-revisions.ts'
import { createObjectLabeller, shortenResource } from './label-objects.ts'
import { createPhrase } from './phrases.ts'
import { explainDelivery, explainNoRevision, explainStep, explainStorage } from './watch-captions.ts'

interface WatchStep {
  /** A key below `scenes.etcd-watch.captions`. */
  caption: 'stored' | 'delivered'
  params: NonNullable<Phrase['params']>
  chart: CommandWatchChart
  messages: Message[]
}

/** The chart draws as many of them as fit. */
const HISTORY_LENGTH = 4

function listWriteMessages({ request, history }: CommandWatchChart): Message[] {
  const { lastRevision } = history.at(-1)!
  const from = [...new Set(request.senders.map(({ program }) => program))]

  return [
    { id: `request-${lastRevision}`, kind: 'writes', from, to: 'api', word: request.text },
    { id: `store-${lastRevision}`, kind: 'writes', from: 'api', to: 'etcd' },
    { id: `cache-${lastRevision}`, kind: 'delivers', from: 'etcd', to: 'api' },
  ]
}

/** `ADDED`, or `ADDED and MODIFIED 3 times`. */
function describeCounts({ counts }: EventGroup): Text {
  const [last, ...others] = counts.map(({ type, count }) => createPhrase('times', { type, count })).reverse()
  if (others.length === 0) return last!

  const first = others.reduce((second, item) => createPhrase('list', { first: item, last: second }))
  return { key: 'and', params: { first, last: last! } }
}

function listEventMessages({ watchers }: CommandWatchChart, turn: number): Message[] {
  return watchers.flatMap(({ name, events }, index): Message[] => {
    if (!events) return []

    const id = `event-${events.lastRevision}-${index}`
    const word = createPhrase('parts', { first: describeCounts(events), last: events.label })
    return [{ id, kind: 'delivers', from: 'api', to: `watcher/${name}`, word, turn }]
  })
}

/** A chart in which nothing happens. `revisions` are the step's. */
function createChart(story: WatchStory, write: RecordedWrite, revisions: readonly Revision[] = []): CommandWatchChart {
  const resources = new Set([...story.allRevisions, ...story.input.watchers].map(({ resource }) => resource))
  const history = story.history.slice(-HISTORY_LENGTH)

  return {
    type: 'command-watch',
    command: write.command,
    writeIndex: write.index,
    request: { senders: [], text: '' },
    history: history.map(group => ({ ...group, isNew: group.lastRevision === revisions.at(-1)?.number })),
    watchers: listIdleWatchers(story, write),
    etcdWatches: Array.from(resources, resource => ({
      resource: shortenResource(resource),
      isActive: revisions.some(revision => revision.resource === resource),
    })),
  }
}

function addToHistory(story: WatchStory, fold: Fold): void {
  const isOneObject = fold.main.every(({ key }) => key === fold.main[0]!.key)
  const events = groupStepEvents(story, fold.revisions, revision => isLastMain(fold, revision))

  story.history.push({ ...events, note: isOneObject ? describeState(fold.main.at(-1)!) : undefined })
}

function listComponents({ input }: WatchStory, { watchers }: RecordedWrite): NamedClient[] {
  return watchers.flatMap(({ component }, index) =>
    component ? [{ name: input.watchers[index]!.name, client: component.client }] : [],
  )
}

/** One step, or two if the command makes no other revision: etcd stores it, then the watchers get it. */
function createRevisionSteps(story: WatchStory, write: RecordedWrite, fold: Fold): WatchStep[] {
  const { revisions, main, repeats } = fold
  addToHistory(story, fold)

  const summary = summarizeStep(main, write.command, story.input)
  const labels = story.label(main)
  const isPair = summary.outcome === 'created' && main.length === 2
  const object = isPair ? main.map(revision => story.label([revision]).name).join(', ') : labels.label
  const change = describeChange(summary, object, main.at(-1)!)
  // A change to several objects already counts or lists them.
  const isRepeatedChange = repeats && main.every(({ key }) => key === main[0]!.key)
  const chart: CommandWatchChart = {
    ...createChart(story, write, revisions),
    request: {
      senders: [describeSender(main, listComponents(story, write))],
      text: isRepeatedChange ? createPhrase('repeated-change', { count: repeats, change }) : change,
    },
    watchers: deliverRevisions(story, write, fold),
    etcdKey: main.at(-1)!.key,
  }
  const writeMessages = listWriteMessages(chart)
  const context = { ...story, write }

  if (write.revisions.length > 1) {
    const messages = [...writeMessages, ...listEventMessages(chart, writeMessages.length + 1)]
    return [{ caption: 'delivered', params: { reasons: explainStep(context, main) }, chart, messages }]
  }

  const storedChart = { ...chart, watchers: listIdleWatchers(story, write) }
  return [
    { caption: 'stored', params: explainStorage(context, main), chart: storedChart, messages: writeMessages },
    {
      caption: 'delivered',
      params: { reasons: explainDelivery(context, main) },
      chart,
      messages: listEventMessages(chart, 1),
    },
  ]
}

/** A command that fails or changes nothing gets no further than the API server. */
function createNoRevisionStep(story: WatchStory, write: RecordedWrite, noRevision: NoRevision): WatchStep {
  const { isFailure, request = '', status, message } = noRevision
  const error = [status, message].filter(Boolean).join(' · ')
  const chart: CommandWatchChart = {
    ...createChart(story, write),
    request: { senders: [{ name: 'kubectl', program: 'kubectl', count: 0 }], text: request },
    noRevision: { isFailure, text: error || createPhrase(isFailure ? 'error' : 'no-change') },
  }

  const id = `no-revision-${write.index}`
  const sent: Message = { id, kind: 'writes', from: 'kubectl', to: 'api', word: request, failed: isFailure }
  const params = { reasons: explainNoRevision(noRevision) }
  return { caption: 'delivered', params, chart, messages: request ? [sent] : [] }
}

function createCommandSteps(story: WatchStory, write: RecordedWrite): WatchStep[] {
  const { noRevision, earlierRevisions = [] } = write
  for (const revision of earlierRevisions) addToHistory(story, { revisions: [revision], main: [revision] })

  const steps = foldRevisions(write).flatMap(fold => createRevisionSteps(story, write, fold))
  if (noRevision) steps.push(createNoRevisionStep(story, write, noRevision))

  return steps
}

export function showPipes(input: WatchInput, recording: readonly RecordedWrite[], show: Show): void {
  const allRevisions = recording.flatMap(({ earlierRevisions = [], revisions }) => [...earlierRevisions, ...revisions])
  const history: WatchStory['history'] = []

  for (const write of recording) {
    const label = createObjectLabeller(allRevisions, write.revisions)
    const steps = createCommandSteps({ input, allRevisions, label, history }, write)
    for (const step of steps) {
      const { caption, params, chart, messages } = step
      const isLastStep = write === recording.at(-1) && step === steps.at(-1)
      const simplified = isLastStep ? createPhrase('simplified') : undefined
      const content = { simplified, time: write.time, chart, messages }
      show(caption, params, content)
    }
  }
}
