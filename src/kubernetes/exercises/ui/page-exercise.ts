import type { Exercise } from '../types.ts'

/** An exercise as sent to the browser. */
export type PageExercise = Omit<Exercise, 'solution' | 'read'>
