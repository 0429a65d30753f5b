import type { DiagnosticCode } from '#compiler'
import { fitsStepCaption, LONG_CAPTION_WARNING } from '#compiler/captions'
import { isSchedulerNotice, isWatchNotice } from '#components/input'
import { checkCaptions } from '#scenes/slide'

export interface InputProblem {
  code: DiagnosticCode
  /** A warning by default. */
  severity?: 'notice'
  /** Starts with the path of its field, if it has one. */
  message: string
}

interface PlayedInput {
  /** From the script. */
  warnings?: readonly string[] | undefined
  stepCount: number
  /** The author's. */
  captions: unknown
}

function listLongCaptions(captions: unknown): string[] {
  return (Array.isArray(captions) ? captions : []).flatMap((caption: unknown, index) =>
    typeof caption === 'string' && !fitsStepCaption(caption) ? `captions[${index}]: ${LONG_CAPTION_WARNING}` : [],
  )
}

/** Lists the warnings about a scene's input and captions. */
export function listSceneWarnings({ warnings = [], stepCount, captions }: PlayedInput): InputProblem[] {
  const withCode = (code: DiagnosticCode, messages: readonly string[]) => messages.map(message => ({ code, message }))
  return [
    ...withCode('scene-not-modelled', warnings).map((problem): InputProblem =>
      isSchedulerNotice(problem.message) || isWatchNotice(problem.message)
        ? { ...problem, severity: 'notice' }
        : problem,
    ),
    ...withCode('caption-count', checkCaptions(captions, stepCount)),
    ...withCode('scene-text-cut', listLongCaptions(captions)),
  ]
}
