/** One click of a scene, an illustration, a diagram or a drawing. Every output reads a picture as a list of these. */
export interface PictureStep<Frame> {
  frame: Frame
  /** Plain text, which is true only of this frame. */
  caption?: string
  altText?: string
  isPrinted?: boolean
  /** The key step, which makes the picture's point. */
  isStill?: boolean
  /** The slide's click that shows it, if that isn't its index. */
  click?: number
}

/** The step that a page shows until the reader plays the picture: the marked one, or else the last. */
export function findStillStep(steps: readonly { isStill?: boolean }[]): number {
  const marked = steps.findIndex(({ isStill }) => isStill)
  return marked < 0 ? steps.length - 1 : marked
}

/** The URL fragment that opens the reading view with a picture at a step, which counts from 0. */
export function getStepId(pictureId: string, step: number): string {
  return `${pictureId}~step-${step + 1}`
}

/** The steps that a PDF or a handout prints: the marked ones, or else the last. */
export function listPrintedSteps<Step extends { isPrinted?: boolean }>(steps: readonly Step[]): Step[] {
  const marked = steps.filter(({ isPrinted }) => isPrinted)
  return marked.length > 0 ? marked : steps.slice(-1)
}

/** A picture that is mounted in a page, and shows one step at a time. */
export interface StepView {
  show: (step: number) => void
  /** For each step, the URL fragment of its live cluster. */
  links?: readonly (string | null)[]
}

/** The reading view's player, for a picture that has controls of its own. */
export interface StepPlayer {
  /** Contains the picture, and `SceneExtras.controlsHtml` in `.scene-controls`. */
  figure: HTMLElement
  /** The current step. */
  readonly step: number
  /** Replaces the steps and their captions, and shows the key step. */
  replaceSteps: (view: StepView, steps: readonly Pick<PictureStep<unknown>, 'caption' | 'isStill'>[]) => void
  /** Returns to the page's own steps, at the one that it opened with. */
  restoreSteps: (view: StepView) => void
}
