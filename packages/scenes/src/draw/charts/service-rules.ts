/** A Service's EndpointSlice becomes a wheel in each node's kernel, which picks a pod for each visitor. */
import type { ServiceRulesChart } from '../../frames/chart-types.ts'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { RulesLayout, RulesNodeLayout } from './service-rules-layout.ts'
import {
  createPath,
  createSymbol,
  edge,
  faint,
  getActorId,
  getBoundingBox,
  getColour,
  ink,
  paper,
  soft,
  splitInTwoLines,
} from '../shapes.ts'
import {
  centreLabel,
  createBox,
  createLabel,
  drawArrow,
  drawComponentBox,
  drawPodHexagon,
  fillBox,
  measureLabel,
  wrapText,
} from './chart-builder.ts'
import { CHANGE, fadeIn, LEAD, popIn, TRIP, wipe } from './motion-presets.ts'
import { layOutRules, POD_RADIUS } from './service-rules-layout.ts'
import { drawNeedle, drawVisits, getWheelBox } from './service-visits.ts'
import { drawSuccessBadge, served } from './visitors.ts'
import { drawWheel } from './wheel.ts'

const CONTROLLER = 'endpointslice-controller'
const ARROW = { shaftWidth: 5, headLength: 13, headHalfWidth: 9 }
const LINE_HEIGHT = 24
/** In ms: when the step's first message has arrived, and its second. */
const NOTIFIED = LEAD + TRIP
const WRITTEN = NOTIFIED + CHANGE + TRIP

const proxyColour = getColour('kube-proxy')

function drawName(program: Writer, { x, y, w, h }: Box, name: string, fill: string): Shape[] {
  const style = { weight: 700, fill }
  const left = Math.round(x + (w - measureLabel(name, style) - 28) / 2)
  return [
    createSymbol(getActorId(program), left, y + h / 2 - 11, 22, fill),
    createLabel(left + 28, y + h / 2 + 7, name, style),
  ]
}

function drawEndpointSlice(canvas: ChartCanvas, { service, endpoints }: ServiceRulesChart, server: Box): void {
  const { shape, colour } = drawComponentBox('kube-apiserver', server, false)
  const card = createBox(server.x + 7, server.y + 31, server.w - 14, server.h - 37)
  canvas.add('api', server, [
    shape,
    drawName('kube-apiserver', { ...server, h: 32 }, canvas.t('rules.api-server'), colour),
    fillBox(card, { fill: paper, stroke: getColour(CONTROLLER), width: 2 }),
    centreLabel({ ...card, h: 30 }, canvas.t('rules.slice', { service }), { weight: 700, fill: getColour(CONTROLLER) }),
  ])

  const rows = endpoints.map(({ pod, address }, row) => {
    const y = card.y + 49 + row * 25
    return [
      createLabel(card.x + 20, y, pod, { weight: 750, fill: getColour('kubelet') }),
      createLabel(card.x + 52, y, address),
      ...drawSuccessBadge(card.x + card.w - 28, y - 7, 11),
    ]
  })
  canvas.add('endpoints', card, rows, wipe('down', NOTIFIED))
}

function drawController(canvas: ChartCanvas, { server, controller: box }: RulesLayout): void {
  const { shape, colour } = drawComponentBox(CONTROLLER, box, true)
  const name = splitInTwoLines(canvas.t('rules.controller')).map((line, row) =>
    centreLabel({ ...box, y: box.y + 38 + row * LINE_HEIGHT, h: LINE_HEIGHT }, line, { weight: 700, fill: colour }),
  )
  canvas.add(CONTROLLER, box, [
    shape,
    createSymbol(getActorId(CONTROLLER), box.x + box.w / 2 - 13, box.y + 9, 26, colour),
    name,
  ])

  const y = box.y + box.h / 2
  const end = server.x + server.w - 6
  const arrow = drawArrow(
    [
      [box.x, y],
      [end, y],
    ],
    getColour(CONTROLLER),
  )
  canvas.addMessage(
    canvas.messages[0]!,
    createBox(end, y - 12, box.x - end, 24),
    { x: box.x },
    arrow,
    wipe('left', LEAD),
  )
}

function drawNode(canvas: ChartCanvas, chart: ServiceRulesChart, { box, pod }: RulesNodeLayout, index: number): void {
  const { node, pod: letter } = chart.endpoints[index]!
  const { x, y, w, h } = box
  canvas.add(node, { ...box, h: h + 29 }, [
    createPath(`M${x} ${y}v${h}h${w}v${-h}`, { stroke: ink, width: 4.5, cap: 'butt' }),
    createLabel(x + w / 2, y + h + 24, index === 0 ? canvas.t('rules.close-up', { node }) : node, {
      anchor: 'middle',
      weight: 650,
    }),
    drawPodHexagon(...pod, POD_RADIUS, letter, getColour('kubelet'), getColour('kubelet', 'on')),
  ])
  if (chart.stage !== 'listed') return

  const status = createBox(pod[0] - 104, pod[1] - 14, 72, 28)
  canvas.add(`${node}/ready`, status, [centreLabel(status, 'Ready', { weight: 700, fill: served })])
}

