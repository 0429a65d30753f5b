/** What the cluster believes about a node, above what is true. */
import type { Motion, Tween } from '../../drawing-pieces.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { CardStyle } from '../board-cards.ts'
import type { StopwatchReading } from '../stopwatch.ts'
import type { FailureStep } from './step.ts'
import { createCross, createPath, edge, getColour, ink, paper, raised, red } from '../../shapes.ts'
import { drawCard, drawPod, drawPodCard, getCardFace, READY } from '../board-cards.ts'
import { centreLabel, createBox, fillBox, getCentre, getSquare, measureLabel } from '../chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, popIn, TRIP, wipe } from '../motion-presets.ts'
import { drawHeader, TAB_HEIGHT } from '../notice-board.ts'
import { addMessage } from './arrows.ts'
import { addVisitors } from './balanced-traffic.ts'
import { addBoard } from './cards.ts'
import { addMachine, addStopwatch, drawMachine } from './shared-parts.ts'
import { addText, formatSeconds } from './step.ts'

const BEAT_COUNT = 3
/** In ms: from one heartbeat to the next, and the wait after the power cut. */
const BEAT_MS = 1300
const SILENCE = { start: LEAD + TRIP, duration: 2400 }
/** Where the heartbeats turn up towards the Node's card. */
const CORNER_X = 42

const alive = getColour('kubelet')

/** Where the jar is on a Node's card. */
export function getNodeJarBox(card: Box): Box {
  const face = getCardFace(card, { kind: 'Node', status: READY })
  if (face.h < 100) return createBox(face.x + 72, face.y + 14, face.w - 86, face.h - 26)

  return createBox(face.x + 24, face.y + 48, face.w - 48, face.h - 66)
}

export function drawNodeCard({ chart }: FailureStep, box: Box, style: CardStyle): Shape[] {
  const jar = getNodeJarBox(box)
  const [walls] = drawMachine(chart.node, jar)
  const name = centreLabel(jar, chart.node, { size: jar.h > 60 ? 30 : 24, weight: 700 })

  return drawCard(box, { kind: 'Node', ...style }, [...walls!.shapes, name])
}

export function readSilence(step: FailureStep, seconds: number): StopwatchReading {
  const isLate = seconds > step.chart.period
  return {
    value: formatSeconds(step, seconds),
    note: step.t('silence'),
    arc: [0, Math.min(1, seconds / step.chart.unknownAt)],
    colour: isLate ? red : alive,
    valueColour: isLate ? red : ink,
  }
}

/** Both layers, without what changes in the machine. */
function addLayers(step: FailureStep): void {
  const { canvas, t } = step
  const { board, node, pod, machine } = step.layout.silence

  addBoard(step, board, t('believed'))
  canvas.add('card/node', node, drawNodeCard(step, node, { status: READY }))
  canvas.add(`card/${step.chart.pod}`, pod, drawPodCard(pod, step.chart.pod, 'ready', { kind: 'Pod', status: READY }))

  const style = { size: 21, weight: 700, fill: paper }
  const tab = createBox(CORNER_X + 22, machine.y - TAB_HEIGHT, measureLabel(t('actual'), style) + 24, TAB_HEIGHT)
  canvas.add('machine', machine, [
    drawHeader(tab, edge),
    centreLabel(tab, t('actual'), style),
    fillBox(machine, { r: 10, fill: raised, stroke: edge, width: 2.5 }),
  ])
}

function addJar(step: FailureStep, motion: Motion | false): void {
  const { canvas, chart } = step
  const { jar } = step.layout.silence
  const isLost = chart.stage === 'silent'
  const [x, y] = getCentre(jar)

  addMachine(step, drawMachine(chart.node, jar, {}, isLost), () => motion)

  const pod = drawPod([x, y - 3], 44, chart.pod, chart.stage === 'healthy' ? 'ready' : 'lost')
  canvas.add(`pod/${chart.pod}`, jar, [pod, isLost ? createCross(x + 38, y - 30, 15) : []], motion)
}

