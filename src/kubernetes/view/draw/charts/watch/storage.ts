/** The left half of the talk's watch chart: etcd's revisions, its one watch, and the API server's watch cache. */
import type { WatchChart } from '../../../../scenes/chart-types.ts'
import type { Localized } from '../../localize.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { createPath, edge, faint, getColour, ink, paper, soft } from '../../shapes.ts'
import { createBox, createLabel, fillBox } from '../chart-builder.ts'
import { CHANGE, fadeIn, slideIn, TRIP } from '../motion-presets.ts'
import { drawColumn, drawCompactColumns } from './columns.ts'
import { API_SERVER, CACHE, ETCD, getCacheSlot, getEtcdStream, PORTRAIT_API_SERVER, PORTRAIT_ETCD } from './layout.ts'
import { drawCachedEvent, drawChevrons, drawStream, drawToken, TOKEN } from './tokens.ts'

interface PodRevision {
  number: number
  pod: string
  node: string
  isNew: boolean
}

const HEADING_STYLE = { anchor: 'middle', weight: 700, size: 21 } as const
const HEADING = { etcdBaseline: 106, cacheBaseline: CACHE.y + 28, padding: 4 }

const CARD = { margin: 7, gap: 8, paddingLeft: 7, paddingRight: 8, slideDistance: 40 }
const POD_CARD = {
  landscape: { top: 120, height: 70, baselines: { number: 31, pod: 30, node: 58 } },
  portrait: { top: 68, height: 55, baselines: { number: 26, pod: 25, node: 47 } },
}
const PLACEHOLDER = { height: 36, baseline: 25, barLeft: 54, barLength: 64 }

const CACHE_SLIDE_DISTANCE = 60
const LEGEND = { baseline: 24, lineHeight: 25 }

const CHEVRON_PITCH = 20
/** Positions are relative to the top of etcd's stream. */
const WATCH_LABEL = { top: -102, height: 90, countBaseline: -48, wordBaseline: -42, baseline: -18 }
/** The token starts on its revision's card, which is this far to the left, and above or below. */
const PUT_TOKEN = { left: 9, w: 88, distanceX: 130, distanceY: 39 }

export function drawStorageColumns(canvas: ChartCanvas): void {
  if (canvas.isPortrait) return drawCompactColumns(canvas, PORTRAIT_ETCD, PORTRAIT_API_SERVER)

  const etcdStyle = { ...HEADING_STYLE, fill: getColour('etcd') }
  canvas.add('etcd', ETCD, [
    drawColumn('etcd', ETCD),
    createLabel(ETCD.x + ETCD.w / 2, HEADING.etcdBaseline, canvas.t('revisions'), etcdStyle),
  ])

  const colour = getColour('kube-apiserver')
  const cacheStyle = { ...HEADING_STYLE, fill: colour, maxWidth: CACHE.w - 2 * HEADING.padding }
  canvas.add('api', API_SERVER, [
    drawColumn('kube-apiserver', API_SERVER),
    fillBox(CACHE, { fill: paper, stroke: colour, width: 1.5 }),
    createLabel(CACHE.x + CACHE.w / 2, HEADING.cacheBaseline, canvas.t('watch-cache'), cacheStyle),
  ])
}

function drawPodRevision({ isPortrait }: ChartCanvas, box: Box, { number, pod, node, isNew }: PodRevision): Shape[] {
  const { baselines } = isPortrait ? POD_CARD.portrait : POD_CARD.landscape
  const right = box.x + box.w - CARD.paddingRight

  const colour = getColour('etcd')
  const contrast = getColour('etcd', 'on')
  const numberStyle = { size: 28, weight: 800, fill: isNew ? contrast : colour, maxWidth: 52 }
  const textStyle = { anchor: 'end', fill: isNew ? contrast : ink } as const

  return [
    fillBox(box, { fill: isNew ? colour : paper, stroke: colour, width: 2 }),
    createLabel(box.x + CARD.paddingLeft, box.y + baselines.number, String(number), numberStyle),
    createLabel(right, box.y + baselines.pod, `pod/${pod}`, { ...textStyle, mono: true, weight: 700 }),
    createLabel(right, box.y + baselines.node, node, { ...textStyle, maxWidth: box.w - 2 * CARD.paddingLeft }),
  ]
}

/** Another object's revision, with a grey bar instead of text. */
function drawPlaceholder(box: Box, revision: number): Shape[] {
  const { baseline, barLeft, barLength } = PLACEHOLDER
  return [
    fillBox(box, { fill: paper, stroke: faint, width: 1.5 }),
    createLabel(box.x + CARD.paddingLeft, box.y + baseline, String(revision), { size: 22, weight: 600, fill: soft }),
    createPath(`M${box.x + barLeft} ${box.y + box.h / 2}h${barLength}`, { stroke: faint, width: 7 }),
  ]
}