function drawMissingRules(canvas: ChartCanvas, node: RulesNodeLayout): void {
  const box = getWheelBox(node)
  const lines = splitInTwoLines(canvas.t('rules.none')).map((line, row) =>
    centreLabel({ ...box, y: box.y + (row - 0.5) * LINE_HEIGHT }, line, { fill: soft }),
  )
  canvas.add('no-rules', box, [fillBox(box, { r: node.radius, stroke: edge, width: 2, dash: '7 5' }), lines])
}

function drawRules(canvas: ChartCanvas, chart: ServiceRulesChart, node: RulesNodeLayout, index: number): void {
  const id = chart.endpoints[index]!.node
  const labels = chart.endpoints.map(({ pod }) => (index === 0 ? pod : ''))
  canvas.add(`${id}/kernel`, getWheelBox(node), drawWheel(node.wheel, node.radius, labels), popIn(WRITTEN))

  const { shape, colour } = drawComponentBox('kube-proxy', node.port, true)
  const port = centreLabel(node.port, String(chart.nodePort), { weight: 700, fill: colour })
  canvas.add(`${id}/port`, node.port, [shape, port], fadeIn(WRITTEN + CHANGE))

  const isWriting = chart.stage === 'written'
  if (!isWriting && index > 0) return

  const box = fillBox(node.proxy, isWriting ? { fill: proxyColour } : { fill: paper, stroke: faint, width: 2 })
  canvas.add(`${id}/kube-proxy`, node.proxy, [
    box,
    drawName('kube-proxy', node.proxy, 'kube-proxy', isWriting ? colour : soft),
  ])
}

function drawLabels(
  canvas: ChartCanvas,
  { service }: ServiceRulesChart,
  { wheel, radius, port }: RulesNodeLayout,
): void {
  const pill = createBox(wheel[0] - 90, wheel[1] - radius - 27, 180, 30)
  const style = { weight: 700, fill: proxyColour }
  const name = [drawComponentBox('kube-proxy', pill, false).shape, centreLabel(pill, canvas.t('rules.name'), style)]
  canvas.add('rules/name', pill, name, fadeIn(WRITTEN))

  const note = createBox(0, port.y + port.h + 8, 138, 4 * LINE_HEIGHT)
  const lines = [`Service ${service}`, ...wrapText(canvas.t('rules.node-port'), note.w, {})].map((line, row) =>
    createLabel(note.x, note.y + 20 + row * LINE_HEIGHT, line, row === 0 ? style : { fill: soft }),
  )
  canvas.add('service', note, lines, fadeIn(WRITTEN + CHANGE))
}

function drawWrites(canvas: ChartCanvas, { watch, watchLabel, nodes }: RulesLayout): void {
  const [event, write] = canvas.messages
  const api = getColour('kube-apiserver')
  const notification = [
    drawArrow(watch, api, '0.1 10', ARROW),
    createLabel(...watchLabel, 'watch', { anchor: 'middle', weight: 700, fill: api }),
  ]
  const watchBox = getBoundingBox([
    ...watch.map(([x, y]) => createBox(x - 10, y - 10, 20, 20)),
    createBox(watchLabel[0] - 32, watchLabel[1] - 18, 64, 24),
  ])
  canvas.addMessage(event!, watchBox, { x: watch[0][0] }, notification, wipe(canvas.isPortrait ? 'down' : 'left', LEAD))

  const arrows = nodes.map(({ proxy, wheel: [x, y], radius }, index) =>
    drawArrow(
      [
        [x, proxy.y + proxy.h],
        [x, y - radius - (index === 0 ? 28 : 2)],
      ],
      proxyColour,
      undefined,
      ARROW,
    ),
  )
  const { proxy, wheel } = nodes[0]!
  const verb = createLabel(wheel[0] + 12, proxy.y + proxy.h + 24, canvas.t('rules.writes'), {
    weight: 700,
    fill: proxyColour,
  })
  canvas.addMessage(
    write!,
    getBoundingBox(nodes.map(({ box }) => box)),
    { y: proxy.y },
    [...arrows, verb],
    wipe('down', NOTIFIED + CHANGE),
  )
}

export function drawServiceRules(canvas: ChartCanvas, chart: ServiceRulesChart): void {
  const layout = layOutRules(canvas.isPortrait)
  const closeUp = layout.nodes[0]!

  layout.nodes.forEach((node, index) => drawNode(canvas, chart, node, index))
  if (chart.stage !== 'visited') drawEndpointSlice(canvas, chart, layout.server)
  if (chart.stage === 'listed') {
    drawController(canvas, layout)
    return drawMissingRules(canvas, closeUp)
  }

  layout.nodes.forEach((node, index) => drawRules(canvas, chart, node, index))
  drawLabels(canvas, chart, closeUp)
  if (chart.stage === 'visited') return drawVisits(canvas, chart, layout)

  canvas.add('needle', getWheelBox(closeUp), drawNeedle(closeUp), popIn(WRITTEN))
  drawWrites(canvas, layout)
}
