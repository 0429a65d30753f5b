import type { Board } from '../../scenes/board.ts'
import type { Story, StoryStep } from './tell.ts'
import { defineScene } from '../../scenes/registry.ts'
import { SceneInputError } from '../../scenes/scene.ts'
import { unpackStory } from './packed.ts'
import { stepsOf, still } from './tell.ts'

/** A line of the file, and what is said of the step that tells it. */
export type Cue = readonly [line: number, words: string]

interface Input {
  /** The file, packed; nothing where nobody gives one. */
  story: string
  cues: readonly Cue[]
}

/** Every scene is also played without an input: nothing has been recorded there. */
const nothing = '{"story":1,"began":"2026-01-01T00:00:00Z","home":"default","who":"audit"}'

/** Steps that one slide can tell. */
const most = 20

function stepsShown({ steps, at }: Story, cues: readonly Cue[]): { step: StoryStep, words: string }[] {
  if (!cues.length && steps.length > most) {
    throw new SceneInputError(
      `it has ${steps.length} steps, and a slide tells ${most}: podium story lists them; `
      + 'write those that count below its name, each with a sentence',
    )
  }
  // The first one shows how things stood.
  return cues.length
    ? cues.map(([line, words], index) => ({ words, step: index ? at(line) : still(at(line)) }))
    : steps.map(step => ({ words: step.said, step }))
}

/** What was recorded in a real cluster: nothing is simulated, and the author says which steps count. */
export default defineScene<Input>({
  name: 'cluster-story',
  example: { story: '', cues: [] },
  read(given) {
    const { story = '', cues = [] } = (given ?? {}) as Partial<Input>
    if (typeof story !== 'string' || !Array.isArray(cues))
      throw new SceneInputError('a recorded story is shown by <!-- slide: story FILE -->')
    return { story, cues }
  },

  script({ story: packed, cues }, show) {
    const story = stepsOf(packed ? unpackStory(packed) : nothing)
    const shown = stepsShown(story, cues)
    // Those who do nothing here leave their place to the others.
    const acting = new Set(
      shown.flatMap(({ step }) => step.board.messages!.flatMap(({ from, to }) => [from, to].flat())),
    )
    const actors = (step: StoryStep) =>
      acting.size ? step.board.actors!.filter(({ id }) => acting.has(id)) : step.board.actors
    // An image that all have from first to last is no news.
    const images = new Set(
      shown.flatMap(({ step }) => step.board.cards!.map(({ also }) => JSON.stringify(also))).filter(Boolean),
    )
    const cards = (step: StoryStep) =>
      images.size > 1 ? step.board.cards : step.board.cards!.map(({ also: _, ...card }) => card)
    const told = new Set(shown.map(({ step }) => step.line))
    const [first, last] = [shown[0]!.step.line, shown.at(-1)!.step.line]
    const left = story.steps.filter(({ line }) => line > first && line <= last && !told.has(line)).length
    const { began, blind } = story.head
    const simplified = {
      key: blind ? 'blind' : 'simplified',
      params: { date: began.slice(0, 16).replace('T', ' '), left },
    }
    shown.forEach(({ words, step }, index) =>
      show('said', { text: words, wrote: step.said }, {
        time: step.at ?? 0,
        ...step.board,
        actors: actors(step),
        cards: cards(step),
        ...(index === shown.length - 1 && { simplified }),
      } as Board))
  },
})
