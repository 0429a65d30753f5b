import type { Extension } from '../extension.ts'
import { importInSequence } from '../import-in-sequence.ts'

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
  loadIllustrations: () => importInSequence(() => import('./deck/resolve-illustrations.ts')),
  loadPresent: () => importInSequence(() => import('./commands/present-hooks.ts')),
  loadSlidev: () => importInSequence(() => import('./vite/slidev-hooks.ts')),
  loadPrint: () => importInSequence(() => import('./vite/print-hooks.ts')),
  loadReadingView: () => importInSequence(() => import('./reading-view/render-for-reading-view.ts')),
  loadSite: () => importInSequence(() => import('./site/site-hooks.ts')),
}

export default extension
