import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import { served } from '../../../src/kubernetes/view/draw/charts/visitors.ts'
import {
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  raised,
  soft,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { drawBox, drawName, drawPill, drawRoute, drawWatch, getStateAt } from './component-shapes.ts'
import { createPart } from './frame-parts.ts'
import { drawLines, drawMachine, drawPod, middle } from './shapes.ts'

const HUE = 'cloud-controller-manager'
/** `target` is the top of what the controller looks up or creates in the cloud. */
const CONTROLLERS = [
  { key: 'node', x: 170, w: 254, target: 266, writes: true },
  { key: 'route', x: 430, w: 198, target: 293, writes: false },
  { key: 'service', x: 634, w: 226, target: 274, writes: true },
] as const
type Controller = (typeof CONTROLLERS)[number]
const CLOUD_Y = 309

/** The three controllers of the cloud-controller-manager, between the API server and the cloud. */
export function drawCloudControllers(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.cloud-controllers', language)
  const [hue, onHue] = [getColour(HUE), getColour(HUE, 'on')]
  const text = { ...middle, size: 19 }
  const drawObject = (x: number, w: number, name: string) => [
    createRect(x, 34, w, 62, { r: 6, fill: paper, stroke: edge, width: 1.5 }),
    createText(x + w / 2, 56, name, { ...text, weight: 700 }),
  ]
  const drawField = ({ x, w }: Controller, value: string, isWritten: boolean) => [
    ...(isWritten ? [createRect(x + 5, 63, w - 10, 28, { r: 5, fill: hue })] : []),
    createText(x + w / 2, 84, value, { ...text, fill: isWritten ? onHue : ink }),
  ]
  const layers = createPart('layers', [
    drawBox('kube-apiserver', { x: 1, y: 26, w: 866, h: 78 }, 'idle').shape,
    drawName('kube-apiserver', [88, 65], t('api-server'), getColour('kube-apiserver'), 19),
    drawBox(HUE, { x: 1, y: 138, w: 866, h: 60 }, 'idle').shape,
    drawLines(13, 163, 'cloud-controller-\nmanager', { size: 19, weight: 650, fill: hue }),
    createRect(1, 232, 866, 148, { r: 18, fill: raised, stroke: edge, width: 1.5 }),
    createSymbol('cloud-provider', 52, 262, 56, soft),
    createText(80, 340, t('cloud'), { ...middle, size: 20, weight: 650, fill: soft }),
    drawMachine(236, 270, 108, 76, { name: 'node-5', width: 3.5 }),
    createPath(getHexagonPathData(290, 305, 36), { fill: soft }),
    createText(290, 312, 'shop', { ...middle, size: 20, weight: 650, fill: paper }),
    drawMachine(566, 270, 84, 76, { name: 'node-2', width: 3.5 }),
    drawPod(608, 307, 32, 'B'),
  ])
  const [nodes, routes, services] = CONTROLLERS

  /** The watch event, the call to the cloud and the write, in this order. */
  function drawMessages({ key, x, w, target, writes }: Controller, isActive: boolean): IllustrationPart[] {
    const [centre, width] = [x + w / 2, isActive ? 4 : 2.5]
    const watchX = writes ? centre - 18 : centre
    return [
      createPart(`${key}-watch`, [drawWatch([watchX, 101], [watchX, 145])], { comes: 'down' }),
      createPart(
        `${key}-call`,
        [
          drawRoute(
            [
              [centre, 190],
              [centre, target],
            ],
            hue,
            { width },
          ),
          createText(centre + 11, 222, t(key === 'node' ? 'looks-up' : 'creates'), {
            size: 19,
            weight: 620,
            fill: hue,
          }),
        ],
        { comes: 'down', turn: 1 },
      ),
      ...(writes
        ? [
            createPart(
              `${key}-write`,
              [
                drawRoute(
                  [
                    [centre + 18, 146],
                    [centre + 18, 98],
                  ],
                  hue,
                  { width },
                ),
              ],
              { comes: 'up', turn: 3 },
            ),
          ]
        : []),
    ]
  }
  const drawCloudRoute = (isActive: boolean) =>
    createPart(
      'route',
      [
        drawRoute(
          [
            [562, CLOUD_Y],
            [348, CLOUD_Y],
          ],
          hue,
          { width: isActive ? 5 : 3 },
        ),
        drawPill([516, CLOUD_Y], 'route', {
          fill: isActive ? hue : getColour(HUE, 'soft'),
          text: isActive ? onHue : hue,
          stroke: hue,
        }),
      ],
      { comes: 'left', turn: 2 },
    )
  const loadBalancer = [
    createPart('service', [drawObject(services.x, services.w, t('service'))]),
    createPart(
      'load-balancer',
      [
        createPath(`M816 ${CLOUD_Y}H656`, { stroke: served, width: 11, dash: '0.01 23.99', flows: true }),
        createRect(693, 275, 100, 68, { fill: hue }),
        drawLines(743, 304, 'load\nbalancer', { ...text, weight: 650, fill: onHue }),
        createSymbol('user', 822, 288, 38, ink),
      ],
      { turn: 2 },
    ),
    createPart('external-ip', [drawField(services, '198.51.100.1', true)], { turn: 4 }),
  ]
  return CONTROLLERS.map((_, step) => ({
    parts: [
      layers,
      createPart('node', [
        drawObject(nodes.x, routes.x + routes.w - nodes.x, 'Node node-5'),
        drawField(nodes, 'zone: west-1', step === 0),
        drawField(routes, 'pods: 10.244.5.0/24', false),
      ]),
      createPart(
        'controllers',
        CONTROLLERS.map(({ key, x, w }, at) => {
          const { shape, colour } = drawBox(HUE, { x, y: 146, w, h: 44 }, getStateAt(step, at))
          return [
            shape,
            createText(x + w / 2, 175, t(`controllers.${key}`), { ...text, size: 18, weight: 650, fill: colour }),
          ]
        }),
      ),
      ...(step >= 1 ? [drawCloudRoute(step === 1)] : []),
      ...(step === 2 ? loadBalancer : []),
      ...CONTROLLERS.slice(0, step + 1).flatMap((controller, at) => drawMessages(controller, at === step)),
    ],
    altText: t('description'),
  }))
}
