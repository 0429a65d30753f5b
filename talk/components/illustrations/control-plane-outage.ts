import type { IllustrationFrame, IllustrationPart, Language } from '#kubernetes/drawing'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  drawCrowd,
  drawLoadBalancer,
  drawSmallWheel,
  drawStripLabel,
  drawTimeStrip,
  drawTraffic,
  drawVisitorFigure,
  edge,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  raised,
  red,
  round,
  served,
  splitInTwoLines,
} from '#kubernetes/drawing'
import { DASH, drawBox, drawComponent, drawDisc, drawName, drawRoute } from './component-shapes.ts'
import { drawCentredLines, drawLines, drawMachine, drawPod, middle } from './shapes.ts'

const NODES = [
  { name: 'node-1', pod: 'A' },
  { name: 'node-2', pod: 'B' },
  { name: 'node-4', pod: 'C' },
  { name: 'node-5', pod: '' },
]

/** The index of the node that dies, and of its pod's slice on each wheel. */
const LOST = 2

const BALANCER = { x: 1, y: 250, w: 132, h: 52 }
/** Where visitors come down to the load balancer. */
const ENTRANCE_X = 46
/** The line along which it reaches the nodes. */
const TRUNK_Y = 284
const WHEEL_Y = 213

/** Each step's event, and how far time has come, as fractions of the strip. */
const STEPS = [
  { description: 'up', until: 0.18 },
  { description: 'down', event: 'control-plane', at: 11 / 56, until: 0.46 },
  { description: 'down', event: 'crash', at: 28 / 56, until: 0.68 },
  { description: 'lost', event: 'node', at: 40 / 56, until: 1 },
] as const
const OUTAGES = [
  { from: STEPS[2].at, to: STEPS[2].at + 0.01, rate: 1 / 3 },
  { from: STEPS[3].at, to: 1, rate: 1 / 3 },
]

const LANDSCAPE_LAYOUT = {
  planeX: 266,
  kubectlY: 32,
  request: [
    [125, 55],
    [273, 55],
  ],
  refusal: { path: 'M125 55H256', x: 264, y: 55 },
  noAnswer: { x: 187, y: 44 },
  figure: { x: 0, y: 116, w: 236, h: 62 },
  jar: { x: 268, pitch: 155, w: 132, y: 122, h: 78, inset: 8 },
  strip: { x: 0, y: 310, w: 868, h: 33 },
  eventBaselines: [371, 371, 371, 371],
} as const
const PORTRAIT_LAYOUT = {
  planeX: 4,
  kubectlY: -84,
  request: [
    [63, -38],
    [63, 31],
  ],
  refusal: { path: 'M63 -38V14', x: 63, y: 22 },
  noAnswer: { x: 140, y: -4 },
  figure: { x: 360, y: -80, w: 236, h: 62 },
  jar: { x: 146, pitch: 117, w: 110, y: 122, h: 78, inset: 4 },
  strip: { x: 0, y: 310, w: 608, h: 33 },
  eventBaselines: [371, 423, 397, 371],
} as const

