/** The talk's watch chart: writes are arrows towards etcd, and events are envelopes that come back through pipes. */
import type { Translate } from '#client/translate'
import type { ChartCanvas } from '#scenes/charts'
import type { ChartRenderers } from '#scenes/draw'
import type { WatchContext } from './context.ts'
import { drawFanOut } from './fan-out.ts'
import { LANDSCAPE, PORTRAIT } from './layout.ts'
import { drawPolling } from './polling.ts'
import { drawBoard, drawEtcd, drawEtcdPipe, drawPinnedCard, drawRevisions } from './storage.ts'
import { planTimes } from './timing.ts'
import { drawWatchers } from './watchers.ts'
import { drawWrite } from './write.ts'

function drawWatch(canvas: ChartCanvas, chart: WatchContext['chart']): void {
  const context = { canvas, chart, layout: canvas.isPortrait ? PORTRAIT : LANDSCAPE, times: planTimes(chart) }

  drawEtcdPipe(context)
  drawEtcd(context)
  drawRevisions(context)
  drawBoard(context)
  drawPinnedCard(context)

  if (chart.stage === 'polling') drawPolling(context)
  else if (chart.fanOut) drawFanOut(context, chart.fanOut)
  else drawWatchers(context)

  if (chart.hops.includes('write')) drawWrite(context)
}

function describeWatch({ stage, pod, revisions, watchers, fanOut }: WatchContext['chart'], t: Translate): string {
  const { number, node = '' } = revisions.at(-1) ?? {}
  const getEventType = (program: string) =>
    watchers.find(watcher => watcher.program === program && watcher.event)?.event?.type ?? ''

  const params = {
    pod,
    node,
    revision: String(number),
    schedulerEvent: getEventType('kube-scheduler'),
    kubeletEvent: getEventType('kubelet'),
    ...fanOut,
  }
  return t({ key: `scene.chart.pipes.alt.${stage}`, params })
}

export const WATCH_RENDERER: NonNullable<ChartRenderers['watch']> = {
  draw: drawWatch,
  describe: (chart, { translate }) => describeWatch(chart, translate),
}
