import type { IllustrationFrame, IllustrationPart, Language, MessageFormatter, Point } from '#kubernetes/drawing'
import {
  createPart,
  createRect,
  createSymbol,
  createText,
  defineIllustration,
  drawBoardTab,
  drawCard,
  drawCrowd,
  drawLoadBalancer,
  drawLoop,
  drawNoticeBoard,
  drawRoute,
  drawSmallWheel,
  drawSuccessBadge,
  drawTraffic,
  getColour,
  getMessages,
  moveParts,
  served,
  showBetween,
  soft,
  WATCH_DASH,
} from '#kubernetes/drawing'
import { EXTERNAL_IP } from './addresses.ts'
import { drawBold, drawMachine, drawPod } from './shapes.ts'

const MANAGER = 'cloud-controller-manager'
const hue = getColour(MANAGER)

const BOARD = { x: 2, y: 74, w: 244, h: 196 }
const CARD = { x: 18, y: 96, w: 212, h: 158 }
const CLOUD = { x: 414, y: 72, w: 452, h: 312 }
const BALANCER = { x: 525, y: 120, w: 230, h: 62 }
const CENTRE_X = CLOUD.x + CLOUD.w / 2
const JAR = { y: 266, w: 108, h: 82 }
const WHEEL_Y = JAR.y - 10
/** `side` is the node's direction from the middle of the cloud. */
const NODES = [
  { name: 'node-1', pod: 'A', side: -1 },
  { name: 'node-2', pod: 'B', side: 0 },
  { name: 'node-4', pod: 'C', side: 1 },
].map(node => ({ ...node, x: CENTRE_X + 148 * node.side }))

/** The order within the second step, and within the third. */
const ASKING = { watch: 1, wake: 2, request: 4, balancer: 6 }
const OPENING = { write: 1, address: 2, checks: 4, visitors: 6, lanes: 7 }

const LANDSCAPE_LAYOUT = {
  manager: { x: 2, y: 326, w: 284, h: 58 },
  routes: { watch: 'M70 279V323', request: 'M286 355H340V151H521', write: 'M178 326V257' },
  directions: { watch: 'down', request: 'right', write: 'up' } as Record<string, IllustrationPart['comes']>,
  quote: [326, 112] as Point,
  cloudOffset: [0, 0] as Point,
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  manager: { x: 298, y: 120, w: 262, h: 58 },
  routes: { watch: 'M254 149H295', request: 'M536 178V431H399', write: 'M330 178V236H233' },
  directions: { watch: 'right', request: 'down', write: 'left' },
  quote: [466, 232],
  cloudOffset: [-360, 280],
}

function drawService(t: MessageFormatter, hasAddress: boolean): IllustrationPart {
  const centre = CARD.x + CARD.w / 2
  const contents = [
    createText(centre + 20, CARD.y + 44, 'Service', { anchor: 'end', size: 24, weight: 600, fill: soft }),
    createText(centre + 27, CARD.y + 44, 'web', { size: 24, weight: 700 }),
    ...drawBold(centre, CARD.y + 82, 'LoadBalancer', 25),
  ]
  if (!hasAddress)
    return createPart('service', drawCard(CARD, { status: { text: t('no-ip'), colour: soft } }, contents))

  const style = { status: { text: EXTERNAL_IP, colour: hue, isSolid: true }, border: hue }
  return createPart('public-service', drawCard(CARD, style, contents), { turn: OPENING.address })
}

function drawVisitors(t: MessageFormatter, colour: string): IllustrationPart['shapes'] {
  return [
    drawCrowd([CENTRE_X, 36], 42, colour),
    createText(CENTRE_X + 54, 46, t('visitors'), { size: 24, weight: 700, fill: colour }),
  ]
}

