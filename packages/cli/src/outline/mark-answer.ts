import type { FormattedDraft } from '#compiler/outline'
import type { CheckedDraft } from './check-answer.ts'
import type { OutlineTarget } from './outline-target.ts'
import { findRemarks, markUnverified } from '#compiler/outline'
import { joinAuthorText } from './check-answer.ts'

/** Returns the version to save of a compiled answer, with a comment for each fact and remark that the model left wrong. */
export function markAnswer({ draft, saved }: CheckedDraft, target: OutlineTarget): FormattedDraft {
  const { failedFacts } = saved.compiled!.deck
  const remarks = findRemarks(saved.text, joinAuthorText(target))
    .filter(remark => !failedFacts.some(({ slideLine, text }) => slideLine === remark.line && text === remark.text))
    .map(({ text, line }) => ({ text, slideLine: line, isUnverified: false }))

  const authorFacts =
    target.original?.deck.failedFacts.flatMap(({ text, isUnverified }) => (isUnverified ? [] : text)) ?? []
  const facts = failedFacts.filter(({ text, isUnverified }) => isUnverified || !authorFacts.includes(text))
  return markUnverified(draft, saved, [...facts, ...remarks])
}
