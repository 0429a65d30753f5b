import type { BodyContext } from '../context.ts'
import { reportProblem } from '../report-problems.ts'
import { highlights, RE_HIGHLIGHT } from './highlights.ts'
import { obsidian } from './obsidian.ts'
import { createMarkupFinder } from './select-dialects.ts'

/** Markup that ordinary text can have too, so that it selects nothing. */
const AMBIGUOUS_MARKUP = [
  { dialect: obsidian, pattern: /(?<![\w)[\]])\[\[\p{L}[^[\]\n]*\]\](?![([])/u, syntax: '[[…]]', meaning: 'a link' },
  { dialect: highlights, pattern: RE_HIGHLIGHT, syntax: '==…==', meaning: 'highlighted' },
]

/** Gives one notice for each kind. */
export function reportUnselectedDialects(context: BodyContext): void {
  const { dialects, publicText, isNote } = context
  if (dialects.isDeclared || isNote) return

  const { findMarkup } = createMarkupFinder(publicText)
  for (const { dialect, pattern, syntax, meaning } of AMBIGUOUS_MARKUP) {
    const line = dialects.syntaxes.includes(dialect) ? undefined : findMarkup(pattern)
    const message = `${syntax} is shown as typed. If it is ${meaning}, add "dialect: obsidian" to the front matter, or else "dialect: gfm"`
    if (line !== undefined) reportProblem({ line, message, isNotice: true }, 'dialect-not-selected', context)
  }
}
