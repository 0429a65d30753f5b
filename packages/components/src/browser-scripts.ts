import type { Scene } from '#scenes/input'

/** `#browser-scripts`: the scripts that the browser loads for reactive props. */
export const BROWSER_SCRIPTS: Readonly<Record<string, () => Promise<{ default: Scene<any> }>>> = {
  'etcd-watch': () => import('./watch/etcd-watch.ts'),
  'scheduler-decision': () => import('./scheduler/scheduler-decision.ts'),
  // Without input, `etcd-watch` continues with this scene.
  'watch-breaks': () => import('./watch/watch-breaks.ts'),
}
