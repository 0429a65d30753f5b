import type { DeckMessage } from '#client/slidev'
import { isWrongResult } from '#compiler/utils'
import { formatError } from '../log/format-error.ts'
import { formatProblem, parseProblem } from '../log/format-problems.ts'
import { BlockedError } from '../log/publication-gate.ts'

/** Warnings are compared without line numbers, which shift when text is added above. */
function stripLineNumbers(warning: string): string {
  return warning.replace(/:\d+:|\bline \d+/g, '')
}

function describeShownSlides(error: unknown): string {
  if (!(error instanceof BlockedError)) return 'Showing the last valid slides.'

  const isShown = error.problems.every(isWrongResult)
  return isShown ? 'You can present these slides, but not export or build them.' : 'The affected slides are left out.'
}

/**
 * Wraps a compile function to report errors, new warnings and recoveries.
 * @param compile writes the deck and returns its warnings
 * @param name the deck's name in messages
 * @param log prints to the terminal
 * @param hasDeck whether an earlier compilation left slides to show
 * @returns a function that compiles and returns the message for the slides; it never throws. It repeats an error only
 * after a save
 */
export function createCompileReporter(
  compile: () => Promise<string[]>,
  name: string,
  log: (text: string) => void,
  hasDeck: () => boolean = () => true,
): (isSave?: boolean) => Promise<DeckMessage> {
  let failure: string | undefined
  let previous = new Set<string>()
  return async (isSave = true) => {
    try {
      const warnings = (await compile()).map(warning => formatProblem(parseProblem('warning', warning)))
      const added = warnings.filter(warning => !previous.has(stripLineNumbers(warning)))
      if (failure !== undefined) log(`${name} compiles again.`)
      if (added.length > 0) log(warnings.join('\n'))
      else if (warnings.length === 0 && previous.size > 0) log('All warnings are fixed.')
      failure = undefined
      previous = new Set(warnings.map(stripLineNumbers))
      return {
        text: [
          ...added.slice(0, 1),
          ...(added.length > 1 ? [`and ${added.length - 1} more in the terminal`] : []),
        ].join('\n'),
        isFailure: false,
      }
    } catch (error) {
      const text = `${formatError(error)}${hasDeck() ? `\n${describeShownSlides(error)}` : ''}`
      if (isSave || text !== failure) log(text)
      failure = text
      return { text, isFailure: true }
    }
  }
}
