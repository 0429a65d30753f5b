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
  splitInTwoLines,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { drawBox, drawName, drawPill, drawRoute, drawWatch, getStateAt } from './component-shapes.ts'
import { createPart } from './frame-parts.ts'
import { drawLines, drawMachine, drawPod, middle } from './shapes.ts'

const HUE = 'cloud-controller-manager'
/** `target` is the top of what the controller looks up or creates in the cloud. */
const CONTROLLERS = [
  { key: 'node', target: 266, writes: true },
  { key: 'route', target: 293, writes: false },
  { key: 'service', target: 274, writes: true },
] as const
type Controller = (typeof CONTROLLERS)[number]

const LANDSCAPE_LAYOUT = {
  layerWidth: 866,
  apiTop: 26,
  apiName: [88, 65],
  name: { x: 13, y: 163 },
  node: { x: 170, w: 254 },
  route: { x: 430, w: 198 },
  service: { x: 634, w: 226 },
  controllerHeight: 44,
  drop: 0,
  cloud: { x: 80, y: 262, h: 148 },
  shopX: 290,
} as const
const PORTRAIT_LAYOUT = {
  layerWidth: 608,
  apiTop: -10,
  apiName: [305, 12],
  name: { x: 104, y: 238 },
  node: { x: 8, w: 160 },
  route: { x: 174, w: 198 },
  service: { x: 378, w: 226 },
  controllerHeight: 68,
  drop: 76,
  cloud: { x: 200, y: 410, h: 200 },
  shopX: 84,
} as const

/** The three controllers of the cloud-controller-manager, between the API server and the cloud. */
export function drawCloudControllers(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.cloud-controllers', language)
  const { node: nodes, route: routes, service: services, layerWidth, apiTop, controllerHeight, drop, shopX } = layout
  const cloudY = 309 + drop
  const [hue, onHue] = [getColour(HUE), getColour(HUE, 'on')]
  const text = { ...middle, size: 19 }
  const drawObject = (x: number, w: number, name: string) => [
    createRect(x, 34, w, 62, { r: 6, fill: paper, stroke: edge, width: 1.5 }),
    createText(x + w / 2, 56, name, { ...text, weight: 700 }),
  ]
  const drawField = ({ x, w }: { x: number; w: number }, value: string, isWritten: boolean) => [
    ...(isWritten ? [createRect(x + 5, 63, w - 10, 28, { r: 5, fill: hue })] : []),
    createText(x + w / 2, 84, value, { ...text, fill: isWritten ? onHue : ink }),
  ]
  const layers = createPart('layers', [
    drawBox('kube-apiserver', { x: 1, y: apiTop, w: layerWidth, h: 104 - apiTop }, 'idle').shape,
    drawName('kube-apiserver', layout.apiName, t('api-server'), getColour('kube-apiserver'), 19),
    drawBox(HUE, { x: 1, y: 138, w: layerWidth, h: 60 + drop }, 'idle').shape,
    drawLines(layout.name.x, layout.name.y, 'cloud-controller-\nmanager', { size: 19, weight: 650, fill: hue }),
    createRect(1, 232 + drop, layerWidth, layout.cloud.h, { r: 18, fill: raised, stroke: edge, width: 1.5 }),
    createSymbol('cloud-provider', layout.cloud.x - 28, layout.cloud.y, 56, soft),
    createText(layout.cloud.x, layout.cloud.y + 78, t('cloud'), { ...middle, size: 20, weight: 650, fill: soft }),
    drawMachine(shopX - 54, cloudY - 39, 108, 76, { name: 'node-5', width: 3.5 }),
    createPath(getHexagonPathData(shopX, cloudY - 4, 36), { fill: soft }),
    createText(shopX, cloudY + 3, 'shop', { ...middle, size: 20, weight: 650, fill: paper }),
    drawMachine(routes.x + 136, cloudY - 39, 84, 76, { name: 'node-2', width: 3.5 }),
    drawPod(routes.x + 178, cloudY - 2, 32, 'B'),
  ])

  /** The watch event, the call to the cloud and the write, in this order. */
  function drawMessages({ key, target, writes }: Controller, isActive: boolean): IllustrationPart[] {
    const { x, w } = layout[key]
    const [centre, width] = [x + w / 2, isActive ? 4 : 2.5]
    const watchX = writes ? centre - 18 : centre
    return [
      createPart(`${key}-watch`, [drawWatch([watchX, 101], [watchX, 145])], { comes: 'down' }),
      createPart(
        `${key}-call`,
        [
          drawRoute(
            [
              [centre, 146 + controllerHeight],
              [centre, target + drop],
            ],
            hue,
            { width },
          ),
          createText(centre + 11, 222 + drop, t(key === 'node' ? 'looks-up' : 'creates'), {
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
            [routes.x + 132, cloudY],
            [shopX + 58, cloudY],
          ],
          hue,
          { width: isActive ? 5 : 3 },
        ),
        drawPill([routes.x + 86, cloudY], 'route', {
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
        createPath(`M${services.x + 182} ${cloudY}H${services.x + 22}`, {
          stroke: served,
          width: 11,
          dash: '0.01 23.99',
          flows: true,
        }),
        createRect(services.x + 59, cloudY - 34, 100, 68, { fill: hue }),
        drawLines(services.x + 109, cloudY - 5, 'load\nbalancer', { ...text, weight: 650, fill: onHue }),
        createSymbol('user', services.x + 188, cloudY - 21, 38, ink),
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
        CONTROLLERS.map(({ key }, at) => {
          const { x, w } = layout[key]
          const name = t(`controllers.${key}`)
          const lines = isPortrait ? splitInTwoLines(name).join('\n') : name
          const { shape, colour } = drawBox(HUE, { x, y: 146, w, h: controllerHeight }, getStateAt(step, at))
          return [shape, ...drawLines(x + w / 2, 175, lines, { ...text, size: 18, weight: 650, fill: colour })]
        }),
      ),
      ...(step >= 1 ? [drawCloudRoute(step === 1)] : []),
      ...(step === 2 ? loadBalancer : []),
      ...CONTROLLERS.slice(0, step + 1).flatMap((controller, at) => drawMessages(controller, at === step)),
    ],
    altText: t('description'),
  }))
}
