/** One click of a scene, an illustration, a diagram or a drawing. Every output reads a picture as a list of these. */
export interface PictureStep<Frame> {
  frame: Frame
  /** Plain text, which is true only of this frame. */
  caption?: string
  altText?: string
  isPrinted?: boolean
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
