import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createPart,
  createText,
  defineIllustration,
  getColour,
  getMessages,
  measureText,
  paper,
  red,
  round,
  showBetween,
  soft,
} from '#kubernetes/drawing'
import {
  drawHexagon,
  drawName,
  drawPanel,
  drawRoute,
  drawTile,
  getSolidPaint,
  getTintedPaint,
  PENDING_PAINT,
} from './component-shapes.ts'
import { drawIcon } from './icons.ts'
import { drawLoopArc, getPhasePoint } from './loop-ring.ts'
import { drawBold, drawCentredLines, joinLines } from './shapes.ts'

/** The labels of the pods that exist, and of those that the controller creates. Without either, pods have no letters. */
export interface LoopPods {
  there?: readonly string[]
  writes?: readonly string[]
}

/** `watch` and `write` are arrows, and `created` is the middle of the pods on the second. */
const LANDSCAPE_LAYOUT = {
  server: { x: 1, y: 22, w: 282, h: 362 },
  desired: { x: 13, y: 68, w: 258, h: 144 },
  current: { x: 13, y: 228, w: 258, h: 144 },
  ring: [660, 192] as Point,
  watch: [
    [290, 101],
    [468, 101],
  ] as Point[],
  watchLabel: [372, 76] as Point,
  write: [
    [588, 340],
    [285, 340],
  ] as Point[],
  created: [418, 340] as Point,
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  server: { x: 1, y: 22, w: 558, h: 202 },
  desired: { x: 13, y: 68, w: 258, h: 144 },
  current: { x: 289, y: 68, w: 258, h: 144 },
  ring: [196, 424],
  watch: [
    [50, 230],
    [50, 306],
  ],
  watchLabel: [96, 254],
  write: [
    [268, 572],
    [530, 572],
    [530, 226],
  ],
  created: [408, 572],
}

type LoopContext = typeof LANDSCAPE_LAYOUT & { t: MessageFormatter; total: number }

const RADIUS = 148
const PHASES = ['observes', 'compares', 'acts']
const ROW_WIDTH = 234
const CONTROLLER = 'replicaset-controller'
const hue = getColour(CONTROLLER)
const desiredColour = getColour('kubectl')
const currentColour = getColour('kubelet')

function getSlot([x, y]: Point, index: number, count: number): { centre: Point; r: number } {
  const pitch = Math.min(76, ROW_WIDTH / count)
  return { centre: [round(x + (index - (count - 1) / 2) * pitch), y], r: round(Math.min(37, pitch * 0.54)) }
}

const getRowCentre = ({ x, y, w }: Box): Point => [x + w / 2, y + 95]

function drawPodRow(row: Point, labels: readonly string[], count: number, paint = PENDING_PAINT): Shape[] {
  const isCrowded = labels.some(label => measureText(label, 20, 700) > ROW_WIDTH / count)

  return labels.flatMap((label, index) => {
    const zigzag = index % 2 === 0 ? -12 : 12
    const { centre, r } = getSlot([row[0], row[1] + (isCrowded ? zigzag : 0)], index, count)
    return drawHexagon(centre, r, label, paint, label.length > 2 || r < 24 ? 20 : 26)
  })
}

function drawCount({ x, y, w }: Box, count: number, fill: string): Shape {
  return createText(x + w - 14, y + 44, String(count), { anchor: 'end', size: 42, weight: 750, fill })
}

function drawServer({ server, desired, current, watch, watchLabel, t, total }: LoopContext): IllustrationPart {
  const api = getTintedPaint('kube-apiserver')
  const numbers = Array.from({ length: total }, (_, index) => String(index + 1))
  const drawState = (box: Box, key: string, colour: string) => [
    drawPanel(box, { fill: paper, stroke: colour }),
    createText(box.x + 14, box.y + 37, t(key), { size: 23, weight: 700, fill: colour }),
  ]

  return createPart('server', [
    drawPanel(server, api),
    drawName('kube-apiserver', [server.x + server.w / 2, server.y + 24], joinLines(t('api-server')), api.text, 23),
    drawState(desired, 'desired', desiredColour),
    drawCount(desired, total, desiredColour),
    drawPodRow(getRowCentre(desired), numbers, total, getTintedPaint('kubectl')),
    drawState(current, 'current', currentColour),
    drawRoute(watch, api.text, { width: 6, dotted: true }),
    drawBold(...watchLabel, t('notifies'), 21, api.text),
  ])
}

function drawCurrentPods({ current, total }: LoopContext, labels: readonly string[]): Shape[] {
  return [drawCount(current, labels.length, currentColour), ...drawPodRow(getRowCentre(current), labels, total)]
}

function drawPhase({ ring, t }: LoopContext, phase: number, isActive = true): IllustrationPart {
  const [x, y] = getPhasePoint(ring, RADIUS, phase)
  const paint = { stroke: hue, ...(isActive ? getSolidPaint(CONTROLLER) : { fill: paper, text: hue }) }
  const shapes = drawTile({ x: x - 72, y: y - 23, w: 144, h: 46 }, t(PHASES[phase]!), paint, { size: 25, r: 23 })

  return createPart(`phase-${phase}`, shapes)
}

