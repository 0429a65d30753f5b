/** The exercise schema and its parser. */
export type { Exercise, ExerciseFile } from './src/model/exercise-schema.ts'
export { ExerciseError, localizeExercises, parseExercise } from './src/model/exercise-schema.ts'
