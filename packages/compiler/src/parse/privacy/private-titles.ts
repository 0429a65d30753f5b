import { privateQualifiers, privateTitles } from '../../text/word-lists/privacy.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

/** `Appendix: ` */
const LABEL = String.raw`\p{L}+: `
/** A number, an emoji or punctuation. */
const DECORATION = String.raw`\P{L}{0,9}`
/** After a colon or in parentheses. */
const DETAIL = String.raw`\s?[:(].*`
/** `Instructor notes`. */
export const RE_PRIVATE_TITLE: RegExp = new RegExp(
  `^(?:${LABEL})?${DECORATION}${buildWordPattern(privateTitles)}(?:${DETAIL}|${DECORATION})$`,
  'iu',
)

const QUALIFIER = buildWordPattern(privateQualifiers)
/** `Answers (teachers only)` and `Answers – do not publish`. */
const TRAILING_QUALIFIER = String.raw`(?:[([]|[:,–—-] )${QUALIFIER}[!.]?[)\]]?\s?:?$`
/** `[Teachers only] Answers`. */
const LEADING_QUALIFIER = String.raw`^[([]${QUALIFIER}[)\]]`
export const RE_QUALIFIED_TITLE: RegExp = new RegExp(`${TRAILING_QUALIFIER}|${LEADING_QUALIFIER}`, 'iu')
