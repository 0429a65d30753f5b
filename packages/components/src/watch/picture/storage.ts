/** The left half of the watch chart: etcd's revisions, the current key, and the API server's watch cache. */
import type { Box, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { StoredRevision } from './read-chart.ts'
import { CHANGE, createBox, createLabel, fadeIn, fillBox, LEAD, measureLabel, morph, slideIn } from '#scenes/charts'
import { createPath, faint, getColour, ink, paper, soft } from '#scenes/shapes'
import { drawColumn, drawCompactColumns } from './columns.ts'
import { insetBox, KEY_PADDING } from './layout.ts'
import { drawFittedText, findFitting } from './text.ts'
import { drawCachedEvents } from './tokens.ts'

export const HEADING_STYLE = { anchor: 'middle', weight: 700, size: 21 } as const
const HEADING = { etcdBaseline: 102, cacheBaseline: 28, padding: 4 }

const CARDS_TOP = { landscape: 113, portrait: 67 }
const CARD = { h: 55, margin: 7, gap: 5, padding: 7, baselines: [25, 47], slideDistance: 40 } as const
/** Longer numbers are smaller. */
const NUMBER_SIZE = { short: 28, long: 22 }
const PLACEHOLDER = { h: 29, baseline: 22, barGap: 14 }
/** It joins the key to etcd. */
const KEY_STEM_WIDTH = 24

const CACHE_SLIDE_DISTANCE = 60
const LEGEND = { baseline: 24, lineHeight: 25 }

export function drawStorageColumns({ canvas, layout: { etcd, apiServer, cache } }: WatchContext): void {
  if (canvas.isPortrait) return drawCompactColumns(canvas, etcd, apiServer)

  const etcdStyle = { ...HEADING_STYLE, fill: getColour('etcd') }
  canvas.add('etcd', etcd, [
    drawColumn('etcd', etcd),
    createLabel(etcd.x + etcd.w / 2, etcd.y + HEADING.etcdBaseline, canvas.t('revisions'), etcdStyle),
  ])

  const colour = getColour('kube-apiserver')
  const cacheStyle = { ...HEADING_STYLE, fill: colour, maxWidth: cache.w - 2 * HEADING.padding }
  canvas.add('api', apiServer, [
    drawColumn('kube-apiserver', apiServer),
    fillBox(cache, { fill: paper, stroke: colour, width: 1.5 }),
    createLabel(cache.x + cache.w / 2, cache.y + HEADING.cacheBaseline, canvas.t('watch-cache'), cacheStyle),
  ])
}

export function drawEtcdKey({ canvas, step, layout: { etcd, etcdKey: box }, times }: WatchContext): void {
  if (!box || !step.etcdKey) return

  const colour = getColour('etcd')
  const [upper, lower] = box.y < etcd.y ? [box, etcd] : [etcd, box]
  const stem = `M${etcd.x + etcd.w / 2} ${upper.y + upper.h}V${lower.y}`
  const shapes = [
    createPath(stem, { stroke: colour, width: KEY_STEM_WIDTH, cap: 'butt' }),
    fillBox(box, { fill: paper, stroke: colour, width: 2 }),
    drawFittedText(insetBox(box, KEY_PADDING), [{ text: step.etcdKey, style: { fill: colour } }]),
  ]

  canvas.add('etcd/key', box, shapes, times.stored !== undefined && fadeIn(times.stored))
}

/**
 * The object is beside the number and its state below. If the object needs more room, they change places. If neither
 * fits beside the number, the latest card keeps the state, since the key names its object.
 */
function drawRevision(box: Box, revision: StoredRevision, isLatest: boolean, isActive: boolean): Shape[] {
  const { number, labels = [], note, operation } = revision
  const isNew = isLatest && isActive
  const colour = getColour('etcd')
  const contrast = getColour('etcd', 'on')
  const width = box.w - 2 * CARD.padding
  const size = number.length > 2 ? NUMBER_SIZE.long : NUMBER_SIZE.short
  const numberStyle = { size, weight: 800, fill: isNew ? contrast : colour, maxWidth: width }
  const besideWidth = width - measureLabel(number, numberStyle) - CARD.gap

  const style = { anchor: 'end', fill: isNew ? contrast : ink } as const
  const labelStyle = { ...style, mono: true, weight: 700 }
  const drawLine = (line: 0 | 1, text = '', lineStyle = style) => {
    const maxWidth = line === 0 ? besideWidth : width
    return text
      ? [createLabel(box.x + CARD.padding + width, box.y + CARD.baselines[line], text, { ...lineStyle, maxWidth })]
      : []
  }

  const besideLabel = findFitting(labels.slice(0, 2), besideWidth, labelStyle)
  const narrowLabel = findFitting(labels, besideWidth)
  const isNoteBelow = note && !findFitting([note], besideWidth) && (narrowLabel || isLatest)

  function drawLines(): Shape[][] {
    if (besideLabel) return [drawLine(0, besideLabel, labelStyle), drawLine(1, note ?? operation)]
    if (isNoteBelow) return [drawLine(0, narrowLabel ?? findFitting([operation], besideWidth)), drawLine(1, note)]
    return [
      drawLine(0, findFitting([note, operation], besideWidth)),
      drawLine(1, findFitting(labels, width) ?? labels.at(-1)),
    ]
  }

  return [
    fillBox(box, { fill: isNew ? colour : paper, stroke: colour, width: 2 }),
    createLabel(box.x + CARD.padding, box.y + CARD.baselines[0], number, numberStyle),
    ...drawLines().flat(),
  ]
}

/** A revision that the step isn't about, with a grey bar instead of text. */
function drawPlaceholder(box: Box, number: string): Shape[] {
  const style = { size: NUMBER_SIZE.long, weight: 600, fill: soft }
  const barLeft = Math.round(box.x + CARD.padding + measureLabel(number, style) + PLACEHOLDER.barGap)

  return [
    fillBox(box, { fill: paper, stroke: faint, width: 1.5 }),
    createLabel(box.x + CARD.padding, box.y + PLACEHOLDER.baseline, number, style),
    createPath(`M${barLeft} ${box.y + box.h / 2}H${box.x + box.w - PLACEHOLDER.barGap}`, { stroke: faint, width: 7 }),
  ]
}

const getCardHeight = ({ labels }: StoredRevision) => (labels ? CARD.h : PLACEHOLDER.h)

/** The last revisions, as many as fit. */
function listVisibleRevisions(revisions: readonly StoredRevision[], height: number): readonly StoredRevision[] {
  const neededHeight = revisions.reduce((total, revision) => total + getCardHeight(revision) + CARD.gap, 0)
  return neededHeight <= height ? revisions : listVisibleRevisions(revisions.slice(1), height)
}

export function drawEtcd({ canvas, step, layout: { etcd }, times }: WatchContext): void {
  const top = canvas.isPortrait ? CARDS_TOP.portrait : CARDS_TOP.landscape
  // A phone has no room for placeholders.
  const revisions = step.stored.filter(({ labels }) => labels || !canvas.isPortrait)
  const visible = listVisibleRevisions(revisions, etcd.h - top)
  const latest = revisions.findLast(({ labels }) => labels)

  const isActive = times.stored !== undefined || times.reported !== undefined
  const arrival = times.stored !== undefined && slideIn(0, -CARD.slideDistance, times.stored)
  // The talk's placeholders come before its first write.
  const isArriving = (revision: StoredRevision) =>
    revision === latest || (!revision.labels && step.command !== undefined)

  let y = etcd.y + top
  for (const revision of visible) {
    const box = createBox(etcd.x + CARD.margin, y, etcd.w - 2 * CARD.margin, getCardHeight(revision))
    const shapes = revision.labels
      ? drawRevision(box, revision, revision === latest, isActive)
      : drawPlaceholder(box, revision.number)

    const scrolling = step.command !== undefined && morph(LEAD)
    canvas.add(`etcd/${revision.id}`, box, shapes, (isArriving(revision) && arrival) || scrolling)
    y += box.h + CARD.gap
  }
}

/** Explains "rv" in the cache's second slot, while that is free. */
function drawLegend({ canvas, layout, times }: WatchContext): void {
  const box = layout.cacheSlots[1]!
  const style = { anchor: 'middle', fill: soft } as const
  const labels = ['rv =', 'resourceVersion'].map((text, row) =>
    createLabel(box.x + box.w / 2, box.y + LEGEND.baseline + row * LEGEND.lineHeight, text, style),
  )

  canvas.add('cache/legend', box, labels, times.cached !== undefined && fadeIn(times.cached + CHANGE))
}

export function drawWatchCache(context: WatchContext): void {
  const { canvas, step, layout, times } = context
  const visible = step.cached.slice(-layout.cacheSlots.length)
  const isScrolling = step.cached.length > visible.length

  for (const [index, events] of visible.entries()) {
    const slot = layout.cacheSlots[index]!
    const isLatest = index === visible.length - 1
    const getMotion = (cachedAt: number) => {
      if (isLatest) return slideIn(-CACHE_SLIDE_DISTANCE, 0, cachedAt)
      return isScrolling ? morph(LEAD) : fadeIn(cachedAt)
    }

    const shapes = drawCachedEvents(slot, events, isLatest && !step.noRevision)
    canvas.add(`cache/${events.id}`, slot, shapes, times.cached !== undefined && getMotion(times.cached))
  }

  if (visible.length === 1 && visible[0]!.revision !== undefined) drawLegend(context)
}
