/** The one place where a possible leak or a wrong result becomes an error. */
import type { Problem } from './format-problems.ts'
import { UserError } from '#base/errors'
import { isLeak, isWrongResult } from '#compiler/utils'
import { compareLocations, formatProblem } from './format-problems.ts'

export interface GateOptions {
  /** Leaves possible leaks as warnings. */
  allowLeaks?: boolean
  /** A wrong result can be presented, so it stays a warning. */
  isPresenting?: boolean
}

export const FALSE_ALARM_HINT =
  'If that content is meant to be public, write <!-- slide: public --> above its block, or pass --allow-leaks'

/** Stops a command before it writes anything. The message has a line for each error. */
export class BlockedError extends UserError {
  readonly problems: Problem[]

  constructor(problems: Problem[]) {
    const lines = new Set(problems.toSorted(compareLocations).map(formatProblem))
    super([...lines, ...(problems.some(isLeak) ? [FALSE_ALARM_HINT] : [])].join('\n'))
    this.problems = problems
  }
}

/** Turns the warnings that stop an output into errors. */
export function escalateProblems(problems: Problem[], { allowLeaks, isPresenting }: GateOptions): Problem[] {
  return problems.map(problem => {
    const isBlocking = (isLeak(problem) && !allowLeaks) || (isWrongResult(problem) && !isPresenting)
    return problem.severity === 'warning' && isBlocking ? { ...problem, severity: 'error' } : problem
  })
}

export function listErrors(problems: Problem[], options: GateOptions): Problem[] {
  return escalateProblems(problems, options).filter(({ severity }) => severity === 'error')
}

/** @throws BlockedError if a problem is an error, or a warning that stops an output */
export function assertPublishable(problems: Problem[], options: GateOptions): void {
  const errors = listErrors(problems, options)
  if (errors.length > 0) throw new BlockedError(errors)
}
