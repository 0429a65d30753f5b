import type { IllustrationFrame, IllustrationPart, Language, Shape } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  getMessages,
  HIGHLIGHT,
  ink,
  paper,
  served,
  soft,
} from '#kubernetes/drawing'
import { drawBox, drawComponent, drawName, drawPill, drawRoute, drawWatch, getStateAt } from './component-shapes.ts'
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

const LANDSCAPE_LAYOUT = {
  machine: { x: 156, w: 710 },
  apiServer: { x: 1, y: ROW.y, w: 110, h: ROW.h },
  kubeletX: 170,
  runtimeX: 446,
  podX: 788,
  startsX: 630,
  proxyX: 342,
  rulesX: 352,
  clientX: 256,
  dnsY: 242,
  question: { x: 188, y: 279 },
  kubeletWatch: [
    [116, ROW.arrow],
    [169, ROW.arrow],
  ],
  proxyWatch: [
    [56, 133],
    [56, 190],
    [341, 190],
  ],
  lookup: [
    [216, TRAFFIC_Y],
    [144, TRAFFIC_Y],
  ],
} as const
const PORTRAIT_LAYOUT = {
  machine: { x: 2, w: 608 },
  apiServer: { x: 12, y: -110, w: 130, h: ROW.h },
  kubeletX: 48,
  runtimeX: 256,
  podX: 534,
  startsX: 408,
  proxyX: 140,
  rulesX: 138,
  clientX: 54,
  dnsY: 400,
  question: { x: 96, y: 382 },
  kubeletWatch: [
    [95, -13],
    [95, 35],
  ],
  proxyWatch: [
    [28, -13],
    [28, 190],
    [139, 190],
  ],
  lookup: [
    [54, 336],
    [54, 399],
  ],
} as const

/** What starts a pod on a node, and what brings a connection to it. */
export function drawWorkerNode(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.worker-node', language)
  const [runtime, proxy, kubelet] = [getColour('container-runtime'), getColour('kube-proxy'), getColour('kubelet')]
  const small = { size: 19 }
  const label = { size: 19, weight: 620 }
  const { machine, kubeletX, runtimeX, podX, proxyX, rulesX, clientX, dnsY } = layout
  const separator = isPortrait ? '\n' : ' '
  const node = createPart('node', [
    drawMachine(machine.x, 28, machine.w, 322, { name: 'node-2', width: 3.5 }),
    drawComponent('kube-apiserver', layout.apiServer, t('api-server'), 'idle', small),
    drawWatch(...layout.kubeletWatch),
    drawInterface(kubeletX + 94, runtimeX, kubelet, 'CRI', `Container${separator}Runtime`),
  ])
  const started = [
    createPart('cni-call', [drawInterface(runtimeX + 116, podX - 40, runtime, 'CNI', `Container${separator}Network`)], {
      comes: 'right',
    }),
    createPart(
      'ip',
      [
        drawRoute(
          [
            [podX, 128],
            [podX, 168],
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
            [runtimeX + 88, 128],
            [runtimeX + 88, 236],
            [podX - 66, 236],
          ],
          runtime,
        ),
        createText(layout.startsX, 226, t('starts'), { ...middle, ...label, fill: runtime }),
      ],
      { comes: 'right', turn: 2 },
    ),
  ]
  const drawRunningPod = (isNew: boolean) => [
    createPart(
      'running-pod',
      [
        drawPod(podX, 262, 74, ''),
        createText(podX, 254, 'B', { ...middle, size: 38, weight: 750, fill: getColour('kubelet', 'on') }),
        drawBox('container-runtime', { x: podX - 40, y: 266, w: 80, h: 34 }, 'idle').shape,
        createText(podX, 290, 'nginx', { ...middle, size: 20, weight: 650, fill: runtime }),
      ],
      { turn: 3 },
    ),
    createPart(
      'address',
      [drawPill([podX, 185], POD_IP, isNew ? HIGHLIGHT : { fill: paper, text: kubelet, stroke: kubelet })],
      { turn: 1 },
    ),
  ]
  const lookup = createPart(
    'lookup',
    [
      drawRoute(layout.lookup, ink),
      createText(layout.question.x, layout.question.y, t('question'), { ...middle, ...label }),
    ],
    { comes: 'left' },
  )
  const forwarding = [
    createPart(
      'watch',
      [drawWatch(...layout.proxyWatch), createText(68, 178, 'watch', { ...label, fill: getColour('kube-apiserver') })],
      { comes: 'right' },
    ),
    createPart(
      'writes',
      [
        drawRoute(
          [
            [proxyX + 80, 214],
            [proxyX + 80, 261],
          ],
          proxy,
        ),
        createText(proxyX + 92, 243, t('writes'), { ...label, fill: proxy }),
      ],
      { comes: 'down', turn: 1 },
    ),
    createPart(
      'traffic',
      [
        createPath(`M${clientX + 52} ${TRAFFIC_Y}H${rulesX - 6}M${rulesX + 298} ${TRAFFIC_Y}H${podX - 66}`, {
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
    const dns = drawBox('ink', { x: 1, y: dnsY, w: 142, h: 100 }, getStateAt(step, 2))
    const rules = drawBox('kube-proxy', { x: rulesX, y: 262, w: 288, h: 68 }, step < 3 ? 'upcoming' : 'idle')
    const isAsking = step >= 2
    return [
      node,
      // The running pod fades in over this outline.
      createPart('pending-pod', [drawPod(podX, 262, 72, step ? '' : 'B', 'coming')]),
      createPart('programs', [
        drawComponent('kubelet', { x: kubeletX, y: ROW.y, w: 94, h: ROW.h }, 'kubelet', getStateAt(step, 0), small),
        drawComponent(
          'container-runtime',
          { x: runtimeX, y: ROW.y, w: 116, h: ROW.h },
          t('runtime'),
          getStateAt(step, 0, 1),
          small,
        ),
        drawComponent('ink', { x: podX - 40, y: ROW.y, w: 104, h: ROW.h }, t('plugin'), getStateAt(step, 1), {
          ...small,
          symbol: 'internet',
        }),
        drawComponent('kube-proxy', { x: proxyX, y: 166, w: 160, h: 48 }, 'kube-proxy', getStateAt(step, 3)),
      ]),
      createPart('dns', [
        dns.shape,
        drawName('pod', [72, isAsking ? dnsY + 24 : dnsY + 50], 'CoreDNS', dns.colour),
        isAsking
          ? drawLines(72, dnsY + 60, `${t('answer')}\n${facts.clusterIp}`, {
              ...middle,
              size: 19,
              weight: 600,
              fill: dns.colour,
            })
          : [],
      ]),
      createPart('client', [
        createPath(getHexagonPathData(clientX, TRAFFIC_Y, 45), isAsking ? { fill: soft } : { stroke: edge, width: 2 }),
        createText(clientX, TRAFFIC_Y + 7, 'client', {
          ...middle,
          size: 20,
          weight: 650,
          fill: isAsking ? paper : soft,
        }),
      ]),
      createPart('rules', [
        rules.shape,
        createText(rulesX + 144, step < 3 ? 303 : 288, t('rules'), {
          ...middle,
          size: 19,
          weight: 650,
          fill: rules.colour,
        }),
        step < 3
          ? []
          : [
              createText(rulesX + 12, 316, facts.clusterIp, label),
              ...drawRoute(
                [
                  [rulesX + 144, 309],
                  [rulesX + 172, 309],
                ],
                ink,
                { width: 2 },
              ),
              createText(rulesX + 276, 316, POD_IP, { ...label, anchor: 'end' }),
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
