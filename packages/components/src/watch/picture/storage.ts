/** The left half of the watch chart: etcd's revisions and the current key. */
import type { Box, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { StoredRevision } from './read-chart.ts'
import {
  centreLabel,
  createBox,
  createLabel,
  fadeIn,
  fillBox,
  LEAD,
  measureLabel,
  morph,
  slideIn,
} from '#scenes/charts'
import { createPath, faint, getColour, ink, paper, soft } from '#scenes/shapes'
import { drawColumn } from './columns.ts'
import { insetBox, KEY_PADDING } from './layout.ts'
import { drawFittedText, findFitting } from './text.ts'
import { drawPodMark } from './tokens.ts'

export const HEADING_STYLE = { anchor: 'middle', weight: 700, size: 21 } as const
const HEADING_BASELINE = 61

const CARDS_TOP = 69
const POD_CARD = { h: 84, middle: 29, radius: 22, inset: 32, numberSize: 32, baseline: 41, noteHeight: 34 }
const CARD = { h: 55, margin: 7, gap: 5, padding: 7, baselines: [25, 47], slideDistance: 40 } as const
/** Longer numbers are smaller. */
const NUMBER_SIZE = { short: 28, long: 22 }
const PLACEHOLDER = { h: 29, baseline: 22, barGap: 14 }
/** It joins the key to etcd. */
const KEY_STEM_WIDTH = 24

export function drawStorageColumns({ canvas, layout: { etcd, apiServer } }: WatchContext): void {
  const style = { ...HEADING_STYLE, fill: getColour('etcd') }
  const heading = createLabel(etcd.x + etcd.w / 2, etcd.y + HEADING_BASELINE, canvas.t('revisions'), style)

  canvas.add('etcd', etcd, [drawColumn('etcd', etcd), heading])
  canvas.add('api', apiServer, drawColumn('kube-apiserver', apiServer))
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

/** The talk's pod is beside the number, above its node. */
function drawPodRevision(box: Box, { number, note = '' }: StoredRevision, pod: string): Shape[] {
  const style = { weight: 700, fill: getColour('etcd', 'on') }
  const noteBox = { ...box, y: box.y + box.h - POD_CARD.noteHeight, h: POD_CARD.noteHeight }

  return [
    fillBox(box, { fill: getColour('etcd') }),
    createLabel(box.x + 2 * CARD.padding, box.y + POD_CARD.baseline, number, { ...style, size: POD_CARD.numberSize }),
    ...drawPodMark(box.x + box.w - POD_CARD.inset, box.y + POD_CARD.middle, POD_CARD.radius, pod, true),
    centreLabel(noteBox, note, { ...style, size: 22 }),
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

function getCardHeight({ labels, pod }: StoredRevision): number {
  if (pod) return POD_CARD.h
  return labels ? CARD.h : PLACEHOLDER.h
}

/** The last revisions, as many as fit. */
function listVisibleRevisions(revisions: readonly StoredRevision[], height: number): readonly StoredRevision[] {
  const neededHeight = revisions.reduce((total, revision) => total + getCardHeight(revision) + CARD.gap, 0)
  return neededHeight <= height ? revisions : listVisibleRevisions(revisions.slice(1), height)
}

export function layOutCards({ canvas, step, layout: { etcd } }: WatchContext): (StoredRevision & { box: Box })[] {
  // A phone has no room for a command's placeholders.
  const revisions = step.stored.filter(({ labels }) => labels || !canvas.isPortrait || step.command === undefined)

  let y = etcd.y + CARDS_TOP
  return listVisibleRevisions(revisions, etcd.h - CARDS_TOP).map(revision => {
    const box = createBox(etcd.x + CARD.margin, y, etcd.w - 2 * CARD.margin, getCardHeight(revision))
    y += box.h + CARD.gap
    return { ...revision, box }
  })
}

export function drawEtcd(context: WatchContext): void {
  const { canvas, step, times } = context
  const cards = layOutCards(context)
  const latest = cards.findLast(({ labels }) => labels)

  const isActive = times.stored !== undefined || times.reported !== undefined
  const arrival = times.stored !== undefined && slideIn(0, -CARD.slideDistance, times.stored)
  const scrolling = step.command !== undefined && morph(LEAD)

  function drawCard(card: StoredRevision, box: Box): Shape[] {
    if (card.pod) return drawPodRevision(box, card, card.pod)
    return card.labels ? drawRevision(box, card, card === latest, isActive) : drawPlaceholder(box, card.number)
  }

  for (const card of cards) {
    // The talk's placeholders come before its write.
    const isArriving = card === latest || (!card.labels && step.command !== undefined)
    canvas.add(`etcd/${card.id}`, card.box, drawCard(card, card.box), (isArriving && arrival) || scrolling)
  }
}
