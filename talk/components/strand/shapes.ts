import type { Shape } from '#kubernetes/drawing'
import type { StrandLabels } from './labels.ts'
import {
  apiServerFill,
  createCross,
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  ink,
  layOutServerName,
  measureText,
  paper,
  red,
  round,
  soft,
} from '#kubernetes/drawing'

/**
 * The cluster overview: one strand from the prompt to the visitor. Each arch is a component that reads from the API
 * server on its left and writes on its right. The strand changes colour only there, because components never call each
 * other. Units are px of the slide canvas.
 */
const apiServer = { y: 190, h: 88 }
const card = { y: 202, h: 64 }
const cardEnd = card.y + card.h
const radius = 72
const top = 34
/** The x at which the strand enters the node. */
const arrival = 826
const floor = 452
const pod = { y: 360, r: 40 }
const node = { x: 644, w: 244 }

/**
 * `mute`: symbols without labels. `wide`: the API server extends past the
 * slide. `closed`: there is no Service rule yet.
 */
export interface StrandOptions {
  say: StrandLabels
  mute?: boolean
  wide?: boolean
  closed?: boolean
}

const middle = { anchor: 'middle' } as const

/** Draws a segment with an outline in the background colour. */
function drawStrand(d: string, stroke: string): Shape[] {
  return [createPath(d, { stroke: paper, width: 23, cap: 'butt' }), createPath(d, { stroke, width: 16, cap: 'butt' })]
}

type Program = 'kubectl' | 'controllers' | 'scheduler'
const programs = {
  kubectl: { x: 136, hue: 'kubectl', sign: 'kubectl' },
  controllers: { x: 390, hue: 'deployment-controller', sign: 'kube-controller-manager' },
  scheduler: { x: 644, hue: 'kube-scheduler', sign: 'kube-scheduler' },
} as const

/**
 * Draws a component as an arch on the API server. kubectl's left end is at the prompt, since it reads nothing there.
 */
export function drawArch(who: Program, { say, mute }: StrandOptions): Shape[] {
  const { x, hue, sign } = programs[who]
  const colour = getColour(hue)
  const foot = who === 'kubectl' ? 160 : card.y + 2
  return [
    ...drawStrand(
      `M${x - radius} ${foot}V${top + radius}a${radius} ${radius} 0 0 1 ${2 * radius} 0V${card.y + 2}`,
      colour,
    ),
    ...(who === 'kubectl' ? [createPath(`M${x - radius - 8} ${foot - 1}v1a8 8 0 0 0 16 0v-1z`, { fill: colour })] : []),
    createSymbol(sign, x - 21, mute ? 90 : 76, 42, colour),
    ...(mute ? [] : [createText(x, 147, who === 'kubectl' ? who : say[who], { ...middle, weight: 650, fill: colour })]),
  ]
}

/** Draws the API server's name on two lines, as in the scenes. */
function drawServerName({ say }: StrandOptions, x: number): Shape[] {
  const hue = getColour('kube-apiserver')
  const lines = layOutServerName(say.api)
  return [
    createSymbol('kube-apiserver', x, apiServer.y + 24, 18, hue),
    ...lines.map((line, at) =>
      createText(x + line.x - 12, apiServer.y + 39 + at * 22, line.text, { fill: hue, weight: 650 }),
    ),
  ]
}

/** Draws the name in the gap between the two cards. */
export function drawServerNameBetween(options: StrandOptions): Shape[] {
  const width = Math.max(...layOutServerName(options.say.api).map(({ x, text }) => x - 12 + measureText(text, 18, 650)))
  return drawServerName(options, round(390 - width / 2))
}

/** Draws the API server, with etcd below it. */
export function drawApiServer(options: StrandOptions, { etcd = true } = {}): Shape[] {
  const { say, mute, wide } = options
  const [x, end] = wide ? [-900, 1900] : [56, 924]
  const [hue, on, below] = [getColour('kube-apiserver'), getColour('etcd', 'on'), apiServer.y + apiServer.h]
  const label = wide ? 190 : 72
  return [
    ...(etcd
      ? [
          createPath(`M${x} ${below - 14}v36a10 10 0 0 0 10 10H${540 - 10}a10 10 0 0 0 10 -10v-36z`, {
            fill: getColour('etcd'),
          }),
          ...(mute
            ? []
            : [
                createSymbol('etcd', label, below + 7, 18, on),
                createText(label + 25, below + 22.5, say.remembers, { fill: on, weight: 650 }),
              ]),
        ]
      : []),
    createRect(x, apiServer.y, end - x, apiServer.h, { r: 12, fill: apiServerFill, stroke: hue, width: 2 }),
    ...(mute || wide ? [] : drawServerName(options, 70)),
  ]
}

export function drawDeploymentCard({ say, mute }: StrandOptions): Shape[] {
  return [
    createRect(178, card.y, 170, card.h, { fill: paper, stroke: edge, width: 1 }),
    ...(mute
      ? []
      : [
          createText(263, card.y + 28, 'Deployment web', { ...middle, weight: 700 }),
          createText(263, card.y + 51, say.wants, { ...middle, fill: soft }),
        ]),
  ]
}

