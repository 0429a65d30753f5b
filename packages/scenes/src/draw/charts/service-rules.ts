/** A Service's EndpointSlice becomes a wheel in each node's kernel, which picks a pod for each visitor. */
import type { Translate } from '#client/translate'
import type { ServiceRulesChart } from '../../frames/chart-types.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { RulesLayout } from './service-rules-layout.ts'
import { edge, faint, getBoundingBox, getColour, served, splitInTwoLines } from '../shapes.ts'
import { drawCard, drawPod, READY } from './board-cards.ts'
import { centreLabel, createBox, createLabel, fillBox, getSquare, measureLabel } from './chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, morph, popIn, slideIn } from './motion-presets.ts'
import { drawBoardTab, drawNoticeBoard } from './notice-board.ts'
import { drawLoop, drawSleep } from './robot.ts'
import { addRoutedMessage, ARROW_MS, traceRoute } from './routes.ts'
import { layOutRules, POD_RADIUS } from './service-rules-layout.ts'
import { addVisits, listPodNames } from './service-visits.ts'
import { drawHub, drawWheel } from './wheel.ts'

const CONTROLLER = 'endpointslice-controller'
/** In px. */
const ENTRY = { radius: 25, labelOffset: 32, width: 132 }
/** How far each of the other nodes' wheels sticks out from behind the one before it, in px. */
const STACK_OFFSET = 14
/** In ms: when the step's first message has arrived, and its second. */
const ARRIVED = LEAD + ARROW_MS
const WRITTEN = ARRIVED + CHANGE + ARROW_MS

const proxyColour = getColour('kube-proxy')

function addEndpointSlice(canvas: ChartCanvas, pods: readonly string[], { board, card, entries }: RulesLayout): void {
  const tab = drawBoardTab(board, canvas.t('rules.api-server'))
  const title = centreLabel({ ...card, y: card.y + 10, h: 40 }, 'EndpointSlice', { size: 25, weight: 700 })
  canvas.add('api', getBoundingBox([tab.box, board]), [tab.shapes, drawNoticeBoard(board), drawCard(card, {}, [title])])

  for (const [index, pod] of pods.entries()) {
    const [x, y] = entries[index]!
    const status = createLabel(x + ENTRY.labelOffset, y + 8, READY.text, { size: 23, weight: 700, fill: served })
    const box = { ...getSquare([x, y], ENTRY.radius), w: ENTRY.width }
    const shapes = [drawPod([x, y], ENTRY.radius, pod, 'ready'), status]
    canvas.add(`endpoint/${pod}`, box, shapes, fadeIn(ARRIVED + index * CHANGE))
  }
}

function addController(canvas: ChartCanvas, { controller, routes }: RulesLayout): void {
  const name = splitInTwoLines(canvas.t('rules.controller'))

  canvas.add(CONTROLLER, controller, drawLoop(CONTROLLER, controller, name, 'acting'))
  addRoutedMessage(canvas, canvas.messages[0]!, routes.list, traceRoute(routes.list, LEAD))
}

function addMissingWheel(canvas: ChartCanvas, { wheel, radius }: RulesLayout): void {
  const box = getSquare(wheel, radius)
  const mark = centreLabel(box, '?', { size: 96, weight: 750, fill: edge })

  canvas.add('wheel', box, [fillBox(box, { r: radius, stroke: faint, width: 3 }), mark])
}

function addWheels(canvas: ChartCanvas, pods: readonly string[], { wheel, radius, note }: RulesLayout): void {
  const box = getSquare(wheel, radius)
  const paint = { r: radius, fill: getColour('kube-proxy', 'soft'), stroke: proxyColour, width: 2.5 }

  for (const depth of [2, 1]) {
    const behind = { ...box, x: box.x + depth * STACK_OFFSET }
    const disc = fillBox(behind, { ...paint, opacity: 1 - 0.3 * depth })
    canvas.add(`wheel/${depth}`, behind, [disc], slideIn(box.x - behind.x, 0, WRITTEN + CHANGE))
  }

  const slices = drawWheel(wheel, radius, pods, { isClockwise: true }).filter(shape => shape.is !== 'text')
  canvas.add('wheel', box, [slices, drawHub(wheel)], { ...popIn(WRITTEN), replaces: [WRITTEN, WRITTEN + CHANGE] })

  const everywhere = centreLabel(note, canvas.t('rules.every-node'), { weight: 700, fill: proxyColour })
  canvas.add('wheel/note', note, [everywhere], fadeIn(WRITTEN + 2 * CHANGE))
}

