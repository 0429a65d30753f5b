import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Paint, Point } from './component-shapes.ts'
import {
  createCross,
  createPart,
  createText,
  defineIllustration,
  drawSuccessBadge,
  drawTraffic,
  edge,
  getMessages,
  HIGHLIGHT,
  ink,
  paper,
  red,
  served,
  soft,
} from '#kubernetes/drawing'
import { CLUSTER_IP } from './addresses.ts'
import {
  drawCommand,
  drawHexagon,
  drawPanel,
  drawRoute,
  drawTile,
  FAILED_PAINT,
  getSolidPaint,
  getTintedPaint,
} from './component-shapes.ts'
import { drawBold, drawCentredLines } from './shapes.ts'

/** Examples: none of the story's pods has these addresses. */
const OLD_IP = '10.244.4.8'
const POD_IPS = ['10.244.1.9', '10.244.1.7', '10.244.4.5']

/** `pods` is the centre of the middle pod. `figures` has the share's centre, without the Service and with it. */
const LANDSCAPE_LAYOUT = {
  oldPod: [94, 100] as Point,
  pods: [628, 100] as Point,
  replacement: [
    [150, 100],
    [424, 100],
  ] as Point[],
  question: [284, 74] as Point,
  client: { x: 0, y: 302, w: 276, h: 82 },
  service: { x: 478, y: 290, w: 300, h: 94 },
  figures: [
    [628, 292],
    [150, 64],
  ] as Point[],
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  oldPod: [74, 270],
  pods: [364, 94],
  replacement: [
    [74, 216],
    [74, 94],
    [160, 94],
  ],
  question: [130, 28],
  client: { x: 0, y: 442, w: 270, h: 82 },
  service: { x: 318, y: 430, w: 286, h: 94 },
  figures: [
    [302, 584],
    [302, 584],
  ],
}

type ServiceContext = typeof LANDSCAPE_LAYOUT & { t: MessageFormatter }

const POD_PITCH = 154
const OUTPUT_COLOURS = { success: '#9fe3a6', failure: '#ffb0ab' }
const running = getSolidPaint('kubelet')
const address = { ...getTintedPaint('kubelet'), fill: paper }
const proxy = getTintedPaint('kube-proxy')

function drawAddressedPod([x, y]: Point, name: string, ip: string, paint = running, ipPaint: Paint = address): Shape[] {
  return [
    ...drawHexagon([x, y], 47, name, paint, name.length > 4 ? 20 : 24),
    ...drawTile({ x: x - 70, y: y + 53, w: 140, h: 32 }, ip, ipPaint, { size: 21, r: 16 }),
  ]
}

function drawClient({ client, t }: ServiceContext, host: string): IllustrationPart {
  return createPart('client', [
    createText(client.x + client.w, client.y - 10, t('client'), { anchor: 'end', size: 20, fill: soft }),
    drawCommand(client, `curl ${host}`, 23),
  ])
}

function drawOutput(client: Box, isServed: boolean): Shape {
  const style = { size: 23, mono: true, weight: 600, fill: OUTPUT_COLOURS[isServed ? 'success' : 'failure'] }
  return createText(client.x + 16, client.y + 64, isServed ? 'Welcome to nginx!' : 'Failed to connect', style)
}

function drawShare([x, y]: Point, isServed: boolean, t: MessageFormatter): Shape[] {
  return [
    ...drawBold(x, y, t('percent', { value: isServed ? 100 : 0 }), 72, isServed ? served : red),
    ...drawCentredLines(x, y + 54, t(isServed ? 'served' : 'unserved'), { size: 22, fill: soft }),
  ]
}

/** The client calls one pod's address. */
function drawDirectCall(context: ServiceContext, isServed: boolean): IllustrationPart[] {
  const { oldPod, client, figures, t } = context
  const [x, y] = oldPod
  const badgeY = y + 104

  return [
    createPart('call', [
      drawTraffic(`M${x} ${client.y}V${badgeY}`, isServed ? served : red),
      isServed ? drawSuccessBadge(x, badgeY, 18) : createCross(x, badgeY, 18),
    ]),
    drawClient(context, OLD_IP),
    createPart(isServed ? 'success' : 'failure', [drawOutput(client, isServed), drawShare(figures[0]!, isServed, t)], {
      turn: 4,
    }),
  ]
}

