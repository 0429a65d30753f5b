/** Where the talk keeps its content, relative to Podium's folder. */

/** The folders of the two components. Only their scenes' scripts are directly in them. */
const COMPONENT_SCENE_FOLDERS = ['packages/components/src/scheduler', 'packages/components/src/watch']

/** The first match wins. */
export const SCENE_FOLDERS = ['talk/scenes', ...COMPONENT_SCENE_FOLDERS] as const

export const EXERCISES_FILE = 'talk/tasks.yaml'

/** The scene whose last step is the initial cluster of every exercise. */
export const EXERCISE_SCENE = 'the-board'

/** Its default export is a `StaticIllustrations`. */
export const ILLUSTRATIONS_FILE = 'talk/components/render-static.ts'

/** Reads and validates the scheduler's input in snippets/. */
export const SNIPPET_READER_FILE = 'packages/components/src/scheduler/input/read-snippets.ts'

/** The slide on which the scheduler places pod B, and the node that the later slides show it on. */
export const STORY_PLACEMENT = { slide: 'scheduler-decision', node: 'node-2' }
