/** Shows a watch on the API server: an author's own, or the talk's after a viewer's writes. */
import type { Phrase, Text } from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { WatchInput } from '../input/watch-input.ts'
import type { WatchStep } from './list-steps.ts'
import type { RecordedWrite } from './record-writes.ts'
import type { StoryStep, WatchStory } from './watch-story.ts'
import { omitPeriodicWrites } from './choose-steps.ts'
import { API_SERVER, isStoppedBy } from './cluster-actions.ts'
import { createCharts } from './create-charts.ts'
import { listCards } from './list-cards.ts'
import { listPanels } from './list-panels.ts'
import { listSteps } from './list-steps.ts'
import { createPhrase } from './phrases.ts'
import { createObjectPrinter } from './print-objects.ts'

/** Its one line has room for the effect of only one stall. */
function createBanner(recording: readonly RecordedWrite[]): Phrase | undefined {
  const stalls = [...new Set(recording.flatMap(write => write.stalls ?? []))]
  if (stalls.length === 0) return undefined

  const texts = stalls.map((stall): Text => createPhrase(`stalls.${stall}`, { count: stalls.length }))
  return createPhrase('not-modelled', { names: texts.reduce((first, last) => createPhrase('list', { first, last })) })
}

function toStoryStep({ context: { input, write }, main, mentioned, phase }: WatchStep): StoryStep {
  const { command, index = 0 } = write
  const isStopped = !input.continues && isStoppedBy(input.writes.slice(0, index + 1), API_SERVER)
  const focus = main.map(({ number }) => number)

  return { apiServer: isStopped ? 'stopped' : 'running', command, writeIndex: write.index, phase, focus, mentioned }
}

export function createStory(
  input: WatchInput,
  writes: readonly RecordedWrite[],
): { steps: WatchStep[]; story: WatchStory } {
  const recording = input.hasCaptions || input.continues ? writes : writes.map(omitPeriodicWrites)
  const printer = createObjectPrinter(input, recording)
  const steps = listSteps(recording.map(write => ({ input, write, printer })))

  const story = {
    steps: steps.map(toStoryStep),
    cards: listCards(steps),
    panels: listPanels(steps),
    banner: createBanner(recording),
  }
  return { steps, story }
}

export function showPanels(input: WatchInput, writes: readonly RecordedWrite[], show: Show): void {
  const { steps, story } = createStory(input, writes)
  const charts = createCharts(story)

  for (const [index, { context, phase, params }] of steps.entries()) {
    const simplified = index === steps.length - 1 ? createPhrase('skipped') : undefined
    const content = { simplified, time: context.write.time, chart: charts[index] }
    show(phase ?? 'delivered', params, content)
  }
}