/** The arcs before `litCount` are lit. */
function drawRing(context: LoopContext, litCount: number, activePhase?: number): IllustrationPart[] {
  const { ring, t } = context
  const arcs = PHASES.map((_, phase) =>
    createPart(`arc-${phase}`, drawLoopArc(ring, RADIUS, phase, hue), { opacity: phase < litCount ? 1 : 0.28 }),
  )
  const name = drawCentredLines(ring[0], ring[1] - 38, joinLines(t('controller')), { weight: 600, fill: soft })

  return [
    ...arcs,
    ...PHASES.map((_, phase) => drawPhase(context, phase, phase === activePhase)),
    createPart('name', name),
  ]
}

function drawObservation({ ring: [x, y], t, total }: LoopContext, count: number): IllustrationPart {
  return createPart('observation', [
    drawBold(x - 56, y + 10, String(total), 56, desiredColour),
    drawBold(x - 56, y + 56, t('desired-count'), 22, desiredColour),
    drawCentredLines(x, y + 18, t('versus'), { size: 26, fill: soft }),
    drawBold(x + 56, y + 10, String(count), 56, currentColour),
    drawBold(x + 56, y + 56, t('current-count'), 22, currentColour),
  ])
}

function drawSum({ ring: [x, y], t, total }: LoopContext, count: number): IllustrationPart {
  const colours = [desiredColour, hue, currentColour, hue, hue]
  const terms = [total, '−', count, '=', total - count].map((term, index) =>
    drawBold(x + (index - 2) * 48, y + 10, String(term), total > 9 ? 40 : 56, colours[index]),
  )
  return createPart(`sum-${count}`, [...terms, drawBold(x, y + 58, t('missing', { count: total - count }), 22, hue)])
}

function drawCreation({ write, created, t }: LoopContext, labels: readonly string[], turn: number): IllustrationPart[] {
  if (labels.length === 0) return []

  const shapes = [
    drawRoute(write, hue, { width: 8 }),
    drawPodRow(created, labels, labels.length),
    drawBold(created[0], created[1] - 56, t('creates', { count: labels.length }), 22, hue),
  ]
  return [createPart(`creation-${turn}`, shapes, { comes: 'left', turn })]
}

/** The pods land and a lap finds nothing to do. Then one is deleted, and the next lap replaces it. */
function drawRepetition(context: LoopContext, there: readonly string[], writes: readonly string[]): IllustrationFrame {
  const { current, total, t } = context
  const all = [...there, ...writes]
  const left = all.slice(0, -1)
  const { centre, r } = getSlot(getRowCentre(current), left.length, total)
  const landed = createPart('landed', drawPodRow(getRowCentre(current), all, total), {
    comes: there.length === 0 ? { from: 'translate(276px, 17px)' } : undefined,
  })

  return {
    parts: [
      drawServer(context),
      ...drawRing(context, PHASES.length, 2),
      createPart('after-deletion', [drawCurrentPods(context, left), drawIcon('bin', centre, 1.2 * r, red)], {
        turn: 8,
      }),
      { ...drawSum(context, left.length), id: 'last-sum', turn: 11 },
      ...drawCreation(context, [t('pod')], 14),
    ],
    overlays: [
      showBetween(0, 8, landed),
      showBetween(0, 2, createPart('count', [drawCount(current, there.length, currentColour)])),
      showBetween(2, 8, createPart('count', [drawCount(current, total, currentColour)])),
      showBetween(0, 13, drawPhase(context, 2, false)),
      showBetween(0, 4, drawSum(context, there.length)),
      showBetween(2, 4, drawPhase(context, 0)),
      showBetween(4, 7, drawPhase(context, 1)),
      showBetween(4, 11, drawSum(context, total)),
      showBetween(9, 11, drawPhase(context, 0)),
      showBetween(11, 13, drawPhase(context, 1)),
    ],
    isPrinted: true,
  }
}

/** A control loop: observe, compare, act, and repeat. */
export function drawControlLoop(language: Language, pods: LoopPods, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.control-loop', language)
  const { there = [], writes = ['A', 'B', 'C'].map(letter => (pods.there ? letter : t('pod'))) } = pods
  const total = there.length + writes.length
  const context = { ...(isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT), t, total }

  const state = [drawServer(context), createPart('current', drawCurrentPods(context, there))]
  const gaps = writes.map((_, index) => {
    const { centre } = getSlot(getRowCentre(context.current), there.length + index, total)
    return drawBold(...centre, '?', 40, hue)
  })
  const difference = [{ ...drawSum(context, there.length), turn: 1 }, createPart('gaps', gaps, { turn: 2 })]
  const acting = {
    parts: [...state, ...drawRing(context, 2, 2), ...difference, ...drawCreation(context, writes, 1)],
    isPrinted: true,
  }

  return [
    { parts: [...state, ...drawRing(context, 0, 0), drawObservation(context, there.length)] },
    { parts: [...state, ...drawRing(context, 1, 1), ...difference], isPrinted: true },
    acting,
    total > 0 ? drawRepetition(context, there, writes) : { parts: acting.parts },
  ]
}

export default defineIllustration({
  clicks: 3,
  portraitBox: [-2, 18, 564, 596],
  draw: (language, isPortrait, pods: LoopPods) => drawControlLoop(language, pods, isPortrait),
})
