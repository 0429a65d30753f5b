/** The chart of the talk's watch: writes go left as arrows, and events go right as tokens, each in its own stream. */
import type { WatchChart } from '../../../../scenes/chart-types.ts'
import type { Localized } from '../../localize.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { CHANGE, LEAD } from '../motion-presets.ts'
import { drawPortraitConnector } from './columns.ts'
import { drawKubeletGrid } from './kubelet-grid.ts'
import { getStreamArea, PORTRAIT_API_SERVER } from './layout.ts'
import { PAUSE } from './motion.ts'
import { drawWatcherRows } from './rows.ts'
import { drawEtcd, drawEtcdWatch, drawStorageColumns, drawWatchCache } from './storage.ts'
import { drawWrite, WRITE_STORED } from './write.ts'

/** How far below the API server the connector turns left. */
const CONNECTOR_DROP = 12

/** When etcd stores the last revision and when it sends it to the watch cache, if that happens in this step. */
function getStorageTimes({ messages }: ChartCanvas): { storedAt?: number; sentAt?: number } {
  const isWriting = messages.some(({ kind }) => kind === 'writes')
  const isCaching = messages.some(({ from }) => from === 'etcd')

  if (isWriting && isCaching) return { storedAt: WRITE_STORED, sentAt: WRITE_STORED + CHANGE + PAUSE }
  if (isWriting) return { storedAt: WRITE_STORED }
  if (isCaching) return { sentAt: LEAD }
  return {}
}

export function drawWatchStreams(canvas: ChartCanvas, chart: Localized<WatchChart>): void {
  const { storedAt, sentAt } = getStorageTimes(canvas)

  drawStorageColumns(canvas)
  drawEtcd(canvas, chart, storedAt)
  if (canvas.isPortrait) {
    const area = getStreamArea(canvas)
    drawPortraitConnector(canvas, PORTRAIT_API_SERVER, { drop: CONNECTOR_DROP, bottom: area.y + area.h })
  }
  drawWatchCache(canvas, chart, sentAt)
  drawEtcdWatch(canvas, chart, sentAt)

  if (chart.fanOut) drawKubeletGrid(canvas, chart, chart.fanOut.kubelets)
  else drawWatcherRows(canvas, chart)

  drawWrite(canvas, chart)

  // The messages were added in drawing order. List them in the order in which they are sent.
  canvas.lines.sort((a, b) => a.turn - b.turn)
}
