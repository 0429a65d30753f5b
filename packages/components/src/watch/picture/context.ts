import type { ChartCanvas } from '#scenes/charts'
import type { WatchLayout } from './layout.ts'
import type { WatchTimes } from './motion.ts'
import type { WatchStep } from './read-chart.ts'

/** What each part of the watch chart is drawn from. */
export interface WatchContext {
  canvas: ChartCanvas
  step: WatchStep
  layout: WatchLayout
  times: WatchTimes
  /** The previous step showed only one of the watchers. */
  followsCloseUp: boolean
}
