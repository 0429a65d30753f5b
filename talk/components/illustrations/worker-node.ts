import type { Hue, IllustrationFrame, IllustrationPart, Language, Shape } from '#kubernetes/drawing'
import type { ComponentState } from './component-shapes.ts'
import {
  createPart,
  createPath,
  createText,
  defineIllustration,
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
import { drawBox, drawComponent, drawName, drawPill, drawRoute } from './component-shapes.ts'
import { facts } from './same-door.ts'
import { drawLines, drawMachine, drawPod, middle } from './shapes.ts'

const [, [, POD_IP]] = facts.pods
const ROW = { y: 36, h: 92, arrow: 72 }
/** The path of a connection, from the client through the kernel to the pod. */
const TRAFFIC_Y = 292

/** The steps, named after what happens in them. */
const STEP = { call: 0, start: 1, lookup: 2, forward: 3 } as const

const SMALL = { size: 19 }
const LABEL = { size: 19, weight: 620 }
const WATCH = { width: 4, dotted: true }

/** The colours of an arrow and its label, which turn grey once the story has left them. */
interface ArrowColours {
  line: string
  text: string
}

function getArrowColours(hue: Hue, isCurrent: boolean): ArrowColours {
  return isCurrent ? { line: getColour(hue), text: getColour(hue) } : { line: edge, text: soft }
}

function getState(isCurrent: boolean, state: ComponentState = 'active'): ComponentState {
  return isCurrent ? state : 'dimmed'
}

function drawInterface(from: number, to: number, colours: ArrowColours, short: string, long: string): Shape[] {
  const x = (from + to) / 2
  return [
    ...drawRoute(
      [
        [from, ROW.arrow],
        [to - 1, ROW.arrow],
      ],
      colours.line,
      { width: 4 },
    ),
    createText(x, ROW.arrow - 13, short, { ...middle, size: 24, weight: 750, fill: colours.text }),
    ...drawLines(x, ROW.arrow + 28, `${long}\nInterface`, { ...middle, size: 18.5, fill: colours.text }),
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

interface StepContext {
  step: number
  layout: typeof LANDSCAPE_LAYOUT | typeof PORTRAIT_LAYOUT
  /** Between the words of an interface's name. */
  separator: string
  t: (key: string) => string
}

/** The kubelet learns of B from the API server, and calls the runtime. */
function drawCall({ step, layout, separator, t }: StepContext): IllustrationPart[] {
  const { machine, kubeletX, runtimeX } = layout
  const isCurrent = step === STEP.call
  const apiServerState = getState(isCurrent || step === STEP.forward, 'idle')
  const runtimeBox = { x: runtimeX, y: ROW.y, w: 116, h: ROW.h }
  const cri = getArrowColours('kubelet', isCurrent)

  return [
    createPart('node', [
      drawMachine(machine.x, 28, machine.w, 322, { name: 'node-2', width: 3.5 }),
      drawComponent('kube-apiserver', layout.apiServer, t('api-server'), apiServerState, SMALL),
      drawRoute(layout.kubeletWatch, getArrowColours('kube-apiserver', isCurrent).line, WATCH),
      drawComponent('kubelet', { x: kubeletX, y: ROW.y, w: 94, h: ROW.h }, 'kubelet', getState(isCurrent), SMALL),
      drawInterface(kubeletX + 94, runtimeX, cri, 'CRI', `Container${separator}Runtime`),
      drawComponent('container-runtime', runtimeBox, t('runtime'), getState(step <= STEP.start), SMALL),
    ]),
    // The running pod fades in over this outline.
    createPart('pending-pod', [drawPod(layout.podX, 262, 72, isCurrent ? 'B' : '', 'coming')]),
  ]
}

/** The runtime has the plugin give B an address, and starts its container. */
function drawStart({ step, layout, separator, t }: StepContext): IllustrationPart[] {
  const { runtimeX, podX } = layout
  const isCurrent = step === STEP.start
  const runtime = getArrowColours('container-runtime', isCurrent)
  const kubelet = getColour('kubelet')

  const call = drawInterface(runtimeX + 116, podX - 40, runtime, 'CNI', `Container${separator}Network`)
  const plugin = drawComponent('ink', { x: podX - 40, y: ROW.y, w: 104, h: ROW.h }, t('plugin'), getState(isCurrent), {
    ...SMALL,
    symbol: 'internet',
  })
  const toAddress = drawRoute(
    [
      [podX, 128],
      [podX, 168],
    ],
    getArrowColours('ink', isCurrent).line,
  )
  const address = drawPill([podX, 185], POD_IP, isCurrent ? HIGHLIGHT : { fill: paper, text: kubelet, stroke: kubelet })
  const starts = [
    drawRoute(
      [
        [runtimeX + 88, 128],
        [runtimeX + 88, 236],
        [podX - 66, 236],
      ],
      runtime.line,
    ),
    createText(layout.startsX, 226, t('starts'), { ...middle, ...LABEL, fill: runtime.text }),
  ]
  const pod = [
    drawPod(podX, 262, 74, ''),
    createText(podX, 254, 'B', { ...middle, size: 38, weight: 750, fill: getColour('kubelet', 'on') }),
    drawBox('container-runtime', { x: podX - 40, y: 266, w: 80, h: 34 }, 'idle').shape,
    createText(podX, 290, 'nginx', { ...middle, size: 20, weight: 650, fill: getColour('container-runtime') }),
  ]

  return [
    createPart('cni-call', [call, plugin], { comes: 'right' }),
    createPart('ip', [toAddress], { comes: 'down', turn: 1 }),
    createPart('starts', starts, { comes: 'right', turn: 2 }),
    createPart('running-pod', pod, { turn: 3 }),
    createPart('address', [address], { turn: 1 }),
  ]
}

/** A client asks CoreDNS for the Service's address. */
function drawLookup({ step, layout, t }: StepContext): IllustrationPart[] {
  const { clientX, dnsY, question } = layout
  const isCurrent = step === STEP.lookup
  const asking = getArrowColours('ink', isCurrent)
  const { shape, colour } = drawBox('ink', { x: 1, y: dnsY, w: 142, h: 100 }, getState(isCurrent))

  const client = [
    createPath(getHexagonPathData(clientX, TRAFFIC_Y, 45), { fill: soft }),
    createText(clientX, TRAFFIC_Y + 7, 'client', { ...middle, size: 20, weight: 650, fill: paper }),
  ]
  const lookup = [
    drawRoute(layout.lookup, asking.line),
    createText(question.x, question.y, t('question'), { ...middle, ...LABEL, fill: asking.text }),
  ]
  const dns = [
    shape,
    drawName('pod', [72, dnsY + 24], 'CoreDNS', colour),
    drawLines(72, dnsY + 60, `${t('answer')}\n${facts.clusterIp}`, { ...middle, size: 19, weight: 600, fill: colour }),
  ]

  return [
    createPart('client', client),
    createPart('lookup', lookup, { comes: 'left', turn: 1 }),
    createPart('dns', dns, { turn: 2 }),
  ]
}

/** kube-proxy writes the rules that take the client's connection to B. */
function drawForwarding({ layout, t }: StepContext): IllustrationPart[] {
  const { podX, proxyX, rulesX, clientX } = layout
  const proxy = getColour('kube-proxy')
  const { shape, colour } = drawBox('kube-proxy', { x: rulesX, y: 262, w: 288, h: 68 }, 'idle')

  const watch = [
    drawRoute(layout.proxyWatch, getColour('kube-apiserver'), WATCH),
    createText(68, 178, 'watch', { ...LABEL, fill: getColour('kube-apiserver') }),
    drawComponent('kube-proxy', { x: proxyX, y: 166, w: 160, h: 48 }, 'kube-proxy', 'active'),
  ]
  const rules = [
    drawRoute(
      [
        [proxyX + 80, 214],
        [proxyX + 80, 261],
      ],
      proxy,
    ),
    createText(proxyX + 92, 243, t('writes'), { ...LABEL, fill: proxy }),
    shape,
    createText(rulesX + 144, 288, t('rules'), { ...middle, size: 19, weight: 650, fill: colour }),
    createText(rulesX + 12, 316, facts.clusterIp, LABEL),
    drawRoute(
      [
        [rulesX + 144, 309],
        [rulesX + 172, 309],
      ],
      ink,
      { width: 2 },
    ),
    createText(rulesX + 276, 316, POD_IP, { ...LABEL, anchor: 'end' }),
  ]
  const traffic = createPath(`M${clientX + 52} ${TRAFFIC_Y}H${rulesX - 6}M${rulesX + 298} ${TRAFFIC_Y}H${podX - 66}`, {
    stroke: served,
    width: 11,
    dash: '0.01 23.99',
    flows: true,
  })

  return [
    createPart('watch', watch, { comes: 'right' }),
    createPart('rules', rules, { comes: 'down', turn: 1 }),
    createPart('traffic', [traffic], { comes: 'right', turn: 2 }),
  ]
}

/** What each step adds to the picture. */
const LAYERS = [drawCall, drawStart, drawLookup, drawForwarding]

/** What starts a pod on a node, and what brings a connection to it. */
export function drawWorkerNode(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const separator = isPortrait ? '\n' : ' '
  const t = getMessages('illustrations.worker-node', language)

  return LAYERS.map((_, step) => ({
    parts: LAYERS.slice(0, step + 1).flatMap(draw => draw({ step, layout, separator, t })),
    // A catalogue that still has the captions has no translation of the description.
    altText: step === STEP.forward && !t.has('captions.step-4') ? t('description') : undefined,
    isPrinted: step === STEP.start || step === STEP.forward,
  }))
}

/** @deprecated Use `PodStartup`. */
export default defineIllustration({ clicks: 3, portraitBox: [0, -112, 612, 614], draw: drawWorkerNode })
