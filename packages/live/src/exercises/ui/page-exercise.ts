import type { Exercise } from '../types.ts'

/** An exercise as sent to the browser. */
export interface PageExercise extends Omit<Exercise, 'solution' | 'read'> {
  /** Its URL works, but the site doesn't list it. */
  isUnlisted?: true
}
