/** The pod counts as a replica until its toleration runs out. Only then is one missing. */
import type { Point } from '#base/geometry'
import type { Tween } from '../../drawing-pieces.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { CardStyle } from '../board-cards.ts'
import type { StopwatchReading } from '../stopwatch.ts'
import type { FailureStep } from './step.ts'
import { createPath, getColour, ink, paper, red, round, soft } from '../../shapes.ts'
import { drawCard, drawPodCard, getCardFace, READY } from '../board-cards.ts'
import { centreLabel, createBox, createLabel, fillBox, getCentre, getSquare, HIGHLIGHT } from '../chart-builder.ts'
import { drawLoopArc } from '../loop-ring.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, popIn, slideIn, TRIP } from '../motion-presets.ts'
import { ARROW_MS } from '../routes.ts'
import { drawUnreadyPod } from '../unready-pod.ts'
import { addActor, addMessage, addTrigger } from './arrows.ts'
import { addBoard, addCard, getUnreadyStatus } from './cards.ts'
import { addAlarm, addClue, addMachine, addStopwatch, drawMachine } from './shared-parts.ts'
import { formatSeconds, MOVED, MOVING, zoom } from './step.ts'

const CONTROLLER = 'replicaset-controller'
/** In ms: counting one card, the countdown, and the stillness before the pod cracks. */
const COUNT_MS = 350
const COUNTDOWN_MS = 1200
const STILLNESS_MS = 800
const TILT_DEGREES = 2.5

const controllerColour = getColour(CONTROLLER)
const podColour = getColour('kubelet')

function readToleration(step: FailureStep, secondsLeft: number): StopwatchReading {
  return {
    value: formatSeconds(step, secondsLeft),
    note: secondsLeft > 0 ? step.t('left') : undefined,
    valueColour: secondsLeft > 0 ? ink : 'var(--score-text)',
    arc: [1 - secondsLeft / step.chart.tolerationSeconds, 1],
  }
}

function getSecondsLeft({ chart }: FailureStep, now: number): number {
  return Math.max(0, Math.min(chart.tolerationSeconds, chart.unknownAt + chart.tolerationSeconds - now))
}

function getLostCardBox({ chart, pods, layout }: FailureStep): Box {
  return layout.count.cards[pods.findIndex(({ name }) => name === chart.pod)]!
}

/** Numbers the cards that count, and subtracts. Returns when the result appears, and how many pods are missing. */
function addCount(step: FailureStep, start: number): { end: number; missing: number } {
  const { canvas, chart, t } = step
  const { cards, ring } = step.layout.count
  const counted = cards.filter(card => chart.stage === 'tolerated' || card !== getLostCardBox(step))

  for (const [index, { x, y, w }] of counted.entries()) {
    const badge = getSquare([x + w - 10, y + 8], 19)
    const shapes = [
      fillBox(badge, { r: 19, fill: getColour('kubelet', 'soft'), stroke: podColour, width: 3 }),
      centreLabel(badge, String(index + 1), { size: 25, weight: 750, fill: podColour }),
    ]
    canvas.add(`count/${index}`, badge, shapes, popIn(start + index * COUNT_MS))
  }

  const desired = chart.desiredReplicas
  const missing = desired - counted.length
  const end = start + counted.length * COUNT_MS
  const [x, y] = getCentre(ring)
  const style = { anchor: 'middle', weight: 750 } as const
  const colours = [ink, controllerColour, podColour, controllerColour, controllerColour]

  const terms = [desired, '−', counted.length, '=', missing].map((term, index) =>
    createLabel(x + (index - 2) * 45, y + 13, String(term), { ...style, size: 58, fill: colours[index] }),
  )
  const legend = [
    createLabel(x - 14, y - 46, t('desired'), { anchor: 'end', weight: 650 }),
    createLabel(x, y - 46, '−', { ...style, fill: controllerColour }),
    createLabel(x + 14, y - 46, t('current'), { weight: 650, fill: podColour }),
  ]
  canvas.add('sum', ring, [terms, legend], fadeIn(end))

  const text = missing > 0 ? t('missing', { count: missing }) : t('still-counts')
  const paint = missing > 0 ? { fill: controllerColour, text: getColour(CONTROLLER, 'on') } : HIGHLIGHT
  const result = createBox(x - 92, y + 34, 184, 38)
  const pill = [
    fillBox(result, { r: 19, fill: paint.fill }),
    centreLabel(result, text, { size: 23, weight: 750, fill: paint.text, maxWidth: 166 }),
  ]
  canvas.add('sum/result', result, pill, popIn(end + CHANGE))

  return { end: end + CHANGE, missing }
}

