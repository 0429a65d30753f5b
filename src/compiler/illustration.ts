import type { Json, SlidePlan } from './plan.ts'

/** A diagram, a scene or a component, ready to stand on a slide. The project's own: trusted as it is. */
export interface Illustration {
  /** One line of Markdown or HTML. */
  markup: string
  /** Captions for the speaker: the first as the slide appears, then one a click. */
  cues?: string[]
  /** It needs the slide's whole width. */
  wide?: boolean
  /** It has words of its own: none stand beside it. */
  speaks?: boolean
  /** On the cover: the same on the title of a part, with what is lit there. */
  ofPart?: (part: PartOfDeck) => string
  /** More front matter that it asks of its slide. */
  props?: { [key: string]: Json }
}

/** A part of the deck: the how manyth of how many, from 1, and the article's lines up to the next one. */
export interface PartOfDeck { number: number, of: number, first: number, last: number }

/**
 * Under which a scene or a task that an article names is found among the illustrations; undefined where it names none.
 */
export function keyOfMark({ scene, input, task }: SlidePlan): string | undefined {
  if (task !== undefined)
    return `task ${typeof task === 'string' ? task : JSON.stringify([task.id])}`
  return scene === undefined ? undefined : `scene ${JSON.stringify([scene, input])}`
}
