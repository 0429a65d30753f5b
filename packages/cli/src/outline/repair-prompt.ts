import type { CheckedAnswer } from './check-answer.ts'
import { END_MARKER, listSlides } from '#compiler/outline'
import { describeRemoval, quoteExcerpt } from './report-answer.ts'

export const TRUNCATION_PROMPT = `
Your last answer was incomplete. Print all slides and drawings, and end with the line \`${END_MARKER}\`.
If you ran out of space, use fewer and simpler drawings.
`

/** Lists what the model can repair. It quotes each line, because models count them badly. */
export function listRepairs({ text, problems, removals }: CheckedAnswer): string[] {
  const lines = text.split('\n')
  // That warning would confirm a guess about private text.
  const messages = problems
    .filter(({ code }) => code !== 'private-text')
    .map(({ line = 1, message }) => `Line ${line}, ${quoteExcerpt(lines[line - 1] ?? '')}: ${message}`)
  return [...removals.map(removal => `Podium ${describeRemoval(removal)}`), ...messages]
}

function formatList(items: string[]): string {
  return items.map(item => `- ${item}`).join('\n')
}

function formatCaptions({ deck }: CheckedAnswer): string {
  if (!deck) return ''

  const titles = listSlides(deck).map(({ title }) => title)
  const scenes = deck.slides.flatMap(({ config, cues }, index) =>
    config.scene === undefined ? [] : `"${titles[index]}"\n${formatList(cues.filter(Boolean))}\n\n`,
  )
  const lead =
    "The animations play these captions. If an outcome doesn't match its title, change the input or the title."
  return scenes.length > 0 ? `${lead}\n\n${scenes.join('')}` : ''
}

/** Returns what follows the first prompt in a repair round. */
export function createRepairPrompt(answer: CheckedAnswer): string {
  return `
# Repair

You have answered this already:

<answer>
${answer.text}</answer>

Podium found these problems:

${formatList(listRepairs(answer))}

${formatCaptions(answer)}Fix them, and change nothing else. Correct a fact, cite its paragraph or remove it. Use \`adds:\` only for an example or a
value that you derived, and never \`from: none\` to silence a warning: Podium reports both to the author.

Print the whole outline again, with all of its drawings, and end with the line \`${END_MARKER}\`.
`
}
