import { optionalSectionTitles } from '../../text/word-lists/headings.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

const TITLE = buildWordPattern(optionalSectionTitles)
/** Also two such titles with a few words between them: "Thanks to our sponsor". */
const RE_OPTIONAL_SECTION = new RegExp(
  `^(?:\\d+\\.? )?(?:${TITLE}(?:(?: \\S+){0,2} ${TITLE})?|appendix(?: .*)?)$`,
  'iu',
)

/** Whether a heading names a section, such as "License", that is dropped first when a talk is shortened. */
export function isOptionalSection(heading: string): boolean {
  return RE_OPTIONAL_SECTION.test(
    heading
      .replace(/[^\p{L}\p{N}\s.]+/gu, ' ')
      .replace(/\s+/g, ' ')
      .trim()
      .replace(/\.$/, ''),
  )
}
