import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { Language } from '../../../src/locales/translate.ts'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import { HIGHLIGHT } from '../../../src/kubernetes/view/draw/charts/chart-builder.ts'
import { served } from '../../../src/kubernetes/view/draw/charts/visitors.ts'
import {
  createPath,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  soft,
} from '../../../src/kubernetes/view/draw/shapes.ts'
import { getMessages } from '../../../src/locales/messages.ts'
import { drawBox, drawComponent, drawName, drawPill, drawRoute, drawWatch, getStateAt } from './component-shapes.ts'
import { createPart } from './frame-parts.ts'
import { facts } from './same-door.ts'
import { drawLines, drawMachine, drawPod, middle } from './shapes.ts'

const [, [, POD_IP]] = facts.pods
const ROW = { y: 36, h: 92, arrow: 72 }
/** The path of a connection, from the client through the kernel to the pod. */
const TRAFFIC_Y = 292

function drawInterface(from: number, to: number, colour: string, short: string, long: string): Shape[] {
  const x = (from + to) / 2
  return [
    ...drawRoute(
      [
        [from, ROW.arrow],
        [to - 1, ROW.arrow],
      ],
      colour,
      { width: 4 },
    ),
    createText(x, ROW.arrow - 13, short, { ...middle, size: 24, weight: 750, fill: colour }),
    ...drawLines(x, ROW.arrow + 28, `${long}\nInterface`, { ...middle, size: 18.5, fill: colour }),
  ]
}

