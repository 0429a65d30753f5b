/** Generated from the exercises by `packages/kubernetes/src/vite/exercises.ts`. */
declare module 'virtual:podium/tasks' {
  export const tasks: Readonly<
    Record<string, () => Promise<{ default: readonly import('./page-exercise.ts').PageExercise[] }>>
  >
}
