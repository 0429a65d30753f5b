import type { Draft, FormattedDraft } from '../revision/draft.ts'
import type { FailedFact } from '../unverified-facts.ts'
import { collapseWhitespace } from '../../text/collapse-whitespace.ts'
import { findSectionIndex, formatComment, isKept, splitLines } from '../revision/draft.ts'
import { getStatus } from '../revision/get-status.ts'
import { hasNewScript, insertComment } from '../revision/section-scripts.ts'

const RE_LINE_ENDING = /\r\n?|\n/
/** With its line ending, and with the blank line above it if it is a block of its own. */
const RE_UNVERIFIED =
  /(?:\r?\n){2}<!-- unverified: (?:(?!-->).)*-->(?=\r?\n(?:\r?\n|$))|^<!-- unverified: (?:(?!-->).)*-->\r?\n/gm

/** Removes the comments whose facts the model has corrected. Those that still fail are written again. */
function removeComments(section: string): string {
  return section.replace(RE_UNVERIFIED, '')
}

function addComments(section: string, facts: FailedFact[], lineEnding: string): string {
  const comments = new Set(facts.map(({ text }) => formatComment('unverified', collapseWhitespace(text))))
  const marked = insertComment(section, [...comments].join('\n'), lineEnding)
  // The cover's section may be empty.
  return section === '' && marked !== '' ? marked + lineEnding + lineEnding : marked
}

/**
 * Names each failed fact in a comment on its slide, unless the model has left that slide as it was.
 * @param draft the outline
 * @param saved its version to save
 * @param facts those of `saved`, without the author's own
 */
export function markUnverified(draft: Draft, saved: FormattedDraft, facts: FailedFact[]): FormattedDraft {
  const lines = splitLines(saved.text)
  const lineEnding = RE_LINE_ENDING.exec(saved.text)![0]
  const readLines = (first: number, end = Infinity) => lines.slice(first - 1, end - 1).join('')

  const sections = draft.sections.map((section, index) => {
    const text = readLines(saved.starts[index]!, saved.starts[index + 1])
    const own = facts.filter(({ slideLine }) => Math.max(0, findSectionIndex(saved, slideLine)) === index)
    if (!isKept(section)) return addComments(removeComments(text), own, lineEnding)

    // Its drawing, its script or the cover's front matter can still be new.
    const isChanged = getStatus(section, draft) !== 'kept' || hasNewScript(section)
    return addComments(
      text,
      own.filter(({ isUnverified }) => isChanged && !isUnverified),
      lineEnding,
    )
  })

  const starts = [saved.starts[0]!]
  for (const section of sections) starts.push(starts.at(-1)! + splitLines(section).length)
  return { text: [readLines(1, saved.starts[0]), ...sections, readLines(saved.starts.at(-1)!)].join(''), starts }
}
