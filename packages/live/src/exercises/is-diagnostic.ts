import type { Exercise } from './types.ts'

/** Whether the learner has to find a cause, which the exercise page then hides. */
export function isDiagnostic({ diagnostic, begin }: Pick<Exercise, 'diagnostic' | 'begin'>): boolean {
  return diagnostic ?? begin.length > 0
}