/** Draws the pod before it is scheduled. */
export function drawNewPodCard({ say }: StrandOptions): Shape[] {
  return [
    createRect(432, card.y, 424, card.h, { fill: paper, stroke: edge, width: 1 }),
    createText(554, card.y + 28, 'Pod B', { ...middle, weight: 700 }),
    createText(554, card.y + 51, say.noNode, { ...middle, fill: soft }),
  ]
}

/** Draws the pod with the scheduler replacing "no node" by a node name. */
export function drawPodCard({ say, mute }: StrandOptions): Shape[] {
  return [
    createRect(432, card.y, 424, card.h, { fill: paper, stroke: edge, width: 1 }),
    createPath(`M676 ${card.y}h172a8 8 0 0 1 8 8v${card.h - 16}a8 8 0 0 1 -8 8h-172z`, {
      fill: getColour('kube-scheduler'),
    }),
    ...(mute
      ? []
      : [
          createText(554, card.y + 28, 'Pod B', { ...middle, weight: 700 }),
          createText(554, card.y + 51, say.noNode, { ...middle, fill: soft, struck: true }),
          createText(766, card.y + 39.5, 'node-2', {
            ...middle,
            size: 20,
            weight: 750,
            fill: getColour('kube-scheduler', 'on'),
          }),
        ]),
  ]
}

/** The binding triggers the node's kubelet, so the strand leaves the API server here. */
export function drawKubelet({ mute }: StrandOptions): Shape[] {
  return [
    ...drawStrand(`M${arrival} ${cardEnd - 1}V${pod.y}`, getColour('kubelet')),
    ...(mute ? [] : [createText(arrival + 17, 303, 'kubelet', { weight: 650, fill: getColour('kubelet') })]),
  ]
}

function drawPod(x: number, name: string, fill = getColour('kubelet'), on = getColour('kubelet', 'on')): Shape[] {
  return [
    createPath(getHexagonPathData(x, pod.y, pod.r), { fill }),
    ...(name ? [createText(x, pod.y + 10, name, { ...middle, size: 28, weight: 700, fill: on })] : []),
  ]
}

function drawNodeWalls(x: number, name: string, stroke = ink, dash?: string): Shape[] {
  return [
    createPath(`M${x} 312V${floor}h${node.w}V312`, { stroke, width: 4, cap: 'butt', ...(dash && { dash }) }),
    ...(name
      ? [
          ...(dash ? createCross(x + 8, floor + 17) : [createSymbol('kubelet', x, floor + 9, 17, soft)]),
          createText(x + 24, floor + 23, name, { weight: 650, fill: stroke }),
        ]
      : []),
  ]
}

/** Draws the rule that kube-proxy wrote. Traffic passes through the rule, not through kube-proxy. */
function drawKernelRule(x: number, { say, mute, closed }: StrandOptions): Shape[] {
  const hue = getColour('kube-proxy')
  const ground = createRect(x, floor - 38, node.w, 38, { r: 0, fill: getColour('kube-proxy', 'soft') })
  if (closed) return [ground]
  return [
    ground,
    createPath(`M${x + 64} ${mute ? 382 : 374}V${floor - 38}`, { stroke: hue, width: 8, cap: 'butt' }),
    createSymbol('kube-proxy', x + (mute ? 46 : 9), mute ? 340 : 346, mute ? 36 : 18, hue),
    ...(mute
      ? []
      : [
          createText(x + 32, 361, 'kube-proxy', { fill: hue, weight: 650 }),
          createText(x + 11, floor - 12.5, say.rule, { weight: 650 }),
        ]),
  ]
}

/** Draws the node where the strand ends, and the visitor. */
export function drawTargetNode(options: StrandOptions): Shape[] {
  const { say, mute, closed } = options
  return [
    ...drawKernelRule(node.x, options),
    ...drawNodeWalls(node.x, mute ? '' : 'node-2'),
    ...(closed ? [] : drawStrand(`M${arrival} ${floor + 24}V${pod.y}`, ink)),
    createSymbol('user', arrival - 17, floor + 25, 34, ink),
    ...(mute ? [] : [createText(arrival + 24, floor + 49, say.visitor, { weight: 650 })]),
    ...drawKubelet(options),
    ...drawPod(arrival, mute ? '' : 'B'),
  ]
}

/** Draws a second node, which has the rule but no visitor. */
export function drawOtherNode(options: StrandOptions): Shape[] {
  const x = node.x - 268
  return [...drawKernelRule(x, options), ...drawNodeWalls(x, 'node-1'), ...drawPod(arrival - 268, 'A')]
}

/** Draws the target node without power. The pod is still bound to it. */
export function drawLostNode(): Shape[] {
  return [
    ...drawNodeWalls(node.x, 'node-2', red, '9 6'),
    ...drawStrand(`M${arrival} ${cardEnd - 1}V304`, getColour('kubelet')),
    createPath(getHexagonPathData(arrival, pod.y, pod.r), {
      fill: getColour('failure', 'soft'),
      stroke: red,
      width: 2.5,
    }),
    createText(arrival, pod.y + 10, 'B', { ...middle, size: 30, weight: 650, fill: red }),
    ...createCross(arrival + 29, pod.y - 27, 10),
  ]
}

export function drawPrompt(): Shape[] {
  return [
    createRect(-204, 122, 276, 46, { fill: getColour('kubectl') }),
    createText(-188, 150, '$ kubectl apply -f web.yaml', { size: 15, fill: getColour('kubectl', 'on') }),
  ]
}
