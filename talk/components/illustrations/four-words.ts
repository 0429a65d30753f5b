import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import {
  apiServerFill,
  createPart,
  createPath,
  createRect,
  defineIllustration,
  edge,
  getColour,
  getHexagonPathData,
  getMessages,
  moveParts,
  soft,
  createText as write,
} from '#kubernetes/drawing'
import { drawLines, drawMachine, drawPod, middle } from './shapes.ts'

const run = getColour('container-runtime')
const kubelet = getColour('kubelet')
/** Moves the drawing up to make room for the caption. */
const OFFSET_Y = -36
/** In portrait, the node and the cluster move below the container and the pod. */
const SECOND_ROW = [-420, 340] as const

function drawContainer(x: number, y: number, w: number, h: number, size: number, rim = true) {
  return [
    createRect(x, y, w, h, {
      r: 6,
      fill: getColour('container-runtime', 'soft'),
      ...(rim && { stroke: run, width: 4 }),
    }),
    write(x + w / 2, y + h / 2 + size * 0.35, 'nginx', { ...middle, size, weight: 700, fill: run }),
  ]
}

/** Container, pod, node and cluster, each nested in the next. */
export function drawFourWords(language: Language, address = '10.244.2.2', isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.four-words', language)
  const drawLabel = (x: number, which: string) => [
    write(x, 350, t(`${which}.name`), { ...middle, size: 36, weight: 720 }),
    ...drawLines(x, 383, t(`${which}.description`), { ...middle, size: 21, fill: soft }),
  ]
  const drawChevron = (x: number) => createPath(`M${x} 164l12 14l-12 14`, { stroke: edge, width: 6 })
  const parts = [
    [createPart('container', [drawContainer(15, 138, 134, 80, 31), drawLabel(82, 'container')])],
    [
      createPart('pod', [
        drawChevron(162),
        createPath(getHexagonPathData(276, 178, 98), { fill: kubelet }),
        write(276, 138, 'B', { ...middle, size: 48, weight: 750, fill: getColour('kubelet', 'on') }),
        drawLabel(276, 'pod'),
      ]),
      createPart('pod/container', [drawContainer(219, 154, 114, 64, 27, false)], {
        comes: { from: 'translate(-204px, -52px) scale(1.15)' },
      }),
      createPart(
        'pod/address',
        [
          createRect(207, 264, 138, 36, { r: 18, fill: 'var(--paper)', stroke: kubelet, width: 3 }),
          write(276, 289, address, { ...middle, size: 21, weight: 650, fill: kubelet }),
        ],
        { turn: 1 },
      ),
    ],
    [
      createPart('node', [drawChevron(381), drawMachine(408, 54, 150, 246, { width: 7 }), drawLabel(483, 'node')]),
      createPart('node/pod', [drawPod(483, 233, 57, 'B')], {
        comes: { from: 'translate(-560px, -258px) scale(1.72)' },
      }),
    ],
    [
      createPart('cluster', [
        drawChevron(576),
        createRect(606, 54, 262, 246, { r: 12, stroke: edge, width: 4 }),
        createRect(620, 70, 234, 48, { r: 7, fill: apiServerFill, stroke: getColour('kube-apiserver'), width: 2.5 }),
        write(737, 102, t('control-plane'), { ...middle, size: 23, weight: 700, fill: getColour('kube-apiserver') }),
        drawLabel(737, 'cluster'),
      ]),
      createPart(
        'cluster/nodes',
        ['A', 'B', 'C'].map((letter, at) => [
          ...drawMachine(622 + at * 83, 140, 64, 144),
          ...drawPod(654 + at * 83, 246, 28, letter),
        ]),
        { comes: { from: 'translate(-240px, -56px)' } },
      ),
    ],
  ]
  const descriptions = (['container', 'pod', 'node', 'cluster'] as const).map(
    which => `${t(`${which}.name`)}, ${t(`${which}.description`).replace('\n', ' ')}`,
  )
  return parts.map((_, at) => ({
    parts: parts
      .slice(0, at + 1)
      .flatMap((group, index) => moveParts(group, isPortrait && index >= 2 ? SECOND_ROW : [0, OFFSET_Y])),
    altText: descriptions.slice(0, at + 1).join('; '),
  }))
}

export default defineIllustration({
  clicks: 3,
  portraitBox: [-48, 38, 506, 722],
  draw: (language, isPortrait) => drawFourWords(language, undefined, isPortrait),
})