function drawCloud(t: MessageFormatter): IllustrationPart {
  const { x, y, w, h } = CLOUD

  return createPart('cloud', [
    createRect(x, y, w, h, { r: 38, fill: getColour(MANAGER, 'soft'), stroke: hue, width: 2.5 }),
    createSymbol('cloud-provider', x + 22, y + 10, 36, hue),
    createText(x + 66, y + 37, t('cloud'), { size: 23, weight: 700, fill: hue }),
    ...NODES.flatMap(node => [
      drawMachine(node.x - JAR.w / 2, JAR.y, JAR.w, JAR.h, { name: node.name }),
      drawPod(node.x, JAR.y + 51, 26, node.pod),
      drawSmallWheel([node.x, WHEEL_Y]),
    ]),
  ])
}

/** Each node passes the health check, and then gets visitors. Its wheel picks their pod. */
function drawVisits(t: MessageFormatter): IllustrationPart[] {
  const checks = NODES.map(({ x }) => drawSuccessBadge(x + JAR.w / 2, JAR.y, 15))
  const lanes = NODES.map(({ x, side }) =>
    drawTraffic(
      `M${CENTRE_X + 44 * side} ${BALANCER.y + BALANCER.h + 6}L${x - 17 * side} ${WHEEL_Y - (side ? 18 : 24)}`,
    ),
  )

  return [
    createPart('checks', checks, { turn: OPENING.checks }),
    createPart('served-visitors', drawVisitors(t, served), { turn: OPENING.visitors - 1 }),
    createPart('entrance', drawTraffic(`M${CENTRE_X} 66V${BALANCER.y}`), { comes: 'down', turn: OPENING.visitors }),
    createPart('lanes', lanes, { comes: 'down', turn: OPENING.lanes }),
  ]
}

/** The Service asks for a load balancer. The manager gets one from the cloud, and writes its address on the card. */
export function drawCloudControllers(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.cloud-controllers', language)
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const { routes, directions } = layout
  const placeInCloud = (...parts: IllustrationPart[]) => moveParts(parts, layout.cloudOffset)

  const board = createPart('board', [drawBoardTab(BOARD, t('api-server')).shapes, drawNoticeBoard(BOARD)])
  const stage = [board, ...placeInCloud(drawCloud(t))]
  const service = drawService(t, false)
  const visitors = placeInCloud(createPart('visitors', drawVisitors(t, soft)))
  const question = placeInCloud(createPart('question', drawBold(CENTRE_X, 168, '?', 88, hue)))
  const balancer = placeInCloud(
    createPart('balancer', drawLoadBalancer(BALANCER, t('balancer'), EXTERNAL_IP), { turn: ASKING.balancer }),
  )

  const name = ['cloud-controller-', 'manager']
  const idle = createPart('idle-manager', drawLoop(MANAGER, layout.manager, name, 'idle'))
  const acting = createPart('manager', drawLoop(MANAGER, layout.manager, name, 'acting'), { turn: ASKING.wake })
  const watch = createPart('watch', drawRoute(routes.watch, getColour('kube-apiserver'), WATCH_DASH), {
    comes: directions.watch,
    turn: ASKING.watch,
  })
  const request = createPart(
    'request',
    [drawRoute(routes.request, hue), drawBold(...layout.quote, t('request'), 23, hue)],
    {
      comes: directions.request,
      turn: ASKING.request,
    },
  )
  const write = createPart('write', drawRoute(routes.write, hue), { comes: directions.write, turn: OPENING.write })

  return [
    { parts: [...stage, service, idle, ...visitors, ...question], altText: t('descriptions.pending'), isPrinted: true },
    {
      parts: [...stage, service, acting, ...visitors, ...balancer, watch, request],
      overlays: [showBetween(0, ASKING.wake + 1, idle), ...question.map(part => showBetween(0, ASKING.balancer, part))],
      altText: t('descriptions.asked', { address: EXTERNAL_IP }),
      isPrinted: true,
    },
    {
      parts: [...stage, drawService(t, true), acting, ...placeInCloud(...drawVisits(t)), ...balancer, write],
      overlays: [
        showBetween(0, OPENING.address + 1, service),
        ...visitors.map(part => showBetween(0, OPENING.visitors, part)),
      ],
      altText: t('descriptions.open', { address: EXTERNAL_IP }),
      isPrinted: true,
    },
  ]
}

export default defineIllustration({ clicks: 2, portraitBox: [-4, 34, 568, 636], draw: drawCloudControllers })
