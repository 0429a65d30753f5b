/** Loops without end: some rounds are run, and the rest repeats them. */
import type { Machine, Repetition } from './machine.ts'
import type { Node } from './syntax.ts'
import { linesOf } from './outcome.ts'
import { counting } from './text.ts'

/** Rounds of an endless loop that are run; from then on it repeats itself. */
export const mostRounds = 500

/** Whether a loop's condition can't change by itself. */
export function isEndless(condition: Node) {
  return condition.do === 'list'
    && condition.items.length === 1
    && /"text":"(?:true|[:1[]|sleep)"/.test(JSON.stringify(condition.items[0]))
    && !JSON.stringify(condition).includes('"name"')
}

/** Where a round began. */
export interface Round { at: number, line: number }

/** The last two rounds as what goes on from there. */
export function repetition(machine: Machine, [one, two]: readonly [Round, Round]): Repetition {
  const [first, second] = [linesOf(machine.says.slice(one.line, two.line)), linesOf(machine.says.slice(two.line))]
  machine.says.length = one.line
  return {
    from: one.at,
    every: Math.max(two.at - one.at, 1),
    says: first.map(({ at, text }, index) => ({ at: at - one.at, text: counting(text, second[index]?.text ?? text) })),
  }
}