/** The replicas' cards, and the loop that counts them. */
function addLoop(step: FailureStep, isActive: boolean): void {
  const { canvas, chart, pods } = step
  const { board, cards, ring, actor } = step.layout.count
  const entrance = isActive && fadeIn(MOVED)

  addBoard(step, board)
  for (const [index, { name }] of pods.entries()) {
    const card = drawPodCard(cards[index]!, name, 'ready', { status: { ...READY, isSolid: false } })
    if (name !== chart.pod) canvas.add(`card/${name}`, cards[index]!, card, entrance)
  }

  const colour = isActive ? controllerColour : `color-mix(in oklab, ${controllerColour} 45%, ${paper})`
  const arcs = [0, 1, 2].map(phase => drawLoopArc(getCentre(ring), ring.w / 2, phase, colour, 8))
  canvas.add('ring', ring, arcs, entrance)
  addActor(step, CONTROLLER, actor, canvas.getName(CONTROLLER), isActive)
}

export function drawToleration(step: FailureStep): void {
  const { canvas, chart, t } = step
  const { jar, trigger, stopwatch, clue, watch } = step.layout.count
  const card = getLostCardBox(step)
  const started = LEAD + CHANGE + ARROW_MS

  addLoop(step, false)
  const string = createBox(getCentre(stopwatch)[0] - 2, card.y + card.h, 4, stopwatch.y - card.y - card.h)
  canvas.add('string', string, [fillBox(string, { r: 0, fill: HIGHLIGHT.fill })])
  const style = { status: getUnreadyStatus(step), border: HIGHLIGHT.fill }
  canvas.add(`card/${chart.pod}`, card, drawPodCard(card, chart.pod, 'unready', style))

  const machine = drawMachine(chart.node, jar, { lids: [{ texts: [t('taint')] }] })
  addMachine(step, machine, ({ role }) => role === 'lid' && slideIn(0, -30, LEAD))
  addTrigger(step, trigger, ink, LEAD + CHANGE)
  addStopwatch(step, 'toleration', stopwatch, {
    read: seconds => readToleration(step, seconds),
    seconds: [chart.tolerationSeconds, getSecondsLeft(step, chart.now)],
    start: started + CHANGE,
    duration: COUNTDOWN_MS,
  })
  addClue(step, 1, clue, t('toleration'), started)

  const notified = started + CHANGE + COUNTDOWN_MS
  addMessage(step, 'wakes', watch, notified)
  addCount(step, notified + ARROW_MS)
}

/** The halves lean apart along a jagged edge. The letter stays whole. */
function drawCrackedPod([x, y]: Point, radius: number, name: string): Shape[] {
  const crack = [12, -12, 10, -12, 12, 0].map((dx, index) => `L${x + dx} ${round(y + radius * (1 - (index + 1) / 3))}`)
  const pod = drawUnreadyPod([x, y], radius, name)

  return pod.map(shape => {
    if (shape.is !== 'path') return shape

    const side = shape.stroke === red ? 1 : -1
    const d = shape.fill ? shape.d + crack.join('') : shape.d
    return { ...shape, d, transform: `translate(${9 * side}) rotate(${7 * side} ${x} ${y + radius})` }
  })
}

