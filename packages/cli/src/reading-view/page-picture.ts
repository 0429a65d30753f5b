import type { FeedbackByChoice, PictureStep } from '#client/pictures'
import type { ReadableScene } from './scene-svg.ts'

/** SVG in landscape, and optionally in portrait for phones. Each has a `width` and a `height`. */
export interface SvgFrame {
  wide: string
  portrait?: string
}

export interface PageStep extends PictureStep<SvgFrame> {
  /** For a frame whose parts the reader can choose. */
  feedback?: FeedbackByChoice
}

/** What a scene has besides its steps. */
export interface SceneExtras extends Omit<ReadableScene, 'steps'> {
  /** The base name of its files. */
  file: string
  /** For each step, the URL fragment of its live cluster. They load with the animation. */
  links?: readonly (string | null)[]
  /** A phone opens it at its first step instead of its key step. */
  opensAtStart?: boolean
  /** Markup of the scene's own controls. It is in the page, so that the text doesn't move when the scene loads. */
  controlsHtml?: string
  /** What the controls start from. It loads with the animation. */
  controlsOptions?: unknown
  /** Writes what its controls load on first use. */
  writeFiles?: (folder: string) => Promise<void>
}

/** A picture in the reading view and the handout. */
export interface PagePicture {
  /** At least one. */
  steps: PageStep[]
  /** The first step asks the passage's question, and the others give its answer away. */
  isQuestion?: boolean
  scene?: SceneExtras
}

/** A question shows only its first frame. */
export function listShownSteps({ steps, isQuestion }: PagePicture): PageStep[] {
  return isQuestion ? [{ ...steps[0]!, caption: undefined }] : steps
}

/** A picture's first step, without a caption that only repeats the question. */
export function getPosingStep({ steps }: PagePicture, question: string): PageStep {
  const first = steps[0]!
  return first.caption === question ? { ...first, caption: undefined } : first
}
