/** The API server's watches on etcd: one stream for each resource. */
import type { Box } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import { centreLabel, createBox, createLabel, drawArrow, fadeIn, fillBox, wipe } from '#scenes/charts'
import { getColour, soft } from '#scenes/shapes'
import { ETCD_LABEL_HEIGHT, getBottom, getMiddleY } from './layout.ts'
import { HEADING_STYLE, layOutCards } from './storage.ts'
import { ARROW_BOX, drawStream } from './tokens.ts'

const LABEL = { padding: 5, lineHeight: 24, bottom: 10, height: 112, countSize: 64 }
/** From the top of the first stream. */
const SHARED_LABEL_BASELINES = [-30, -8]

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
  const isAbove = card?.labels && getBottom(card.box) < y - ARROW_BOX.halfWidth
  const x = isAbove ? card.box.x + card.box.w / 2 : stream.x
  const top = isAbove ? getBottom(card.box) : y - ARROW_BOX.halfWidth

  const arrow = drawArrow([...(isAbove ? [[x, top] as const] : []), [x, y], [layout.cache.x, y]], getColour('etcd'))
  const box = createBox(x, top, layout.cache.x - x, y + ARROW_BOX.halfWidth - top)
  const message = canvas.messages.find(({ from }) => from === 'etcd')

  if (message) canvas.addMessage(message, box, { x }, arrow, wipe('right', times.reported!, times.hop))
  else canvas.add('etcd/event', box, arrow, {})
}

function drawSingleWatch(context: WatchContext, stream: Box): void {
  context.canvas.add('etcd/stream', stream, drawStream(stream, 'etcd'))
  if (context.step.cacheState !== 'current') return

  drawWatchCount(context, stream)
  drawEventArrow(context, stream)
}

/** Each stream has its resource's name, and fills while it carries the step's events. */
function drawNamedWatches({ canvas, step, layout: { etcdStreams }, times }: WatchContext): void {
  const all = step.etcdWatches ?? []
  const kept = all.toSorted((a, b) => Number(b.isActive) - Number(a.isActive)).slice(0, etcdStreams.length)
  const watches = all.filter(watch => kept.includes(watch))
  const message = canvas.messages.find(({ from }) => from === 'etcd')
  const style = { size: 18, weight: 600 }

  const filled = watches.flatMap(({ resource, isActive }, index) => {
    const stream = etcdStreams[index]!
    const label = centreLabel(stream, resource, { ...style, fill: isActive ? getColour('etcd') : soft })
    canvas.add(`etcd/stream/${resource}`, stream, [drawStream(stream, isActive ? 'etcd' : undefined), label])

    const filledLabel = centreLabel(stream, resource, { ...style, fill: getColour('etcd', 'on') })
    return isActive ? [fillBox(stream, { r: 0, fill: getColour('etcd') }), filledLabel] : []
  })

  const { x, y, w } = etcdStreams[0]!
  const box = createBox(x, y, w, etcdStreams.at(-1)!.y + etcdStreams.at(-1)!.h - y)
  if (message) canvas.addMessage(message, box, { x }, filled, wipe('right', times.reported!, times.hop))

  const headingStyle = { ...HEADING_STYLE, fill: getColour('etcd'), maxWidth: w - 2 * LABEL.padding }
  const heading = [canvas.t('one-watch'), canvas.t('each')].map((text, line) =>
    createLabel(x + w / 2, y + SHARED_LABEL_BASELINES[line]!, text, { ...headingStyle, size: 19 }),
  )
  canvas.add('etcd/stream/label', createBox(x, y - ETCD_LABEL_HEIGHT, w, ETCD_LABEL_HEIGHT), heading)
}

export function drawEtcdWatches(context: WatchContext): void {
  const [first, ...others] = context.layout.etcdStreams
  if (others.length === 0) drawSingleWatch(context, first!)
  else drawNamedWatches(context)
}