export function drawEviction(step: FailureStep): void {
  const { canvas, chart, layout, t } = step
  const { board, pod, stopwatch, trigger, actor, write, writeLabel } = layout.eviction
  const expired = MOVED + COUNTDOWN_MS
  const sent = expired + LEAD
  const cracked = sent + ARROW_MS + STILLNESS_MS

  addBoard(step, board)
  addStopwatch(step, 'toleration', stopwatch, {
    read: seconds => readToleration(step, seconds),
    seconds: [getSecondsLeft(step, chart.previous), getSecondsLeft(step, chart.now)],
    start: MOVED,
    duration: COUNTDOWN_MS,
    from: layout.count.stopwatch,
  })
  addAlarm(step, stopwatch, HIGHLIGHT.fill, expired)
  addTrigger(step, trigger, ink, expired)
  addActor(step, 'taint-eviction-controller', actor, canvas.getName('taint-eviction-controller'))
  addMessage(step, 'writes', write, sent, { box: writeLabel, text: t('evicts') })

  const style: CardStyle = { status: { text: 'Terminating', colour: red, isSolid: true }, border: red }
  const face = getCardFace(pod, style)
  const [x, y] = getCentre(face)
  const radius = Math.round(0.45 * face.h)
  const title = createLabel(pod.x + 18, pod.y + 38, `Pod ${chart.pod}`, { size: 26, weight: 700 })
  const whole = [
    ...drawPodCard(pod, chart.pod, 'unready', { status: getUnreadyStatus(step), border: HIGHLIGHT.fill }),
    title,
  ]
  const transform = `rotate(${TILT_DEGREES} ${getCentre(pod).join(' ')})`
  const broken = drawCard(pod, style, [title, ...drawCrackedPod([x, y], radius, chart.pod)])

  const tilt: Tween = ['transform', `rotate(${-TILT_DEGREES}deg)`, 'none', cracked, cracked + TRIP]
  canvas.add(
    `card/${chart.pod}`,
    pod,
    broken.map(shape => ({ ...shape, transform: `${transform} ${('transform' in shape && shape.transform) || ''}` })),
    {
      tweens: [...fadeIn(cracked, 0).tweens!, tilt],
      replaces: [MOVING, MOVING],
      overlays: [createOverlay(pod, whole, [MOVING, cracked], [zoom(getLostCardBox(step), pod)])],
    },
  )

  const shards = createBox(x - radius - 84, y + 40, 90, 60)
  const pieces = `M${shards.x + 48} ${shards.y}l9 19l-19 -4zm-42 42l12 -6l2 14zm28 -6l14 6l-11 9zm30 -4l16 3l-8 13z`
  canvas.add('shards', shards, [createPath(pieces, { fill: podColour, opacity: 0.6 })], slideIn(50, -40, cracked, TRIP))
}

export function drawPendingCard({ chart, t }: FailureStep, box: Box): Shape[] {
  const status = { text: t('no-node'), colour: controllerColour, isSolid: true }
  return drawPodCard(box, chart.replacement!.name, 'pending', { status, border: controllerColour })
}

export function drawCreation(step: FailureStep): void {
  const { canvas, chart, layout, t } = step
  const { replacement, watch, write, writeLabel } = layout.count
  const card = getLostCardBox(step)

  addLoop(step, true)
  const terminating = drawPodCard(card, chart.pod, 'terminating', { status: { text: 'Terminating', colour: soft } })
  addCard(step, chart.pod, card, terminating, { from: layout.eviction.pod })

  addMessage(step, 'wakes', watch, MOVED + CHANGE)
  const { end, missing } = addCount(step, MOVED + CHANGE + ARROW_MS)
  addMessage(step, 'writes', write, end + LEAD, { box: writeLabel, text: t('creates', { count: missing }) })
  canvas.add(
    `card/${chart.replacement!.name}`,
    replacement,
    drawPendingCard(step, replacement),
    popIn(end + LEAD + ARROW_MS),
  )
}
