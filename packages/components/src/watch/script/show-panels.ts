/** Shows a watch on the API server: an author's own, or the talk's after a viewer's writes. */
import type { Phrase, Text } from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { WatchInput } from '../input/watch-input.ts'
import type { WatchStep } from './list-steps.ts'
import type { RecordedWrite } from './recorded-write.ts'
import type { StoryStep, WatchStory } from './watch-story.ts'
import { formatOutput } from '#live/records'
import { SceneInputError } from '#scenes/input'
import { omitPeriodicWrites } from './choose-steps.ts'
import { createCharts } from './create-charts.ts'
import { listCards } from './list-cards.ts'
import { listPanels } from './list-panels.ts'
import { getCaptionParams, listCommandSteps } from './list-steps.ts'
import { mapPodLetters } from './name-objects.ts'
import { createPhrase } from './phrases.ts'
import { createObjectPrinter } from './print-objects.ts'
import { API_SERVER } from './recorded-write.ts'

/** Its one line has room for the effect of only one stall. */
function createBanner(recording: readonly RecordedWrite[]): Phrase | undefined {
  const stalls = [...new Set(recording.flatMap(write => write.stalls ?? []))]
  if (stalls.length === 0) return undefined

  const texts = stalls.map((stall): Text => createPhrase(`stalls.${stall}`, { count: stalls.length }))
  return createPhrase('not-modelled', { names: texts.reduce((first, last) => createPhrase('list', { first, last })) })
}

function createOutput(write: RecordedWrite): StoryStep['output'] {
  const { output } = write.record.shown
  if (!output || output.isConfirmation) return undefined

  return { lines: formatOutput(output, mapPodLetters(write)).lines, isError: output.isError }
}

function toStoryStep({ context: { write }, main, mentioned, phase }: WatchStep): StoryStep {
  const { command, index: writeIndex, record } = write
  const apiServer = record.states.at(-1)!.switches[API_SERVER] === 'off' ? 'stopped' : 'running'
  const focus = main.map(({ number }) => number)

  return { apiServer, command, output: createOutput(write), writeIndex, phase, focus, mentioned }
}

export function createStory(
  input: WatchInput,
  writes: readonly RecordedWrite[],
): { steps: WatchStep[]; story: WatchStory } {
  const recording = input.hasCaptions || input.continues ? writes : writes.map(omitPeriodicWrites)
  const printer = createObjectPrinter(input, recording)
  const steps = recording.flatMap(write => listCommandSteps({ input, write, printer }))
  if (steps.length === 0)
    throw new SceneInputError('writes: these commands only wait, so there is no step. Add a write')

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

  for (const [index, step] of steps.entries()) {
    const { context, phase } = step
    const simplified = index === steps.length - 1 ? createPhrase('skipped') : undefined
    const content = { simplified, time: Math.round(context.write.record.states.at(-1)!.time), chart: charts[index] }
    show(phase ?? 'delivered', getCaptionParams(step), content)
  }
}
