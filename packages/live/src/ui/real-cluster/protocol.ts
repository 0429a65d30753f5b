import type { RenderedCluster } from '../cluster-renderer.ts'

/** URL of the step stream, relative to the page. */
export const STEPS_PATH = 'your-cluster'

/** How many steps can be rewound. */
export const MAX_STEPS = 500

/** A step on the timeline. */
export interface TimelineMark {
  id: number
  /** Unix time in ms, unique per step. */
  at: number
  /** A change made by a user or tool. */
  action?: string
}

export interface RenderedStep extends TimelineMark, RenderedCluster {
  /** IDs of the elements that have just changed. */
  changed: readonly string[]
  /** Who wrote what, using upstream component names. */
  said: string
}

/** A message from the server. `problem` says why the view isn't updating, and is empty once it recovers. */
export type StepMessage =
  | { marks: readonly TimelineMark[]; /** The server's Unix time in ms. */ now: number }
  | { step: RenderedStep }
  | { problem: string }
