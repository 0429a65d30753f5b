import type { Card, FrameContent, Writer } from '#scenes/frames'
import type { RecordingStep, RecordingSteps } from './build-steps.ts'
import { writers } from '#scenes/frames'
import { SceneInputError } from '#scenes/input'
import { createFieldText, defineScene } from '#scenes/script'
import { buildRecordingSteps, removeMessages } from './build-steps.ts'
import { decompressRecording } from './compress.ts'

/** A line number in the recording, and the caption for the step that contains it. */
export type RecordingCue = readonly [line: number, words: string]

interface Input {
  /** The compressed recording; empty if there is none. */
  story: string
  cues: readonly RecordingCue[]
}

/** Every scene must also play without input. */
const EMPTY_RECORDING = '{"story":1,"began":"2026-01-01T00:00:00Z","home":"default","who":"audit"}'

const MAX_STEPS_PER_SLIDE = 20

/** The random suffix of a generated name. Kubernetes leaves out vowels and look-alike digits. */
const RE_RANDOM_SUFFIX = /[ -]([b-df-hj-np-tv-xz24-9]{5})$/

/** The hash of a pod template, which is the short name of a Deployment's ReplicaSet. */
const RE_TEMPLATE_HASH = /^[b-df4-9]{6,10}$/

/** Returns the name that all cards of a kind share, if there is exactly one. */
function getOnlyName(cards: readonly Card[], kind: string): string | undefined {
  const names = new Set(cards.filter(card => card.kind === kind).map(({ name }) => name))
  return names.size === 1 ? [...names][0] : undefined
}

/**
 * Drops the generated part of a name, unless a caption refers to it. Pods keep their letter, and ReplicaSets keep their
 * hash if it tells them apart.
 */
function shortenName({ kind, name }: Card, captions: readonly string[], cards: readonly Card[]): string {
  if (kind === 'ReplicaSet' && RE_TEMPLATE_HASH.test(name) && !captions.some(caption => caption.includes(name))) {
    const deployment = getOnlyName(cards, kind) && getOnlyName(cards, 'Deployment')
    return deployment ? `${deployment}-…` : name
  }
  const match = kind === 'EndpointSlice' || (kind === 'Pod' && name.includes(' ')) ? RE_RANDOM_SUFFIX.exec(name) : null
  return match && !captions.some(caption => caption.includes(match[1]!)) ? name.slice(0, match.index) : name
}

/** Whether a pod is being deleted but still exists. A recording of metadata has no fields. */
function isTerminating({ kind, state, field }: Card): boolean {
  const isGone = JSON.stringify(field) === JSON.stringify(createFieldText('deleted'))
  return kind === 'Pod' && state === 'deleting' && field !== undefined && !isGone
}

function selectSteps(
  { steps, at }: RecordingSteps,
  cues: readonly RecordingCue[],
): { step: RecordingStep; words: string }[] {
  if (!cues.length && steps.length > MAX_STEPS_PER_SLIDE) {
    throw new SceneInputError(
      `the recording has ${steps.length} steps, but a slide shows at most ${MAX_STEPS_PER_SLIDE}. ` +
        'List them with "podium recording", then write the ones to show below the file name, each with a caption',
    )
  }
  // The first step shows the initial state, without messages.
  return cues.length
    ? cues.map(([line, caption], index) => ({ words: caption, step: index ? at(line) : removeMessages(at(line)) }))
    : steps.map(step => ({ words: step.summary, step }))
}

/** Plays the author's selection of steps from a recording of a real cluster. Nothing is simulated. */
export default defineScene<Input>({
  name: 'cluster-story',
  example: { story: '', cues: [] },
  read(input) {
    const { story = '', cues = [] } = (input ?? {}) as Partial<Input>
    if (typeof story !== 'string' || !Array.isArray(cues))
      throw new SceneInputError('to show a recording, use <!-- slide: recording FILE -->')
    return { story, cues }
  },

  script({ story: packed, cues }, show) {
    const story = buildRecordingSteps(packed ? decompressRecording(packed) : EMPTY_RECORDING)
    const selected = selectSteps(story, cues)
    // Components that never act are hidden to make room. The others appear in every step.
    const activeIds = new Set(
      selected.flatMap(({ step }) => step.content.messages!.flatMap(({ from, to }) => [from, to].flat())),
    )
    const activeActors = (Object.keys(writers) as Writer[]).filter(id =>
      selected.some(({ step }) => activeIds.has(id) && step.content.actors!.some(actor => actor.id === id)),
    )
    const getActors = ({ content }: RecordingStep) =>
      activeIds.size ? activeActors.map(id => content.actors!.find(actor => actor.id === id) ?? { id }) : content.actors
    const allCards = selected.flatMap(({ step }) => step.content.cards!)
    const captions = selected.map(({ words }) => words)
    // The image is hidden if it is the same everywhere throughout.
    const images = new Set(allCards.map(({ also }) => JSON.stringify(also)).filter(Boolean))
    const getCards = (step: RecordingStep) =>
      step.content.cards!.map(({ also, ...card }) => ({
        ...card,
        ...(images.size > 1 && also && { also }),
        ...(isTerminating(card) && { field: 'Terminating' }),
        name: shortenName(card, captions, allCards),
      }))
    const shownLines = new Set(selected.map(({ step }) => step.line))
    const [first, last] = [selected[0]!.step.line, selected.at(-1)!.step.line]
    const left = story.steps.filter(({ line }) => line > first && line <= last && !shownLines.has(line)).length
    const { began, blind } = story.head
    const simplified = {
      key: blind ? 'blind' : 'simplified',
      params: { date: began.slice(0, 16).replace('T', ' '), left },
    }
    selected.forEach(({ words: caption, step }, index) =>
      // The author's captions make better cues than the list of writes.
      show('said', { text: caption, wrote: cues.length > 0 ? caption : step.summary }, {
        time: step.at ?? 0,
        ...step.content,
        actors: getActors(step),
        cards: getCards(step),
        // The author chose these steps, so the PDF leaves none out.
        ...(cues.length > 0 && { isPrinted: true }),
        ...(index === selected.length - 1 && { simplified }),
      } as FrameContent),
    )
  },
})
