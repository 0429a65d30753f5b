/** The API server's watches on etcd: one stream for each resource. */
import type { Box } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import { centreLabel, createBox, createLabel, fillBox, slideIn, wipe } from '#scenes/charts'
import { edge, getColour, soft } from '#scenes/shapes'
import { ETCD_LABEL_HEIGHT } from './layout.ts'
import { getOperation } from './read-chart.ts'
import { HEADING_STYLE } from './storage.ts'
import { drawChevrons, drawStream, drawToken, TOKEN } from './tokens.ts'

const CHEVRON_PITCH = 20
/** Positions are relative to the top of the first stream. */
const SINGLE_LABEL = { top: -102, height: 90, countBaseline: -48, wordBaseline: -42, baseline: -18 }
const SHARED_LABEL_BASELINES = [-30, -8]
/** The token starts in etcd, this far to the left. */
const OPERATION_TOKEN = { left: 9, w: 88, distance: 130 }

/** "One watch". Beside the kubelet grid it is a large digit, to compare with the number of kubelets. */
function drawWatchCount({ canvas, step: { fanOut } }: WatchContext, stream: Box, fill: string): void {
  const x = stream.x + stream.w / 2
  const style = { ...HEADING_STYLE, fill }
  const count = fanOut
    ? createLabel(x, stream.y + SINGLE_LABEL.countBaseline, String(fanOut.etcdWatches), { ...style, size: 60 })
    : createLabel(x, stream.y + SINGLE_LABEL.wordBaseline, canvas.t('one'), style)

  const box = createBox(stream.x, stream.y + SINGLE_LABEL.top, stream.w, SINGLE_LABEL.height)
  canvas.add('etcd/stream/label', box, [count, createLabel(x, stream.y + SINGLE_LABEL.baseline, 'watch', style)])
}

function drawOperationToken({ canvas, step, times }: WatchContext, stream: Box): void {
  const message = canvas.messages.find(({ from }) => from === 'etcd')
  if (!message) return

  const { counts, revision } = step.cached.at(-1)!
  const operation = getOperation(counts.at(-1)!.type)
  const total = counts.reduce((sum, { type, count }) => sum + (getOperation(type) === operation ? count : 0), 0)

  const { left, w, distance } = OPERATION_TOKEN
  const box = createBox(stream.x + left, stream.y + (stream.h - TOKEN.h) / 2, w, TOKEN.h)
  const token = drawToken(box, [operation, String(revision ?? `×${total}`)], 'etcd')
  canvas.addMessage(message, box, { x: stream.x }, token, slideIn(-distance, 0, times.reported!, times.hop))
}

/** It is grey until its first event. */
function drawSingleWatch(context: WatchContext, stream: Box): void {
  const hasEvents = context.step.cached.length > 0 && !context.step.noRevision
  const colour = getColour('etcd')

  context.canvas.add('etcd/stream', stream, [
    drawStream(stream, hasEvents ? 'etcd' : undefined),
    drawChevrons(stream, CHEVRON_PITCH, hasEvents ? colour : edge),
  ])
  drawWatchCount(context, stream, hasEvents ? colour : soft)
  drawOperationToken(context, stream)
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

  const headingStyle = { ...HEADING_STYLE, fill: getColour('etcd'), maxWidth: w - CHEVRON_PITCH / 2 }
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
