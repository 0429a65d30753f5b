/** The left half of the watch chart: etcd's revisions, its one watch, and the API server's watch cache. */
import type { WatchChart } from '../../../scenes/chart-types.ts'
import type { Writer } from '../../../scenes/program-by-writer.ts'
import type { Localized } from '../localize.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { createPath, edge, faint, getColour, ink, paper, soft } from '../shapes.ts'
import { createBox, createLabel, drawComponentBox, drawStackedName, fillBox } from './chart-builder.ts'
import { CHANGE, fadeIn, slideIn, TRIP } from './motion-presets.ts'
import { drawCompactColumn } from './watch-command-storage.ts'
import { drawCachedEvent, drawStream, drawToken, TOKEN } from './watch-tokens.ts'

const HEIGHT = 364
export const ETCD = createBox(1, 1, 148, HEIGHT)
export const API_SERVER = createBox(252, 1, 177, HEIGHT)
const CACHE = createBox(API_SERVER.x + 6, 176, API_SERVER.w - 12, 183)
/** On a phone, the columns end below their two cards. */
export const PORTRAIT_STORAGE_HEIGHT = 192

export function getCacheSlot({ isPortrait }: ChartCanvas, index: number): Box {
  return isPortrait
    ? createBox(CACHE.x + 6, 68 + index * 62, CACHE.w - 12, 56)
    : createBox(CACHE.x + 6, 218 + index * 72, CACHE.w - 12, 60)
}

function drawColumn(program: Writer, box: Box): Shape[] {
  const { x, y, w } = box
  return [
    drawComponentBox(program, box, false).shape,
    createPath(`M${x} ${y + 74}v-64q0-10 10-10h${w - 20}q10 0 10 10v64z`, { fill: getColour(program) }),
    ...drawStackedName(program, { ...box, h: 74 }, getColour(program, 'on')),
  ]
}

function drawPodRevision(box: Box, number: number, pod: string, node: string, isNew: boolean): Shape[] {
  const [hue, onHue] = [getColour('etcd'), getColour('etcd', 'on')]
  const [right, fill] = [box.x + box.w - 8, isNew ? onHue : ink]
  const baseline = box.y + Math.min(30, box.h - 30)
  return [
    fillBox(box, { fill: isNew ? hue : paper, stroke: hue, width: 2 }),
    createLabel(box.x + 7, baseline + 1, String(number), {
      size: 28,
      weight: 800,
      fill: isNew ? onHue : hue,
      maxWidth: 52,
    }),
    createLabel(right, baseline, `pod/${pod}`, { anchor: 'end', mono: true, weight: 700, fill }),
    createLabel(right, box.y + Math.min(58, box.h - 8), node, { anchor: 'end', fill, maxWidth: box.w - 14 }),
  ]
}

export function drawStorageColumns(canvas: ChartCanvas): void {
  if (canvas.isPortrait) {
    const etcd = { ...ETCD, h: PORTRAIT_STORAGE_HEIGHT }
    const apiServer = { ...API_SERVER, h: PORTRAIT_STORAGE_HEIGHT }
    canvas.add('etcd', etcd, drawCompactColumn('etcd', etcd, canvas.t('revisions')))
    canvas.add('api', apiServer, drawCompactColumn('kube-apiserver', apiServer, canvas.t('watch-cache')))
    return
  }

  const heading = { anchor: 'middle', weight: 700, size: 21 } as const
  const hue = getColour('kube-apiserver')
  canvas.add('etcd', ETCD, [
    drawColumn('etcd', ETCD),
    createLabel(ETCD.x + ETCD.w / 2, 106, canvas.t('revisions'), { ...heading, fill: getColour('etcd') }),
  ])
  canvas.add('api', API_SERVER, [
    drawColumn('kube-apiserver', API_SERVER),
    fillBox(CACHE, { fill: paper, stroke: hue, width: 1.5 }),
    createLabel(CACHE.x + CACHE.w / 2, CACHE.y + 28, canvas.t('watch-cache'), {
      ...heading,
      fill: hue,
      maxWidth: CACHE.w - 8,
    }),
  ])
}