/** Without a control plane, pods keep serving and are restarted, but a lost one is never replaced. */
export function drawControlPlaneOutage(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.control-plane-outage', language)
  const { jar, strip, planeX, refusal } = layout
  const components = [
    ['kube-apiserver', planeX + 8, 166, t('api-server')],
    ['etcd', planeX + 180, 98, 'etcd'],
    ['kube-scheduler', planeX + 284, 146, 'scheduler'],
    ['kube-controller-manager', planeX + 436, 157, t('controllers')],
  ] as const

  const getNodeX = (index: number) => jar.x + index * jar.pitch + jar.w / 2

  function drawControlPlane(isDown: boolean): IllustrationPart {
    const box = { x: planeX, y: 24, w: 601, h: 62 }
    return createPart('control-plane', [
      drawComponent('kubectl', { x: 1, y: layout.kubectlY, w: 124, h: 46 }, 'kubectl', 'idle'),
      isDown
        ? drawBox('failure', box, 'failed').shape
        : createRect(box.x, box.y, box.w, box.h, { fill: raised, stroke: edge, width: 1.5 }),
      ...components.map(([hue, x, w, name]) =>
        isDown
          ? drawName(hue, [x + w / 2 + 4, 55], name, red, 19)
          : drawComponent(hue, { x, y: 32, w, h: 46 }, name, 'idle', { size: 19 }),
      ),
      isDown
        ? [
            createPath(refusal.path, { stroke: red, width: 3.5, cap: 'butt' }),
            ...createCross(refusal.x, refusal.y, 16),
            createText(layout.noAnswer.x, layout.noAnswer.y, t('no-answer'), {
              ...middle,
              size: 18,
              weight: 650,
              fill: red,
            }),
          ]
        : drawRoute(layout.request, getColour('kubectl')),
    ])
  }

  function drawNode({ name, pod }: (typeof NODES)[number], index: number, hasLostNode: boolean): IllustrationPart {
    const x = jar.x + index * jar.pitch
    const centre = getNodeX(index)
    const isLost = hasLostNode && index === LOST
    const spare = hasLostNode ? red : getColour('kube-scheduler')

    return createPart(name, [
      createText(centre, jar.y - 9, name, { ...middle, size: 19, weight: 620, fill: isLost ? red : ink }),
      drawMachine(x, jar.y, jar.w, jar.h, { lost: isLost, width: 3.5 }),
      pod
        ? drawPod(centre, jar.y + 35, 32, pod, isLost ? 'lost' : 'runs')
        : [
            createRect(x + jar.inset, jar.y, jar.w - 2 * jar.inset, jar.h - 5, {
              stroke: spare,
              width: 2,
              dash: DASH,
            }),
            ...drawCentredLines(centre, jar.y + 33, t(hasLostNode ? 'no-new-pod' : 'free'), {
              size: 20,
              weight: isPortrait ? 500 : 680,
              fill: spare,
            }),
          ],
    ])
  }

  /** The load balancer belongs to the cloud, so it still drops a dead node. */
  function drawEntrance(hasLostNode: boolean): IllustrationPart {
    const ends = NODES.flatMap((_, index) => (hasLostNode && index === LOST ? [] : getNodeX(index)))
    const trunk = createPath(`M${BALANCER.x + BALANCER.w} ${TRUNK_Y}H${ends.at(-1)}`, {
      stroke: getColour('cloud-controller-manager'),
      width: 5,
    })

    return createPart('entrance', [
      isPortrait ? drawCrowd([ENTRANCE_X, 160], 42) : [],
      drawTraffic(`M${ENTRANCE_X} 192V${BALANCER.y}`),
      trunk,
      ...ends.map(x => drawTraffic(`M${x} ${TRUNK_Y}V${WHEEL_Y}`)),
      drawLoadBalancer(BALANCER, t('balancer')),
    ])
  }

  /** Nothing updates the wheels, so each keeps the dead pod's slice. */
  function drawWheels(hasLostNode: boolean): IllustrationPart {
    const name = isPortrait ? splitInTwoLines(t('rules')).join('\n') : t('rules')
    const style = { anchor: 'end', size: 20, weight: 700, fill: getColour('kube-proxy') } as const
    const wheels = NODES.map((_, index) => {
      if (!hasLostNode) return drawSmallWheel([getNodeX(index), WHEEL_Y])
      return index === LOST
        ? createCross(getNodeX(index), WHEEL_Y + 6, 16)
        : drawSmallWheel([getNodeX(index), WHEEL_Y], LOST)
    })

    return createPart('wheels', [...wheels, drawLines(getNodeX(0) - 28, WHEEL_Y + (isPortrait ? 7 : 16), name, style)])
  }

  const failures = createPart(
    'failures',
    [0, NODES.length - 1].map(index => drawTraffic(`M${getNodeX(index)} ${WHEEL_Y + 6}H${getNodeX(LOST)}`, red)),
    { turn: 2 },
  )
  const restart = createPart('restart', [
    drawDisc([jar.x + 103, jar.y + 20], 19, HIGHLIGHT.fill),
    createPath(`M${jar.x + 112} ${jar.y + 20}a9 9 0 1 1 -2.8 -6.5l2.8 2.6m0 -6v6h-6`, {
      stroke: HIGHLIGHT.text,
      width: 2.4,
    }),
  ])
  const history = STEPS.map((step, at) => {
    const x = 'at' in step ? round(step.at * strip.w) : 0
    const baseline = layout.eventBaselines[at]!
    return createPart(
      `history-${at}`,
      [
        drawTimeStrip(strip, [STEPS[at - 1]?.until ?? 0, step.until], OUTAGES)?.shapes ?? [],
        'event' in step
          ? [
              createPath(`M${x} ${strip.y - 3}V${baseline + 3}`, { stroke: ink, width: 1.5 }),
              createText(x + 7, baseline, t(`events.${step.event}`), { size: 19 }),
            ]
          : drawStripLabel(0, baseline, t('time')).shapes,
      ],
      { comes: 'right' },
    )
  })
  return STEPS.map((_, step) => {
    const hasLostNode = step === 3
    const figure = {
      value: t('share', { count: hasLostNode ? 2 : 3 }),
      label: t('served'),
      colour: hasLostNode ? red : served,
    }
    return {
      parts: [
        drawControlPlane(step > 0),
        ...NODES.map((node, index) => drawNode(node, index, hasLostNode)),
        drawEntrance(hasLostNode),
        ...(hasLostNode ? [failures] : []),
        drawWheels(hasLostNode),
        createPart('visitors', drawVisitorFigure(layout.figure, figure)),
        createPart('future', [drawTimeStrip(strip, [0, 1])?.shapes ?? []]),
        ...history.slice(0, step + 1),
        ...(step === 2 ? [restart] : []),
      ],
      altText: t(`descriptions.${STEPS[step]!.description}`),
      isPrinted: step > 0,
    }
  })
}

export default defineIllustration({ clicks: 3, portraitBox: [0, -90, 612, 522], draw: drawControlPlaneOutage })