/** The line from the jar to the corner, and the box of its label. */
function layOutPulse({ layout }: FailureStep): { box: Box; y: number; label: Box } {
  const { jar } = layout.silence
  const box = createBox(CORNER_X, jar.y + 10, jar.x - CORNER_X, 80)

  return { box, y: box.y + box.h / 2, label: createBox(box.x, box.y + box.h, box.w, 30) }
}

const traceBeat = (x: number) => `H${Math.round(x)}l10 -36l13 60l10 -24`

function addHeartbeats(step: FailureStep): void {
  const { box, y, label } = layOutPulse(step)
  const beats = Array.from({ length: BEAT_COUNT }, (_, beat) =>
    traceBeat(box.x + 24 + (beat * (box.w - 20)) / BEAT_COUNT),
  )
  const line = createPath(`M${box.x} ${y}${beats.join('')}H${box.x + box.w}`, { stroke: alive, width: 5 })

  // Each dot arrives as the stopwatch resets.
  const { node } = step.layout.silence
  const dot = getSquare([box.x, y], 12)
  const overlays = beats.slice(1).map((_, beat) => {
    const end = LEAD + (beat + 1) * BEAT_MS
    const corner = end - CHANGE
    const trip: Tween[] = [
      ['transform', `translate(${box.w}px, 0px)`, 'none', corner - TRIP, corner, 'linear'],
      ['transform', 'none', `translate(0px, ${node.y + node.h - y}px)`, corner, end, 'linear'],
    ]
    return createOverlay(
      dot,
      [fillBox(dot, { r: 12, fill: ink, stroke: alive, width: 4 })],
      [corner - TRIP, end],
      trip,
      CHANGE,
    )
  })

  step.canvas.add('pulse', box, [line], { overlays })
  addText(step, 'pulse/label', label, step.t('heartbeat'), { size: 24, fill: alive })
}

function addRenewal(step: FailureStep): void {
  const { node } = step.layout.silence
  addMessage(step, 'writes', `M${CORNER_X} ${layOutPulse(step).y}V${node.y + node.h + 2}`, LEAD)
}

export function drawHeartbeats(step: FailureStep): void {
  const { period } = step.chart

  addLayers(step)
  addJar(step, false)
  addHeartbeats(step)
  addRenewal(step)
  addVisitors(step)

  addStopwatch(step, 'silence', step.layout.silence.stopwatch, {
    read: seconds => readSilence(step, seconds === BEAT_COUNT * period ? period : seconds % period),
    seconds: [0, BEAT_COUNT * period],
    start: LEAD,
    duration: BEAT_COUNT * BEAT_MS,
  })
}

export function drawPowerCut(step: FailureStep): void {
  const { canvas, chart, t } = step
  const { pod, machine, stopwatch } = step.layout.silence
  const { box, y, label } = layOutPulse(step)
  const end = box.x + 72

  addLayers(step)
  addJar(step, fadeIn(LEAD))

  const lastBeat = createPath(`M${box.x - 16} ${y}${traceBeat(box.x + 24)}H${end}`, { stroke: alive, width: 5 })
  const flat = [
    createPath(`M${end} ${y}H${box.x + box.w}`, { stroke: red, width: 5 }),
    createPath(`M${end} ${y}h0.1`, { stroke: red, width: 15 }),
  ]
  canvas.add('pulse', box, [lastBeat], fadeIn(LEAD))
  canvas.add('pulse/flat', box, flat, wipe('left', LEAD))
  addText(step, 'pulse/label', label, t('no-power'), { size: 24, fill: red }, fadeIn(LEAD))
  addVisitors(step, SILENCE.start)

  const sign = getSquare([pod.x + pod.w / 2 + 70, machine.y - 22], 20)
  const strokes = `M${sign.x + 2} ${sign.y + 14}h36m0 12h-36m9 11l18 -34`
  canvas.add('mismatch', sign, [createPath(strokes, { stroke: red, width: 4.5 })], popIn(SILENCE.start + TRIP))

  addStopwatch(step, 'silence', stopwatch, {
    read: seconds => readSilence(step, seconds),
    seconds: [chart.previous, chart.now],
    ...SILENCE,
  })
}
