/** The cluster notices the silence, and takes the pod out of its Service. */
import type { Box, Shape } from '../../shapes.ts'
import type { FailureStep } from './step.ts'
import { dim, drawLid } from '../../jars/draw-jar.ts'
import { createCross, getColour, red, served } from '../../shapes.ts'
import { drawCard, drawPod, drawPodCard, getCardFace, READY } from '../board-cards.ts'
import { createBox, drawText, fillBox, getCentre } from '../chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, slideIn } from '../motion-presets.ts'
import { ARROW_MS, getRouteBox } from '../routes.ts'
import { drawSuccessBadge, drawTraffic } from '../visitors.ts'
import { drawNeedle, drawWheel } from '../wheel.ts'
import { addActor, addMessage } from './arrows.ts'
import { addBalancer } from './balanced-traffic.ts'
import { addBoard, addCard, getUnreadyStatus } from './cards.ts'
import { addAlarm, addMachine, addStopwatch, drawMachine } from './shared-parts.ts'
import { drawNodeCard, getNodeJarBox, readSilence } from './silence.ts'
import { addText, MOVED } from './step.ts'

/** In ms: when a step's first and second messages leave. */
const FIRST = MOVED + LEAD
const SECOND = FIRST + ARROW_MS + CHANGE
const NOT_READY = { text: 'NotReady', colour: red, isSolid: true }

const controllerColour = getColour('kube-controller-manager')

function drawTaintLid({ t }: FailureStep, card: Box): { box: Box; shapes: Shape[] } {
  const jar = getNodeJarBox(card)
  const box = createBox(card.x + 10, jar.y - 38, card.w - 20, 40)

  return { box, shapes: drawLid({ texts: [t('taint-effect'), t('taint')] }, box) }
}

export function drawTaint(step: FailureStep): void {
  const { canvas, chart, layout, t } = step
  const { board, node, pod, actor, write, stopwatch, note } = layout.taint
  const written = FIRST + ARROW_MS

  addStopwatch(step, 'silence', stopwatch, {
    read: seconds => readSilence(step, seconds),
    seconds: [chart.previous, chart.now],
    start: MOVED,
    duration: 100,
    from: layout.silence.stopwatch,
  })
  addAlarm(step, stopwatch, red, MOVED + 100)

  addBoard(step, board)
  addActor(step, 'node-lifecycle-controller', actor, canvas.t('node-lifecycle-controller'))
  addMessage(step, 'writes', write, FIRST)

  addCard(step, 'node', node, drawNodeCard(step, node, { status: NOT_READY, border: controllerColour }), {
    from: layout.silence.node,
    change: [drawNodeCard(step, node, { status: READY }), written],
  })
  const lid = drawTaintLid(step, node)
  canvas.add('lid', lid.box, lid.shapes, slideIn(0, -40, written + CHANGE))

  const style = { kind: 'Pod', status: getUnreadyStatus(step), border: controllerColour }
  addCard(step, chart.pod, pod, drawPodCard(pod, chart.pod, 'unready', style), {
    from: layout.silence.pod,
    change: [drawPodCard(pod, chart.pod, 'ready', { kind: 'Pod', status: READY }), written + 3 * CHANGE],
  })

  const explanation = [
    drawText({ ...note, h: 32 }, chart.unreachable?.effect ?? '', { size: 26 }),
    drawText({ ...note, y: note.y + 32, h: note.h - 32 }, t('no-execute'), { weight: 500 }),
  ]
  canvas.add('note', note, explanation, fadeIn(written + CHANGE))
}

function drawSliceCard({ chart, pods, layout }: FailureStep, isUpdated: boolean, border?: string): Shape[] {
  const { slice } = layout.endpoints
  const style = { kind: 'EndpointSlice', border }
  const face = getCardFace(slice, style)
  const height = (face.h - 8) / pods.length

  const rows = pods.flatMap(({ name }, index) => {
    const row = createBox(face.x, face.y + 4 + index * height, face.w, height)
    const [x, y] = getCentre(row)
    if (name !== chart.pod || !isUpdated)
      return [...drawPod([x - 42, y], 29, name, 'ready'), ...drawSuccessBadge(x + 42, y, 19)]

    const tint = fillBox(row, { r: 0, fill: getColour('failure', 'soft') })
    return [tint, ...drawPod([x - 42, y], 29, name, 'unready'), ...createCross(x + 42, y, 24)]
  })
  return drawCard(slice, style, rows)
}

