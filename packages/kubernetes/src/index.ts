import type { Extension } from '#cli/extension'

const extension: Extension = {
  commands: {
    scenes: () => import('./commands/scenes.ts'),
    exercises: () => import('./commands/exercises.ts'),
    cluster: () => import('./commands/cluster.ts'),
    recording: () => import('./commands/recording.ts'),
    watch: () => import('./commands/watch.ts'),
  },
  commandAliases: { story: 'recording', tasks: 'exercises' },
  importDefaultConfig: async () => (await import('./deck/import-talk-config.ts')).importTalkConfig(),
  loadIllustrations: () => import('./deck/illustration-hooks.ts'),
  loadOutline: () => import('./deck/outline-hooks.ts'),
  loadTags: () => import('./deck/tag-hooks.ts'),
  loadPresent: () => import('./commands/present-hooks.ts'),
  loadSlidev: () => import('./vite/slidev-hooks.ts'),
  loadPrint: () => import('./vite/print-hooks.ts'),
  loadReadingView: () => import('./reading-view/render-for-reading-view.ts'),
  loadSite: () => import('./site/site-hooks.ts'),
}

export default extension