/** What starts a pod on a node, and what brings a connection to it. */
export function drawWorkerNode(language: Language): IllustrationFrame[] {
  const t = getMessages('illustrations.worker-node', language)
  const [runtime, proxy, kubelet] = [getColour('container-runtime'), getColour('kube-proxy'), getColour('kubelet')]
  const small = { size: 19 }
  const label = { size: 19, weight: 620 }
  const node = createPart('node', [
    drawMachine(156, 28, 710, 322, { name: 'node-2', width: 3.5 }),
    drawComponent('kube-apiserver', { x: 1, y: ROW.y, w: 110, h: ROW.h }, t('api-server'), 'idle', small),
    drawWatch([116, ROW.arrow], [169, ROW.arrow]),
    drawInterface(264, 446, kubelet, 'CRI', 'Container Runtime'),
  ])
  const started = [
    createPart('cni-call', [drawInterface(562, 748, runtime, 'CNI', 'Container Network')], { comes: 'right' }),
    createPart(
      'ip',
      [
        drawRoute(
          [
            [788, 128],
            [788, 168],
          ],
          ink,
        ),
      ],
      { comes: 'down', turn: 1 },
    ),
    createPart(
      'starts',
      [
        drawRoute(
          [
            [534, 128],
            [534, 236],
            [722, 236],
          ],
          runtime,
        ),
        createText(630, 226, t('starts'), { ...middle, ...label, fill: runtime }),
      ],
      { comes: 'right', turn: 2 },
    ),
  ]
  const drawRunningPod = (isNew: boolean) => [
    createPart(
      'running-pod',
      [
        drawPod(788, 262, 74, ''),
        createText(788, 254, 'B', { ...middle, size: 38, weight: 750, fill: getColour('kubelet', 'on') }),
        drawBox('container-runtime', { x: 748, y: 266, w: 80, h: 34 }, 'idle').shape,
        createText(788, 290, 'nginx', { ...middle, size: 20, weight: 650, fill: runtime }),
      ],
      { turn: 3 },
    ),
    createPart(
      'address',
      [drawPill([788, 185], POD_IP, isNew ? HIGHLIGHT : { fill: paper, text: kubelet, stroke: kubelet })],
      { turn: 1 },
    ),
  ]
  const lookup = createPart(
    'lookup',
    [
      drawRoute(
        [
          [216, TRAFFIC_Y],
          [144, TRAFFIC_Y],
        ],
        ink,
      ),
      createText(188, TRAFFIC_Y - 13, t('question'), { ...middle, ...label }),
    ],
    { comes: 'left' },
  )
  const forwarding = [
    createPart(
      'watch',
      [
        drawWatch([56, 133], [56, 190], [341, 190]),
        createText(68, 178, 'watch', { ...label, fill: getColour('kube-apiserver') }),
      ],
      { comes: 'right' },
    ),
    createPart(
      'writes',
      [
        drawRoute(
          [
            [422, 214],
            [422, 261],
          ],
          proxy,
        ),
        createText(434, 243, t('writes'), { ...label, fill: proxy }),
      ],
      { comes: 'down', turn: 1 },
    ),
    createPart(
      'traffic',
      [
        createPath(`M308 ${TRAFFIC_Y}H346M650 ${TRAFFIC_Y}H722`, {
          stroke: served,
          width: 11,
          dash: '0.01 23.99',
          flows: true,
        }),
      ],
      { comes: 'right', turn: 2 },
    ),
  ]

  function drawParts(step: number): IllustrationPart[] {
    const dns = drawBox('ink', { x: 1, y: 242, w: 142, h: 100 }, getStateAt(step, 2))
    const rules = drawBox('kube-proxy', { x: 352, y: 262, w: 288, h: 68 }, step < 3 ? 'upcoming' : 'idle')
    const isAsking = step >= 2
    return [
      node,
      // The running pod fades in over this outline.
      createPart('pending-pod', [drawPod(788, 262, 72, step ? '' : 'B', 'coming')]),
      createPart('programs', [
        drawComponent('kubelet', { x: 170, y: ROW.y, w: 94, h: ROW.h }, 'kubelet', getStateAt(step, 0), small),
        drawComponent(
          'container-runtime',
          { x: 446, y: ROW.y, w: 116, h: ROW.h },
          t('runtime'),
          getStateAt(step, 0, 1),
          small,
        ),
        drawComponent('ink', { x: 748, y: ROW.y, w: 104, h: ROW.h }, t('plugin'), getStateAt(step, 1), {
          ...small,
          symbol: 'internet',
        }),
        drawComponent('kube-proxy', { x: 342, y: 166, w: 160, h: 48 }, 'kube-proxy', getStateAt(step, 3)),
      ]),
      createPart('dns', [
        dns.shape,
        drawName('pod', [72, isAsking ? 266 : 292], 'CoreDNS', dns.colour),
        isAsking
          ? drawLines(72, 302, `${t('answer')}\n${facts.clusterIp}`, {
              ...middle,
              size: 19,
              weight: 600,
              fill: dns.colour,
            })
          : [],
      ]),
      createPart('client', [
        createPath(getHexagonPathData(256, TRAFFIC_Y, 45), isAsking ? { fill: soft } : { stroke: edge, width: 2 }),
        createText(256, TRAFFIC_Y + 7, 'client', { ...middle, size: 20, weight: 650, fill: isAsking ? paper : soft }),
      ]),
      createPart('rules', [
        rules.shape,
        createText(496, step < 3 ? 303 : 288, t('rules'), { ...middle, size: 19, weight: 650, fill: rules.colour }),
        step < 3
          ? []
          : [
              createText(364, 316, facts.clusterIp, label),
              ...drawRoute(
                [
                  [496, 309],
                  [524, 309],
                ],
                ink,
                { width: 2 },
              ),
              createText(628, 316, POD_IP, { ...label, anchor: 'end' }),
            ],
      ]),
      ...(step >= 1 ? [...started, ...drawRunningPod(step === 1)] : []),
      ...(isAsking ? [lookup] : []),
      ...(step === 3 ? forwarding : []),
    ]
  }
  return [0, 1, 2, 3].map(step => ({
    parts: drawParts(step),
    // A catalogue that still has the captions has no translation of the description.
    altText: step === 3 && !t.has('captions.step-4') ? t('description') : undefined,
    isPrinted: step % 2 === 1,
  }))
}
