/** The replacement gets a node, and starts there. */
import type { Jar, JarPart } from '../../jars/jar-types.ts'
import type { Shape } from '../../shapes.ts'
import type { FailureStep } from './step.ts'
import { dim } from '../../jars/draw-jar.ts'
import { getColour, served, soft } from '../../shapes.ts'
import { drawPod, drawPodCard, READY } from '../board-cards.ts'
import { createLabel, getCentre, HIGHLIGHT, measureLabel } from '../chart-builder.ts'
import { CHANGE, fadeIn, LEAD, popIn } from '../motion-presets.ts'
import { ARROW_MS } from '../routes.ts'
import { addActor, addMessage } from './arrows.ts'
import { addBoard, addCard } from './cards.ts'
import { drawPendingCard } from './eviction.ts'
import { addClue, addMachine, drawMachine, drawRays } from './shared-parts.ts'
import { MOVED, MOVING } from './step.ts'

/** In ms, from one node's verdict to the next. */
const VERDICT_MS = 300
const RAY_ANGLES = [0, 30, 150, 180, 210, 240, 270, 300, 330]

/** Less than `dim`, since these pods still serve the visitors. */
function fade(shapes: readonly Shape[]): Shape[] {
  return shapes.map(shape => (shape.is === 'text' ? shape : { ...shape, opacity: 0.65 }))
}

/** The earlier replicas, as cards and in their machines. `getVerdictTime` is missing once the scheduler is done. */
function addReplicas(step: FailureStep, getVerdictTime?: (index: number) => number): void {
  const { canvas, chart, pods, layout, t } = step
  const { board, cards, jars } = layout.placement

  for (const [index, { name, node }] of pods.entries()) {
    const isLost = name === chart.pod
    const isFull = getVerdictTime && chart.fullNodes.includes(node)
    const jar = jars[index]!
    const options: Partial<Jar> = {
      lids: isLost && getVerdictTime ? [{ texts: [t('taint')] }] : [],
      verdict: isFull ? { kind: 'neutral', texts: [canvas.t('jar.full')] } : undefined,
    }
    const getMotion = ({ role }: JarPart) => fadeIn(role === 'verdict' ? getVerdictTime!(index) : MOVING)
    const radius = Math.round(0.42 * Math.min(jar.w, jar.h))
    const parts = drawMachine(node, jar, options, isLost)
    const dimmed = parts.map(part =>
      part.role === 'walls' || part.role === 'name' ? { ...part, shapes: fade(part.shapes) } : part,
    )

    addMachine(step, dimmed, getMotion)
    canvas.add(
      `pod/${name}`,
      jar,
      fade(drawPod(getCentre(jar), radius, name, isLost ? 'lost' : 'ready')),
      fadeIn(MOVING),
    )
  }

  addBoard(step, board)
  for (const [index, { name }] of pods.entries()) {
    const isLost = name === chart.pod
    const status = canvas.isPortrait ? undefined : { text: isLost ? 'Terminating' : 'Ready', colour: soft }
    const card = drawPodCard(cards[index]!, name, isLost ? 'terminating' : 'ready', { status })
    addCard(step, name, cards[index]!, dim(card), { from: layout.count.cards[index] })
  }
}

function listRunningPods({ canvas }: FailureStep) {
  return canvas.frame.nodes!.flatMap(node => node.pods ?? []).filter(({ state }) => state === 'running')
}

function addStartedPod({ canvas, chart, layout }: FailureStep, start: number): void {
  const { name } = chart.replacement!
  const jar = layout.placement.jars.at(-1)!

  canvas.add(`pod/${name}`, jar, drawPod(getCentre(jar), 45, name, 'ready'), popIn(start))
}

export function drawBinding(step: FailureStep): void {
  const { canvas, chart, layout, pods, t } = step
  const { cards, jars, scheduler, watch, write, writeLabel, clue } = layout.placement
  const { name, node = '' } = chart.replacement!
  const notified = MOVED + CHANGE + ARROW_MS
  const found = notified + pods.length * VERDICT_MS
  const sent = found + 3 * CHANGE

  addReplicas(step, index => notified + index * VERDICT_MS)
  addActor(step, 'kube-scheduler', scheduler, t('scheduler'))
  addMessage(step, 'wakes', watch, MOVED + CHANGE)

  const room: Partial<Jar> = {
    capacity: { resource: 'cpu', amount: chart.spare.cpu, text: '' },
    highlightsFree: true,
    verdict: { kind: 'passed', texts: [canvas.t('jar.fits')] },
  }
  addMachine(step, drawMachine(node, jars.at(-1)!, room), ({ role }) => fadeIn(role === 'verdict' ? found : MOVED))
  addClue(step, 2, clue, t('spare', { count: chart.spare.cpu }), found + CHANGE)

  const card = cards.at(-1)!
  const colour = getColour('kube-scheduler')
  const bound = drawPodCard(card, name, 'pending', { status: { text: node, colour, isSolid: true }, border: colour })
  addMessage(step, 'writes', write, sent, { box: writeLabel, text: t('binds') })
  addCard(step, name, card, bound, {
    from: layout.count.replacement,
    change: [drawPendingCard(step, card), sent + ARROW_MS],
  })
}

function addCopies(step: FailureStep, start: number): void {
  const { canvas, chart, layout, t } = step
  const { copies } = layout.placement
  const share = t('share', { count: listRunningPods(step).length, total: chart.desiredReplicas })
  const style = { size: 30, weight: 500 }
  const x = copies.x + copies.w - measureLabel(t('copies'), style) - 4

  const shapes = [
    createLabel(x - 10, copies.y + 30, share, { ...style, weight: 750, fill: served, anchor: 'end' }),
    createLabel(x, copies.y + 30, t('copies'), style),
  ]
  canvas.add('copies', copies, shapes, fadeIn(start))
}

export function drawStart(step: FailureStep): void {
  const { canvas, chart } = step
  const { cards, jars, kubelet, kubeletWatch, start, report } = step.layout.placement
  const { name, node = '' } = chart.replacement!
  const asked = MOVED + ARROW_MS + CHANGE
  const started = asked + ARROW_MS
  const reported = started + LEAD + ARROW_MS

  addReplicas(step)
  addActor(step, 'kubelet', kubelet, 'kubelet')
  addMessage(step, 'wakes', kubeletWatch, MOVED)
  addMessage(step, 'asks', start, asked)

  const jar = jars.at(-1)!
  const centre = getCentre(jar)
  addMachine(step, drawMachine(node, jar), () => false)
  // The spare CPUs stay until the pod takes them.
  canvas.add(`machine/${node}/free`, jar, [], fadeIn(started))
  addStartedPod(step, started)
  canvas.add(
    'rays',
    jar,
    [drawRays(centre, 52, canvas.isPortrait ? RAY_ANGLES.slice(5, 8) : RAY_ANGLES, HIGHLIGHT.fill)],
    popIn(started + CHANGE / 2),
  )

  const card = cards.at(-1)!
  addMessage(step, 'writes', report, started + LEAD)
  canvas.add(
    `card/${name}`,
    card,
    drawPodCard(card, name, 'ready', { status: READY, border: served }),
    fadeIn(reported),
  )
  addCopies(step, reported + CHANGE)
}
