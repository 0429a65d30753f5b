import type { OutlineDeck, Removal } from '#compiler/outline'
import type { CheckedAnswer, OutlineTarget } from './check-answer.ts'
import { listAdditions } from '#compiler/outline'
import { formatCount, logSummary, logWarning } from '../build/log.ts'
import { quoteArgument } from '../format-shell-command.ts'

const MAX_EXCERPT_LENGTH = 80

export function quoteExcerpt(text: string): string {
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim()
  return `"${line.length > MAX_EXCERPT_LENGTH ? `${line.slice(0, MAX_EXCERPT_LENGTH)}…` : line}"`
}

export function describeRemoval({ text, reason }: Removal): string {
  return `removed ${quoteExcerpt(text)}: ${reason}`
}

function logList(heading: string, items: string[]): void {
  if (items.length > 0) logSummary(`\n${heading}:\n${items.map(item => `  ${item}`).join('\n')}`)
}

/** Marks what the first answer didn't declare on the same slide, because it may only silence a warning. */
function describeAdditions(answer: CheckedAnswer, first: CheckedAnswer, output: string): string[] {
  const original = listAdditions(first.text)

  return listAdditions(answer.text).map(({ line, title, value }) => {
    const isNew = !original.some(other => other.title === title && other.value === value)
    const text = value ?? `all of ${quoteExcerpt(title)} (from: none)`
    return `${output}:${line}: ${text}${isNew ? ' (changed in a repair, so verify it)' : ''}`
  })
}

/**
 * Prints what the author must know about the saved answer.
 * @param answer the saved one
 * @param deck its slides
 * @param answers of all rounds
 */
export function reportAnswer(
  answer: CheckedAnswer,
  deck: OutlineDeck,
  answers: CheckedAnswer[],
  { output }: OutlineTarget,
): void {
  const removed = answer.removals.map(describeRemoval)
  const removedElsewhere = new Set(answers.flatMap(({ removals }) => removals.map(describeRemoval)))
  for (const message of removed) {
    removedElsewhere.delete(message)
    logWarning(message)
  }
  for (const { line = 1, message } of answer.problems) logWarning(`${output}:${line}: ${message}`)

  const unchecked = [
    ...deck.notices.filter(({ code }) => code === 'labels-not-checked'),
    ...deck.slides
      .filter(({ config }) => config.scene !== undefined)
      .map(({ source }) => ({ line: source.first, message: "an animation's input and outcome" })),
  ]

  logSummary(`Created ${output}: ${formatCount(deck.slides.length, 'slide')}, ${formatCount(deck.minutes, 'minute')}`)
  logList('In other rounds', [...removedElsewhere])
  logList("Added to the article's facts", [
    ...describeAdditions(answer, answers[0]!, output),
    ...unchecked.map(({ line, message }) => `${output}:${line}: ${message}`),
  ])
  logList('Sections that no slide cites', deck.uncitedSections)

  const path = quoteArgument(output)
  logSummary(`\nMeaning is not checked. To compare the slides with the article, run: npx podium check ${path} --review`)
  logSummary(`To present them, run: npx podium present ${path}`)
}
