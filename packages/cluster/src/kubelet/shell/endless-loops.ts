import type { ShellNode } from './ast.ts'
/** Endless loops: a fixed number of iterations run, and the remaining output is extrapolated. */
import type { RepeatingOutput, ShellMachine } from './machine-state.ts'
import { createCounterPlaceholders } from './output-placeholders.ts'
import { joinOutputLines } from './program-result.ts'

/** Iterations of an endless loop that really run. */
export const MAX_ITERATIONS = 500

/** Whether a loop's condition is constant. */
export function isEndless(condition: ShellNode) {
  return (
    condition.do === 'list' &&
    condition.items.length === 1 &&
    /"text":"(?:true|[:1[]|sleep)"/.test(JSON.stringify(condition.items[0])) &&
    !JSON.stringify(condition).includes('"name"')
  )
}

/** The time and output position at which an iteration began. */
export interface IterationStart {
  at: number
  line: number
}

/** Derives the repeating output from the last two iterations. */
export function extrapolateOutput(
  machine: ShellMachine,
  [previous, latest]: readonly [IterationStart, IterationStart],
): RepeatingOutput {
  const [first, second] = [
    joinOutputLines(machine.output.slice(previous.line, latest.line)),
    joinOutputLines(machine.output.slice(latest.line)),
  ]
  machine.output.length = previous.line
  return {
    from: previous.at,
    every: Math.max(latest.at - previous.at, 1),
    output: first.map(({ at, text }, index) => ({
      at: at - previous.at,
      text: createCounterPlaceholders(text, second[index]?.text ?? text),
    })),
  }
}
