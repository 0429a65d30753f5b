import type { ChartCanvas } from '#scenes/charts'
/** The talk's watch chart: writes go left as arrows, and events go right as tokens, each in its own stream. */
import type { LocalizedFrame } from '#scenes/shapes'
import { drawCloseUp } from './close-up.ts'
import { drawPortraitConnector } from './columns.ts'
import { drawEtcdWatch } from './etcd-watch.ts'
import { drawKubeletGrid } from './kubelet-grid.ts'
import { layOutWatch } from './layout.ts'
import { planTimes } from './motion.ts'
import { readWatchStep } from './read-chart.ts'
import { drawWatcherRows } from './rows.ts'
import { drawEtcd, drawStorageColumns } from './storage.ts'
import { drawWatchCache } from './watch-cache.ts'
import { drawWrite } from './write.ts'

export function drawWatchStreams(canvas: ChartCanvas, frames: readonly LocalizedFrame[]): void {
  const step = readWatchStep(canvas.frame)!
  const steps = frames.flatMap(frame => readWatchStep(frame) ?? [])
  const layout = layOutWatch(canvas, steps)
  const times = planTimes(canvas, step)
  const followsCloseUp = !step.closeUp && steps[canvas.frame.index - 1]?.closeUp !== undefined
  const context = { canvas, step, layout, times, followsCloseUp }

  drawStorageColumns(context)
  drawEtcd(context)
  if (canvas.isPortrait) drawPortraitConnector(canvas, layout.apiServer, layout.area.y + layout.area.h)
  drawWatchCache(context)
  drawEtcdWatch(context)

  if (step.closeUp) drawCloseUp(context, step.closeUp)
  if (step.fanOut) drawKubeletGrid(context, step.fanOut.kubelets)
  else drawWatcherRows(context)

  drawWrite(context)

  // The messages were added in drawing order. List them in the order in which they are sent.
  canvas.lines.sort((a, b) => a.turn - b.turn)
}
