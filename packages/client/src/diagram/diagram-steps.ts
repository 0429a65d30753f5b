import type { DiagramStepCaption, ParsedDrawing } from '../drawing-registry.ts'
import type { PictureStep } from '../picture-steps.ts'
import { replaceCaptions } from './replace-captions.ts'

interface DiagramFrame {
  /** Node IDs. */
  highlighted: readonly string[]
  labels: 'names' | 'numbers'
}

export interface DiagramStep extends PictureStep<DiagramFrame> {
  /** The caption with its actor apart, which a slide colours. */
  captionParts?: DiagramStepCaption
}

/** The props of `<Diagram>` that change its steps. */
export interface DiagramStepOptions {
  steps?: string[][]
  highlight?: string[]
  numbered?: boolean
}

function createStep(captionParts?: DiagramStepCaption, frame: Partial<DiagramFrame> = {}): DiagramStep {
  const caption = captionParts && [captionParts.name, captionParts.words].filter(Boolean).join(' ')
  return { frame: { highlighted: [], labels: 'names', ...frame }, caption, captionParts }
}

/**
 * Lists a diagram's opening step and one for each click. `summary` is the whole diagram with a caption that stands for
 * all others in print.
 */
export function listDiagramSteps(
  drawing: ParsedDrawing | undefined,
  options: DiagramStepOptions,
  written?: readonly string[],
): { steps: DiagramStep[]; summary?: DiagramStep } {
  const { highlight: highlighted = [] } = options
  const own = options.steps || options.highlight ? undefined : drawing?.captions
  const captions = own && replaceCaptions(own, written)
  const toParts = (words = '') => captions && { words }

  if (options.numbered) {
    const question = createStep(toParts(captions?.question), { highlighted, labels: 'numbers' })
    const answer = createStep(toParts(captions?.answer), { highlighted })
    return { steps: [question, answer], summary: answer }
  }

  const clicks = options.highlight ? [] : (options.steps ?? drawing?.steps ?? [])
  return {
    steps: [
      createStep(toParts(captions?.first), { highlighted }),
      ...clicks.map((ids, index) => createStep(captions?.steps[index], { highlighted: ids })),
    ],
    summary: captions?.answer && !captions.question ? createStep({ words: captions.answer }) : undefined,
  }
}