/** A part of their own, so that they stay above the slice that is picked. */
function addSliceLabels(canvas: ChartCanvas, pods: readonly string[], { wheel, radius }: RulesLayout): void {
  const labels = drawWheel(wheel, radius, pods, { isClockwise: true }).filter(shape => shape.is === 'text')

  canvas.add('wheel/labels', getSquare(wheel, radius), labels, popIn(WRITTEN))
}

/** On a slide, the name moves above the wheel once the arrow has gone. */
function addWheelName(canvas: ChartCanvas, { wheel, name: [left, y] }: RulesLayout, isVisited: boolean): void {
  const name = canvas.t('rules.name')
  const style = { size: 22, weight: 700, fill: proxyColour }
  const width = measureLabel(name, style)
  const x = isVisited && !canvas.isPortrait ? wheel[0] - width / 2 : left

  const motion = isVisited ? morph(0, CHANGE) : fadeIn(WRITTEN)
  canvas.add('wheel/name', createBox(x, y - 20, width, 26), [createLabel(x, y, name, style)], motion)
}

function addWritingProxy(canvas: ChartCanvas, { proxy, routes }: RulesLayout): void {
  const [event, write] = canvas.messages
  const idle = drawLoop('kube-proxy', proxy, ['kube-proxy'], 'idle')
  const overlays = [createOverlay(proxy, idle, [CHANGE, ARRIVED])]

  canvas.add('kube-proxy', proxy, drawLoop('kube-proxy', proxy, ['kube-proxy'], 'acting'), {
    ...fadeIn(ARRIVED, 0),
    overlays,
  })
  addRoutedMessage(canvas, event!, routes.watch, traceRoute(routes.watch, LEAD))
  addRoutedMessage(canvas, write!, routes.write, traceRoute(routes.write, ARRIVED + CHANGE))
}

function addSleepingProxy(canvas: ChartCanvas, { proxy }: RulesLayout): void {
  const sleep = createBox(proxy.x + proxy.w + 10, proxy.y, 36, 34)

  canvas.add('kube-proxy', proxy, drawLoop('kube-proxy', proxy, ['kube-proxy'], 'idle'))
  canvas.add('kube-proxy/sleep', sleep, drawSleep([sleep.x, sleep.y + sleep.h]))
}

export function drawServiceRules(canvas: ChartCanvas, chart: ServiceRulesChart): void {
  const layout = layOutRules(canvas.isPortrait)
  const pods = listPodNames(chart)
  const isVisited = chart.stage === 'visited'

  for (const [index, pod] of pods.entries()) {
    const { centre } = layout.pods[index]!
    canvas.add(`pod/${pod}`, getSquare(centre, POD_RADIUS), drawPod(centre, POD_RADIUS, pod, 'ready'))
  }
  if (!isVisited) addEndpointSlice(canvas, pods, layout)

  if (chart.stage === 'listed') {
    addController(canvas, layout)
    return addMissingWheel(canvas, layout)
  }

  addWheels(canvas, pods, layout)
  addWheelName(canvas, layout, isVisited)
  if (isVisited) {
    addSleepingProxy(canvas, layout)
    addVisits(canvas, chart, layout)
  } else {
    addWritingProxy(canvas, layout)
  }
  addSliceLabels(canvas, pods, layout)
}

export function describeServiceRules(chart: ServiceRulesChart, translate: Translate): string {
  const { stage, service, picks } = chart
  const pods = listPodNames(chart)
  const shares = pods.map(pod => `${pod} (${picks.filter(pick => pick === pod).length})`)
  const params = { service, count: picks.length, pods: (stage === 'visited' ? shares : pods).join(', ') }

  return translate({ key: `scene.chart.rules.alt.${stage}`, params })
}
