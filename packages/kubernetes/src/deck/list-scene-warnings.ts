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

/** The scripts' warnings about what a real cluster would do differently. The others are about the input itself. */
const RE_NOT_MODELLED = /(?:not|n't) modelled|scheduled as if/
const RE_UNSUPPORTED_COMMAND = /" isn't supported|only kubectl is supported/
/** These fields act inside a container or after a failure, which neither a watch nor a decision shows. */
const RE_UNSEEN_FIELD =
  /not modelled: \S*\b(?:volumes|lifecycle|\w+Probe|podFailurePolicy|backoffLimitPerIndex|maxFailedIndexes)\b/
/** A volume that is provisioned for its pod usually rules out no node on a real cluster either. */
const RE_NEW_VOLUME = /rules? out no node and favours? none/

function classifyWarning(message: string): InputProblem {
  if (isSchedulerNotice(message) || isWatchNotice(message) || RE_UNSEEN_FIELD.test(message))
    return { code: 'scene-not-modelled', severity: 'notice', message }

  const isWrong = RE_NOT_MODELLED.test(message) && !RE_NEW_VOLUME.test(message)
  return { code: isWrong ? 'scene-not-modelled' : 'scene-input', message }
}

/** Classifies the reason why a scene can't be played. */
export function classifyFailure(message: string): InputProblem {
  const isUnmodelled = RE_NOT_MODELLED.test(message) || RE_UNSUPPORTED_COMMAND.test(message)
  return { code: isUnmodelled ? 'scene-not-modelled' : 'invalid-prop', message }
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
    ...warnings.map(classifyWarning),
    ...withCode('caption-count', checkCaptions(captions, stepCount)),
    ...withCode('scene-text-cut', listLongCaptions(captions)),
  ]
}
