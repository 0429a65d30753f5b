/** What `src/slidev/site-tasks.ts` makes of the tasks. */
declare module 'virtual:podium/tasks' {
  export const count: number
  export const tasks: Readonly<
    Record<'en' | 'fr', () => Promise<{ default: readonly import('./pageTask.ts').PageTask[] }>>
  >
}
