import type { IllustrationFrame, Language, Shape } from '#kubernetes/drawing'
import {
  apiServerFill,
  createPart,
  createPath,
  createRect,
  createSymbol,
  defineIllustration,
  drawTraffic,
  drawWheel,
  edge,
  getColour,
  getHexagonPathData,
  getMessages,
  paper,
  raised,
  served,
  createText as write,
} from '#kubernetes/drawing'
import { drawLoopArc } from './loop-ring.ts'
import { drawArrow, drawLines, drawMachine, drawPerson, drawPod, middle } from './shapes.ts'

const api = getColour('kube-apiserver')
const drawApiServer = (y: number, h: number): Shape =>
  createRect(18, y, 243, h, { r: 6, fill: apiServerFill, stroke: api, width: 3 })

/** Each is 279 × 168 px. */
const pictures: readonly (() => (Shape | Shape[])[])[] = [
  () => {
    const hue = getColour('replicaset-controller')
    return [
      ...[0, 1, 2].map(phase => drawLoopArc([139, 88], 66, phase, hue)),
      write(139, 98, '3 − 2', { ...middle, size: 32, weight: 750, fill: hue }),
    ]
  },
  () => [
    ...(['replicaset-controller', 'kube-scheduler', 'kubelet', 'kube-proxy'] as const).flatMap((hue, at) => {
      const x = 46 + at * 62
      return [
        createRect(x - 22, 14, 44, 32, { r: 6, fill: getColour(hue) }),
        ...(hue === 'kube-proxy'
          ? drawArrow([x, 80], [x, 48], api, { width: 6, head: 9, dotted: true })
          : drawArrow([x, 48], [x, 80], getColour(hue), { width: 7, head: 9 })),
      ]
    }),
    drawApiServer(80, 36),
    drawArrow([139, 117], [139, 138], api, { width: 9, head: 11 }),
    createRect(69, 137, 141, 30, { r: 6, fill: getColour('etcd') }),
    createSymbol('etcd', 128, 141, 22, getColour('etcd', 'on')),
  ],
  () => [
    drawMachine(18, 44, 108, 110, { lost: true }),
    drawPod(72, 98, 39, 'B', 'lost'),
    drawMachine(153, 44, 108, 110),
    drawPod(207, 98, 36, 'N', 'new'),
  ],
  () => [
    createRect(18, 54, 243, 68, { r: 9, fill: paper, stroke: edge, width: 3 }),
    drawPod(66, 88, 25, 'B'),
    createPath('M113 54H252a9 9 0 0 1 9 9V113a9 9 0 0 1 -9 9H113z', { fill: getColour('kube-scheduler') }),
    write(187, 99, 'node-2', { ...middle, size: 32, weight: 750, fill: getColour('kube-scheduler', 'on') }),
  ],
  () => [
    drawMachine(18, 14, 243, 146),
    createRect(36, 58, 70, 60, { r: 8, fill: getColour('kubelet') }),
    createSymbol('kubelet', 53, 70, 36, getColour('kubelet', 'on')),
    drawArrow([111, 88], [142, 88], getColour('kubelet'), { width: 9, head: 12 }),
    createPath(getHexagonPathData(199, 86, 56), { fill: getColour('kubelet') }),
    createRect(166, 67, 66, 38, { r: 6, fill: getColour('container-runtime', 'soft') }),
    createSymbol('container-runtime', 185, 72, 28, getColour('container-runtime')),
  ],
  () => [
    drawTraffic('M48 88H74M172 58Q200 50 214 72'),
    drawPerson(10, 68, 38, served),
    drawWheel([126, 88], 52, ['A', 'C', 'N']),
    drawPod(238, 88, 32, 'N'),
  ],
]

/** In px, with two columns. */
export const PORTRAIT_SIZE = [574, 732] as const

/** Six thumbnails that summarize the talk. The second step adds captions. */
export function drawSixPictures(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.six-pictures', language)
  const captions = ['control-loop', 'api-server', 'replacement', 'scheduler', 'kubelet', 'kube-proxy'].map(key =>
    t(key),
  )
  const [columns, high, size] = isPortrait ? [2, 236, 22] : [3, 209, 20]
  const scale = isPortrait ? 1 : 0.88
  const getOrigin = (index: number) => [(index % columns) * 294.5, Math.floor(index / columns) * (high + 12)] as const
  const fields = pictures.flatMap((draw, index) => {
    const [x, y] = getOrigin(index)
    return [
      createPart(`panel-${index}`, [createRect(x, y, 279, high, { r: 11, fill: raised })]),
      createPart(`picture-${index}`, draw(), { at: [x + 139.5 * (1 - scale), y], scale }),
    ]
  })
  const sentences = captions.map((sentence, index) =>
    createPart(`says-${index}`, drawLines(139.5, high - size - 15, sentence, { ...middle, size, weight: 650 }), {
      at: getOrigin(index),
    }),
  )
  return [
    { parts: fields, altText: '1, 2, 3, 4, 5, 6' },
    { parts: [...fields, ...sentences], altText: captions.join(' ').replaceAll('\n', ' ') },
  ]
}

export default defineIllustration({ clicks: 1, portraitBox: [0, 0, ...PORTRAIT_SIZE], draw: drawSixPictures })
