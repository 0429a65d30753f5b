import type { IllustrationFrame, IllustrationPart, Language } from '#kubernetes/drawing'
import {
  createCross,
  createPart,
  createPath,
  createRect,
  createText,
  defineIllustration,
  drawServiceBox,
  drawStripLabel,
  drawTimeStrip,
  drawVisitorFigure,
  drawVisitorLane,
  edge,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  raised,
  red,
  round,
  served,
} from '#kubernetes/drawing'
import { DASH, drawBox, drawComponent, drawDisc, drawName, drawRoute } from './component-shapes.ts'
import { drawCentredLines, drawMachine, drawPod, middle } from './shapes.ts'

const NODES = [
  { name: 'node-1', pod: 'A' },
  { name: 'node-2', pod: 'B' },
  { name: 'node-4', pod: 'C' },
  { name: 'node-5', pod: '' },
]

/** Each step's event, and how far time has come, as fractions of the strip. */
const STEPS = [
  { until: 0.18 },
  { event: 'control-plane', at: 11 / 56, until: 0.46 },
  { event: 'crash', at: 28 / 56, until: 0.68 },
  { event: 'node', at: 40 / 56, until: 1 },
] as const
const OUTAGES = [
  { from: STEPS[2].at, to: STEPS[2].at + 0.01, rate: 1 / 3 },
  { from: STEPS[3].at, to: 1, rate: 1 / 3 },
]

const LANDSCAPE_LAYOUT = {
  planeX: 266,
  rulesWidth: 177,
  kubectlY: 32,
  request: [
    [125, 55],
    [273, 55],
  ],
  refusal: { path: 'M125 55H256', x: 264, y: 55 },
  noAnswer: { x: 187, y: 44 },
  figure: { x: 0, y: 126, w: 236, h: 62 },
  jar: { x: 268, pitch: 155, w: 132, y: 128, h: 80, inset: 8 },
  strip: { x: 0, y: 310, w: 868, h: 33 },
  eventBaselines: [371, 371, 371, 371],
} as const
const PORTRAIT_LAYOUT = {
  planeX: 4,
  rulesWidth: 186,
  kubectlY: -84,
  request: [
    [63, -38],
    [63, 31],
  ],
  refusal: { path: 'M63 -38V14', x: 63, y: 22 },
  noAnswer: { x: 140, y: -4 },
  figure: { x: 360, y: -80, w: 236, h: 62 },
  jar: { x: 146, pitch: 117, w: 110, y: 128, h: 80, inset: 4 },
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
    const [centre, bottom] = [x + jar.w / 2, jar.y + jar.h]
    const isLost = hasLostNode && pod === 'C'
    const spare = hasLostNode ? red : getColour('kube-scheduler')
    const lane = {
      from: [layout.rulesWidth + 1, 236 + index * 16],
      to: [centre, bottom + 2],
      isFailing: isLost,
      phase: index / 3,
    } satisfies Parameters<typeof drawVisitorLane>[0]
    return createPart(name, [
      createText(centre, jar.y - 9, name, { ...middle, size: 19, weight: 620, fill: isLost ? red : ink }),
      drawMachine(x, jar.y, jar.w, jar.h, { lost: isLost, width: 3.5 }),
      pod
        ? [...drawPod(centre, jar.y + 39, 33, pod, isLost ? 'lost' : 'runs'), ...drawVisitorLane(lane).shapes]
        : [
            createRect(x + jar.inset, jar.y, jar.w - 2 * jar.inset, jar.h - 5, {
              stroke: spare,
              width: 2,
              dash: DASH,
            }),
            ...drawCentredLines(centre, jar.y + 35, t(hasLostNode ? 'no-new-pod' : 'free'), {
              size: 20,
              weight: isPortrait ? 500 : 680,
              fill: spare,
            }),
          ],
    ])
  }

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
        createPart('visitors', [
          drawVisitorFigure(layout.figure, figure),
          drawServiceBox({ x: 1, y: 220, w: layout.rulesWidth, h: 64 }, t('rules'), 'A · B · C'),
        ]),
        createPart('future', [drawTimeStrip(strip, [0, 1])?.shapes ?? []]),
        ...history.slice(0, step + 1),
        ...(step === 2 ? [restart] : []),
      ],
      altText: t(step ? 'descriptions.down' : 'descriptions.up'),
      isPrinted: step > 0,
    }
  })
}

export default defineIllustration({ clicks: 3, portraitBox: [0, -90, 612, 522], draw: drawControlPlaneOutage })
