import type { Drawn } from '../draw.ts'

/** Where a page asks for your cluster's steps, from where the page is. */
export const stepsPath = 'your-cluster'

/** Steps that one can go back to. */
export const kept = 500

/** A step on the timeline. */
export interface Mark {
  id: number
  /** ms since 1970; no two steps have the same. */
  at: number
  /** What a person or a tool did. */
  action?: string
}

/** What a page shows at a moment. */
export interface Step extends Mark, Drawn {
  /** Parts that have just changed. */
  changed: readonly string[]
  /** Who has written what, by upstream's names. */
  said: string
}

/** What a page is sent. `problem`: in one line, why the board doesn't follow; empty: it does again. */
export type News
  = | { marks: readonly Mark[], /** ms since 1970, by the clock of the marks. */ now: number }
    | { step: Step }
    | { problem: string }