export function drawEndpoints(step: FailureStep): void {
  const { canvas, chart, layout, t } = step
  const { board, pod, slice, actor, watch, watchLabel, write } = layout.endpoints
  const { node } = layout.taint

  addBoard(step, board)
  if (!canvas.isPortrait) {
    const tainted = [...drawNodeCard(step, node, { status: NOT_READY }), ...drawTaintLid(step, node).shapes]
    canvas.add('card/node', node, dim(tainted))
  }

  const style = { kind: 'Pod', status: getUnreadyStatus(step), border: getColour('kube-apiserver') }
  addCard(step, chart.pod, pod, drawPodCard(pod, chart.pod, 'unready', style), { from: layout.taint.pod })
  addCard(step, 'slice', slice, drawSliceCard(step, true, controllerColour), {
    change: [drawSliceCard(step, false), SECOND + ARROW_MS],
  })

  addActor(step, 'endpointslice-controller', actor, canvas.t('rules.controller'))
  addMessage(step, 'wakes', watch, FIRST, { box: watchLabel, text: t('watch') })
  addMessage(step, 'writes', write, SECOND)
}

/** Each pod in its machine, with the visitors that the wheel sends it. */
function addBackends(step: FailureStep, written: number): void {
  const { canvas, chart, pods } = step
  const { jar, jarPitch, lanes } = step.layout.rules

  for (const [index, { name, node }] of pods.entries()) {
    const box = { ...jar, x: jar.x + index * jarPitch }
    const isLost = name === chart.pod
    addMachine(step, drawMachine(node, box, {}, isLost), () => fadeIn(MOVED))

    const pod = drawPod(getCentre(box), Math.round(0.43 * box.h), name, isLost ? 'lost' : 'ready')
    const lane = lanes[index]!
    const laneBox = getRouteBox(lane)
    const errors = [...drawTraffic(lane, red), ...createCross(getCentre(box)[0], box.y - 8, 14)]
    const overlays = isLost ? [createOverlay(laneBox, errors, [MOVED, written], [], CHANGE)] : []

    canvas.add(`pod/${name}`, box, pod, { ...fadeIn(MOVED), overlays })
    if (!isLost) canvas.add(`lane/${name}`, laneBox, drawTraffic(lane), fadeIn(MOVED))
  }
}

export function drawRules(step: FailureStep): void {
  const { canvas, chart, layout, pods, t } = step
  const { board, actor, watch, write, wheel, balancer, arrivals, visitorsLabel } = layout.rules
  const written = SECOND + ARROW_MS

  addBoard(step, board)
  canvas.add('card/slice', layout.endpoints.slice, drawSliceCard(step, true, getColour('kube-apiserver')))
  addActor(step, 'kube-proxy', actor, 'kube-proxy')
  addMessage(step, 'wakes', watch, FIRST)
  addMessage(step, 'writes', write, SECOND)

  addBackends(step, written)
  canvas.add('arrivals', getRouteBox(arrivals), drawTraffic(arrivals), fadeIn(MOVED))
  addBalancer(step, balancer, fadeIn(MOVED))
  const style = { size: canvas.isPortrait ? 18 : 22, fill: served }
  addText(step, 'arrivals/label', visitorsLabel, t('answered'), style, fadeIn(written + CHANGE))

  const names = pods.map(({ name }) => name)
  const centre = getCentre(wheel)
  const draw = (labels: readonly string[]) => [
    ...drawWheel(centre, wheel.w / 2, labels),
    ...drawNeedle({ wheel: centre, radius: wheel.w / 2 }, labels === names ? 24 : 56),
  ]
  const overlays = [createOverlay(wheel, draw(names), [MOVED, written], [], 2 * CHANGE)]
  canvas.add('wheel', wheel, draw(chart.backends), { ...fadeIn(written, 0), overlays })

  const title = createBox(wheel.x - 24, wheel.y - 32, wheel.w + 48, 28)
  addText(step, 'wheel/name', title, canvas.t('rules.name'), { size: 21, fill: getColour('kube-proxy') }, fadeIn(MOVED))
}
