import { privateQualifiers, privateTitles } from '../../text/word-lists/privacy.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

/** `Instructor notes`. */
export const RE_PRIVATE_TITLE: RegExp = new RegExp(
  `^(?:\\p{L}+: )?\\P{L}{0,9}${buildWordPattern(privateTitles)}(?:\\s?[:(].*|\\P{L}{0,9})$`,
  'iu',
)

const QUALIFIER = buildWordPattern(privateQualifiers)
/** `Answers (teachers only)`, `Answers – do not publish` and `[Teachers only] Answers`. */
export const RE_QUALIFIED_TITLE: RegExp = new RegExp(
  `(?:[([]|[:,–—-] )${QUALIFIER}[!.]?[)\\]]?\\s?:?$|^[([]${QUALIFIER}[)\\]]`,
  'iu',
)
