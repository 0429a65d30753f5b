import type { Phrase } from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { StoryCard, WatchStory } from '../script/watch-story.ts'
import type { KeyChange } from './describe-action.ts'
import type { EtcdInput, EtcdWatcher } from './etcd-input.ts'
import type { EtcdRecording, EtcdStep } from './recording-types.ts'
import { createCharts } from '../script/create-charts.ts'
import { PRIORITY } from '../script/fold-items.ts'
import { createPanelPhrase } from '../script/watch-story.ts'
import { describeAction, describeKey } from './describe-action.ts'
import { explainDeliveries } from './explain-deliveries.ts'
import { listKeyPanels } from './list-key-rows.ts'
import { createPhrase } from './phrases.ts'

/** In characters. A longer name leaves no space for a caption's last sentence. */
const SHORT_NAME_LENGTH = 32
const RE_SHELL_WORD = /^[\p{L}\d_./:-]+$/u
const MAX_CARD_KEYS = 3

function listChanges(step: EtcdStep, { leaseNames }: EtcdRecording): KeyChange[] {
  const { type } = step.action
  if (step.changes.length === 0) return describeAction(step, leaseNames).card ?? []
  if (type !== 'expire' && type !== 'revoke') return step.changes.map(describeKey)

  return step.changes.map(({ key }) => ({ subject: key, change: createPhrase('cards.lease-ended', { type }) }))
}

/** Several keys have a line each. */
function describeChanges(changes: readonly KeyChange[]): Pick<StoryCard, 'subject' | 'details'> {
  const { length: count } = changes
  if (count === 1) return { subject: changes[0]!.subject, details: [changes[0]!.change] }

  const shown = changes.slice(0, count > MAX_CARD_KEYS ? MAX_CARD_KEYS - 1 : count)
  const details = shown.map(({ subject, change }) => createPhrase('sentences', { first: subject, last: change }))
  if (shown.length < count) details.push(createPanelPhrase('folded', { count: count - shown.length }))

  return { subject: createPhrase('cards.keys', { count }), details }
}

function createCard(step: EtcdStep, index: number, recording: EtcdRecording): StoryCard[] {
  const changes = listChanges(step, recording)
  if (changes.length === 0) return []

  const card = { step: index, priority: PRIORITY.essential, ...describeChanges(changes) }
  if (step.changes.length === 0)
    return [{ ...card, kind: step.action.type === 'failure' ? 'failure' : 'command', revisions: [] }]

  const compaction = recording.steps.findIndex(
    ({ action }) => action.type === 'compact' && action.revision > step.revision,
  )
  return [
    { ...card, kind: 'revision', revisions: [step.revision], compactedAt: compaction < 0 ? undefined : compaction },
  ]
}

/** The commands that would open the step's watches. */
function formatWatchCommands({ deliveries }: EtcdStep, watchers: readonly EtcdWatcher[]): string {
  const commands = watchers.flatMap(({ key, isPrefix }, index) => {
    const { request } = deliveries[index]!
    const word = RE_SHELL_WORD.test(key) ? key : JSON.stringify(key)
    return request ? `etcdctl watch --rev=${request.startRevision} ${isPrefix ? '--prefix ' : ''}${word}` : []
  })
  return [...new Set(commands)].join(' & ')
}

function createCaption(step: EtcdStep, { watchers }: EtcdInput, { leaseNames }: EtcdRecording): Phrase {
  const { sentence } = describeAction(step, leaseNames)
  // Only a plain write's sentence is short enough for two more.
  const isPlain = ['put', 'del'].includes(step.action.type) && !step.changes[0]?.lease
  const sentences = [sentence ?? [], explainDeliveries(step, watchers)].flat()
  const hasLongName = sentences
    .flatMap(({ params }) => [params?.name, params?.comparison, params?.subject])
    .some(name => typeof name === 'string' && name.length > SHORT_NAME_LENGTH)
  const count = (isPlain ? 3 : 2) - Number(hasLongName)

  return sentences.slice(0, count).reduce((first, last) => createPhrase('sentences', { first, last }))
}

/** It has one step for each action. */
export function createEtcdStory(input: EtcdInput, recording: EtcdRecording): WatchStory {
  const { steps } = recording

  return {
    steps: steps.map(step => ({
      command: step.command || formatWatchCommands(step, input.watchers),
      writeIndex: step.writeIndex,
      focus: step.changes.length > 0 ? [step.revision] : [],
    })),
    cards: steps.flatMap((step, index) => createCard(step, index, recording)),
    panels: listKeyPanels(input.watchers, steps),
  }
}

export function showEtcdWrites(input: EtcdInput, recording: EtcdRecording, show: Show): void {
  const { steps } = recording
  const charts = createCharts(createEtcdStory(input, recording))

  for (const [index, step] of steps.entries()) {
    const simplified = index === steps.length - 1 ? createPhrase('simplified') : undefined
    const content = { simplified, time: step.time, chart: charts[index] }
    show('delivered', { reasons: createCaption(step, input, recording) }, content)
  }
}