function drawLookup({ client, t }: ServiceContext): Shape[] {
  const box = { ...client, x: 1, y: client.y - 130, h: 70 }
  const halfway: Point = [26, client.y - 32]

  return [
    drawPanel(box, { fill: paper, stroke: edge }),
    ...drawBold(box.w / 2, box.y + 20, 'CoreDNS', 21, soft),
    ...drawBold(36, box.y + 49, 'web'),
    ...drawRoute(
      [
        [66, box.y + 50],
        [102, box.y + 50],
      ],
      ink,
    ),
    createText(110, box.y + 57, CLUSTER_IP, { size: 22, weight: 700 }),
    ...[box.y + box.h + 2, client.y - 2].flatMap(y => drawRoute([halfway, [halfway[0], y]], edge)),
    createText(42, halfway[1] + 4, t('lookup'), { size: 20, fill: soft }),
  ]
}

function drawService(context: ServiceContext): IllustrationPart[] {
  const { pods, client, service, figures, t } = context
  const x = service.x + service.w / 2
  const end = pods[1] + 86
  const bend = (service.y + end) / 2
  const lanes = [-1, 0, 1].map(side => {
    const podX = pods[0] + side * POD_PITCH
    return drawTraffic(`M${x + side * 36} ${service.y}C${x + side * 36} ${bend} ${podX} ${bend} ${podX} ${end}`)
  })

  return [
    createPart('request', drawTraffic(`M${client.w} ${client.y + 41}H${service.x}`), { turn: 4, comes: 'right' }),
    createPart('lanes', lanes, { turn: 5, comes: 'up' }),
    createPart('service', [
      drawPanel(service, proxy),
      drawBold(x, service.y + 26, 'Service web', 30, proxy.text),
      drawTile({ x: x - 135, y: service.y + 50, w: 270, h: 34 }, `ClusterIP ${CLUSTER_IP}`, HIGHLIGHT, {
        size: 21,
        r: 17,
      }),
    ]),
    drawClient(context, 'web'),
    createPart('lookup', drawLookup(context), { turn: 2 }),
    createPart('share', [drawOutput(client, true), drawShare(figures[1]!, true, t)], { turn: 6 }),
  ]
}

/** Why a Service exists: a client loses a pod that it calls by IP address, and then reaches all three by name. */
export function drawServiceAddress(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.service-address', language)
  const context = { ...(isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT), t }
  const { oldPod, replacement, question } = context
  const [x, y] = context.pods

  const others = createPart(
    'pods',
    POD_IPS.slice(1).map((ip, index) => drawAddressedPod([x + index * POD_PITCH, y], t('pod'), ip)),
  )
  const drawNewPod = (ipPaint: Paint) =>
    createPart('new-pod', drawAddressedPod([x - POD_PITCH, y], t('new'), POD_IPS[0]!, running, ipPaint), { turn: 3 })
  const selection = createPart('selection', [
    drawPanel({ x: x - 238, y: y - 68, w: 476, h: 166 }, proxy, 14),
    drawTile({ x: x - 100, y: y - 82, w: 200, h: 28 }, 'label app: web', getSolidPaint('kube-proxy'), { size: 20 }),
  ])

  const steps = [
    [createPart('old-pod', drawAddressedPod(oldPod, t('pod'), OLD_IP)), others, ...drawDirectCall(context, true)],
    [
      createPart('gone', drawAddressedPod(oldPod, t('gone'), OLD_IP, FAILED_PAINT, getTintedPaint('failure'))),
      createPart(
        'replacement',
        [drawRoute(replacement, edge, { width: 5 }), drawBold(...question, t('question'), 22, soft)],
        { turn: 2, comes: 'right' },
      ),
      drawNewPod({ ...HIGHLIGHT, stroke: ink }),
      others,
      ...drawDirectCall(context, false),
    ],
    [selection, drawNewPod(address), others, ...drawService(context)],
  ]
  return steps.map((parts, step) => ({ parts, isPrinted: step > 0 }))
}

export default defineIllustration({ clicks: 2, portraitBox: [-2, 10, 610, 646], draw: drawServiceAddress })
