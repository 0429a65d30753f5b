/** The API server's one watch on etcd. */
import type { Box } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import { createBox, createLabel, drawArrow, fadeIn, TRIP, wipe } from '#scenes/charts'
import { getColour } from '#scenes/shapes'
import { getBottom, getMiddleY } from './layout.ts'
import { HEADING_STYLE, layOutCards } from './storage.ts'
import { ARROW_BOX, drawStream } from './tokens.ts'

const LABEL = { padding: 5, lineHeight: 24, bottom: 10, height: 112, countSize: 64 }

/** "One watch". Beside the kubelet grid it is a large digit, to compare with the number of kubelets. */
function drawWatchCount({ canvas, step: { fanOut }, times }: WatchContext, stream: Box): void {
  const lines = fanOut ? [String(fanOut.etcdWatches), 'watch', canvas.t('for-pods')] : [canvas.t('one'), 'watch']
  const labels = lines.map((text, row) => {
    const baseline = stream.y - LABEL.bottom - (lines.length - 1 - row) * LABEL.lineHeight
    const size = fanOut && row === 0 ? LABEL.countSize : HEADING_STYLE.size
    const style = { ...HEADING_STYLE, size, fill: getColour('etcd'), maxWidth: stream.w - LABEL.padding }
    return createLabel(stream.x + stream.w / 2, baseline, text, style)
  })

  const box = createBox(stream.x, stream.y - LABEL.height, stream.w, LABEL.height)
  canvas.add('etcd/stream/label', box, labels, fadeIn(times.reported ?? 0))
}

/** From the latest revision to the watch cache. It stays while later steps deliver that revision. */
function drawEventArrow(context: WatchContext, stream: Box): void {
  const { canvas, layout, times } = context
  const y = getMiddleY(stream)
  const card = layOutCards(context).at(-1)
  const isAbove = card?.pod !== undefined && getBottom(card.box) < y - ARROW_BOX.halfWidth
  const x = isAbove ? card.box.x + card.box.w / 2 : stream.x
  const top = isAbove ? getBottom(card.box) : y - ARROW_BOX.halfWidth

  const arrow = drawArrow([...(isAbove ? [[x, top] as const] : []), [x, y], [layout.cache.x, y]], getColour('etcd'))
  const box = createBox(x, top, layout.cache.x - x, y + ARROW_BOX.halfWidth - top)
  const message = canvas.messages.find(({ from }) => from === 'etcd')

  if (message) canvas.addMessage(message, box, { x }, arrow, wipe('right', times.reported!, TRIP))
  else canvas.add('etcd/event', box, arrow, {})
}

export function drawEtcdWatch(context: WatchContext): void {
  const stream = context.layout.etcdStream
  context.canvas.add('etcd/stream', stream, drawStream(stream, 'etcd'))
  if (context.step.cacheState !== 'current') return

  drawWatchCount(context, stream)
  drawEventArrow(context, stream)
}
