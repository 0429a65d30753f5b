import type { ChartCanvas } from '#scenes/charts'
import type { Localized } from '#scenes/draw'
import type { WatchChart } from '#scenes/frames'
import type { WatchLayout } from './layout.ts'
import type { WatchTimes } from './timing.ts'

/** What each part of the watch chart is drawn from. */
export interface WatchContext {
  canvas: ChartCanvas
  chart: Localized<WatchChart>
  layout: WatchLayout
  times: WatchTimes
}
