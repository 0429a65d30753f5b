import type { Extension } from '#cli/extension'

const extension: Extension = {
  commands: {
    scenes: {
      description: "List the built-in Kubernetes scenes, or the captions of an article's scene blocks",
      load: () => import('./commands/scenes.ts'),
    },
    exercises: {
      description: "Verify an article's exercises by running their solutions on the simulated cluster",
      load: () => import('./commands/exercises.ts'),
    },
    cluster: {
      description: 'Start a simulated Kubernetes cluster for kubectl',
      load: () => import('./commands/cluster.ts'),
    },
    recording: {
      description: 'List, trim or share a cluster recording, or create one from an audit log',
      load: () => import('./commands/recording.ts'),
    },
    watch: {
      description: 'Show a live, read-only view of a real cluster in the browser',
      load: () => import('./commands/watch.ts'),
    },
  },
  importDefaultConfig: async () => (await import('./deck/import-talk-config.ts')).importTalkConfig(),
  loadIllustrations: () => import('./deck/illustration-hooks.ts'),
  loadOutline: () => import('./deck/outline-hooks.ts'),
  loadTags: () => import('./deck/tag-hooks.ts'),
  loadPresent: () => import('./commands/present-hooks.ts'),
  loadSlidev: () => import('./vite/slidev-hooks.ts'),
  loadPrint: () => import('./vite/print-hooks.ts'),
  loadCommandCheck: async () => (await import('#cluster/privacy')).isPublicCommand,
  loadReadingView: () => import('./reading-view/render-for-reading-view.ts'),
  loadSite: () => import('./site/site-hooks.ts'),
}

export default extension