/** `storedAt` is when the last revision is written, if that happens in this step */
export function drawEtcd(canvas: ChartCanvas, { revisions, pod }: Localized<WatchChart>, storedAt?: number): void {
  // A phone omits the placeholders for other objects' revisions.
  const shown = revisions.filter(({ node }) => node || !canvas.isPortrait)
  const cardHeight = canvas.isPortrait ? 55 : 70
  let y = canvas.isPortrait ? 68 : 120
  for (const [index, { number, node }] of shown.entries()) {
    const box = createBox(ETCD.x + 7, y, ETCD.w - 14, node ? cardHeight : 36)
    const isLast = index === shown.length - 1
    const isNew = isLast && canvas.messages.some(({ from, to }) => from === 'etcd' || to === 'etcd')
    const shapes = node
      ? drawPodRevision(box, number, pod, node, isNew)
      : [
          fillBox(box, { fill: paper, stroke: faint, width: 1.5 }),
          createLabel(box.x + 7, y + 25, String(number), { size: 22, weight: 600, fill: soft }),
          createPath(`M${box.x + 54} ${y + 18}h64`, { stroke: faint, width: 7 }),
        ]
    canvas.add(`etcd/${number}`, box, shapes, isLast && storedAt !== undefined && slideIn(0, -40, storedAt))
    y += box.h + 8
  }
}

/** `sentAt` is when etcd sends the last revision, if that happens in this step */
export function drawWatchCache(canvas: ChartCanvas, chart: Localized<WatchChart>, sentAt?: number): void {
  const { cache, pod, fanOut } = chart
  const centre = CACHE.x + CACHE.w / 2
  const cachedAt = sentAt === undefined ? undefined : sentAt + TRIP
  cache.forEach((event, index) => {
    const isLatest = index === cache.length - 1
    const motion = cachedAt !== undefined && (isLatest ? slideIn(-60, 0, cachedAt) : fadeIn(cachedAt))
    canvas.add(
      `cache/${event.revision}`,
      getCacheSlot(canvas, index),
      drawCachedEvent(getCacheSlot(canvas, index), pod, event, isLatest),
      motion,
    )
  })
  if (cache.length === 1) {
    const box = getCacheSlot(canvas, 1)
    const lines = ['rv =', 'resourceVersion'].map((text, row) =>
      createLabel(centre, box.y + 24 + row * 25, text, { anchor: 'middle', fill: soft }),
    )
    canvas.add('cache/legend', box, lines, cachedAt !== undefined && fadeIn(cachedAt + CHANGE))
  }

  const stream = createBox(ETCD.x + ETCD.w, canvas.isPortrait ? 138 : 262, API_SERVER.x - ETCD.x - ETCD.w, 40)
  const isUsed = cache.length > 0
  const middle = stream.x + stream.w / 2
  const style = { anchor: 'middle', weight: 700, size: 21, fill: isUsed ? getColour('etcd') : soft } as const
  const chevrons = [-24, -4, 16].map(x => `M${middle + x} ${stream.y + 13}l8 7l-8 7`).join('')
  canvas.add('etcd/stream', stream, [
    drawStream(stream, isUsed ? 'etcd' : undefined),
    createPath(chevrons, { stroke: isUsed ? getColour('etcd') : edge, width: 3 }),
  ])
  canvas.add('etcd/stream/label', createBox(stream.x, stream.y - 102, stream.w, 90), [
    fanOut
      ? createLabel(middle, stream.y - 48, String(fanOut.etcdWatches), { ...style, size: 60 })
      : createLabel(middle, stream.y - 42, canvas.t('one'), style),
    createLabel(middle, stream.y - 18, 'watch', style),
  ])

  const message = canvas.messages.find(({ from }) => from === 'etcd')
  if (message && sentAt !== undefined) {
    const box = createBox(stream.x + 9, stream.y + 20 - TOKEN.h / 2, 88, TOKEN.h)
    const token = drawToken(box, ['PUT', String(cache.at(-1)!.revision)], 'etcd', true)
    const rise = canvas.isPortrait ? getCacheSlot(canvas, cache.length - 1).y - box.y : cache.length > 1 ? 39 : -39
    canvas.addMessage(message, box, { x: stream.x }, token, slideIn(-130, rise, sentAt, TRIP))
  }
}