/** `storedAt` is when the last revision is written, if that happens in this step. */
export function drawEtcd(canvas: ChartCanvas, { revisions, pod }: Localized<WatchChart>, storedAt?: number): void {
  const { top, height } = canvas.isPortrait ? POD_CARD.portrait : POD_CARD.landscape
  // A phone has no room for placeholders.
  const visible = revisions.filter(({ node }) => node || !canvas.isPortrait)
  const isActive = canvas.messages.some(({ from, to }) => from === 'etcd' || to === 'etcd')
  const arrival = storedAt !== undefined && slideIn(0, -CARD.slideDistance, storedAt)

  let y = top
  for (const [index, { number, node }] of visible.entries()) {
    const isLast = index === visible.length - 1
    const isNew = isLast && isActive
    const box = createBox(ETCD.x + CARD.margin, y, ETCD.w - 2 * CARD.margin, node ? height : PLACEHOLDER.height)
    const shapes = node ? drawPodRevision(canvas, box, { number, pod, node, isNew }) : drawPlaceholder(box, number)

    canvas.add(`etcd/${number}`, box, shapes, isLast && arrival)
    y += box.h + CARD.gap
  }
}

/** Explains "rv" in the cache's second slot, while that is free. */
function drawLegend(canvas: ChartCanvas, cachedAt?: number): void {
  const box = getCacheSlot(canvas, 1)
  const style = { anchor: 'middle', fill: soft } as const
  const labels = ['rv =', 'resourceVersion'].map((text, row) =>
    createLabel(box.x + box.w / 2, box.y + LEGEND.baseline + row * LEGEND.lineHeight, text, style),
  )

  canvas.add('cache/legend', box, labels, cachedAt !== undefined && fadeIn(cachedAt + CHANGE))
}

/** `sentAt` is when etcd sends the last revision, if that happens in this step. */
export function drawWatchCache(canvas: ChartCanvas, { cache, pod }: Localized<WatchChart>, sentAt?: number): void {
  const cachedAt = sentAt === undefined ? undefined : sentAt + TRIP

  for (const [index, event] of cache.entries()) {
    const slot = getCacheSlot(canvas, index)
    const isLatest = index === cache.length - 1
    const motion = cachedAt !== undefined && (isLatest ? slideIn(-CACHE_SLIDE_DISTANCE, 0, cachedAt) : fadeIn(cachedAt))
    canvas.add(`cache/${event.revision}`, slot, drawCachedEvent(slot, pod, event, isLatest), motion)
  }

  if (cache.length === 1) drawLegend(canvas, cachedAt)
}

/** "One watch". Beside the kubelet grid it is a large digit, to compare with the number of kubelets. */
function drawWatchCount(canvas: ChartCanvas, { fanOut }: Localized<WatchChart>, stream: Box, fill: string): void {
  const x = stream.x + stream.w / 2
  const style = { ...HEADING_STYLE, fill }
  const count = fanOut
    ? createLabel(x, stream.y + WATCH_LABEL.countBaseline, String(fanOut.etcdWatches), { ...style, size: 60 })
    : createLabel(x, stream.y + WATCH_LABEL.wordBaseline, canvas.t('one'), style)

  const box = createBox(stream.x, stream.y + WATCH_LABEL.top, stream.w, WATCH_LABEL.height)
  canvas.add('etcd/stream/label', box, [count, createLabel(x, stream.y + WATCH_LABEL.baseline, 'watch', style)])
}

function drawPutToken(canvas: ChartCanvas, { cache }: Localized<WatchChart>, stream: Box, sentAt: number): void {
  const message = canvas.messages.find(({ from }) => from === 'etcd')!
  const box = createBox(stream.x + PUT_TOKEN.left, stream.y + (stream.h - TOKEN.h) / 2, PUT_TOKEN.w, TOKEN.h)
  const token = drawToken(box, ['PUT', String(cache.at(-1)!.revision)], 'etcd', true)

  const landscapeOffset = cache.length > 1 ? PUT_TOKEN.distanceY : -PUT_TOKEN.distanceY
  const offsetY = canvas.isPortrait ? getCacheSlot(canvas, cache.length - 1).y - box.y : landscapeOffset
  canvas.addMessage(message, box, { x: stream.x }, token, slideIn(-PUT_TOKEN.distanceX, offsetY, sentAt, TRIP))
}

/** The API server's watch on etcd, which is grey until its first event. */
export function drawEtcdWatch(canvas: ChartCanvas, chart: Localized<WatchChart>, sentAt?: number): void {
  const stream = getEtcdStream(canvas)
  const hasEvents = chart.cache.length > 0
  const colour = getColour('etcd')

  canvas.add('etcd/stream', stream, [
    drawStream(stream, hasEvents ? 'etcd' : undefined),
    drawChevrons(stream, CHEVRON_PITCH, hasEvents ? colour : edge),
  ])
  drawWatchCount(canvas, chart, stream, hasEvents ? colour : soft)
  if (sentAt !== undefined) drawPutToken(canvas, chart, stream, sentAt)
}
