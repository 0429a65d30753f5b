/** Prepares input at build time, and strips what a site must not publish. */
export { parseSnippet } from './src/scheduler/input/parse-snippet.ts'
export { isSchedulerNotice } from './src/scheduler/input/scheduler-notices.ts'
export { MAX_YAML_LENGTH, stripSchedulerInput } from './src/scheduler/input/strip-scheduler-prop.ts'
export { stripSceneInput } from './src/strip-scene-input.ts'
export { isWatchNotice } from './src/watch/input/watch-notices.ts'
