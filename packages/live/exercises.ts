/** Runs and grades an exercise without a page. */
export { verifyExercise } from './src/exercises/headless.ts'
export type { PageExercise } from './src/exercises/ui/page-exercise.ts'
