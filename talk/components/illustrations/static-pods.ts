import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  createRect,
  createSymbol,
  createText,
  defineIllustration,
  edge,
  getColour,
  getHexagonPathData,
  getMessages,
  HIGHLIGHT,
  ink,
  raised,
  soft,
} from '#kubernetes/drawing'
import { DASH, drawBox, drawComponent, drawDisc, drawRoute, drawWatch } from './component-shapes.ts'
import { drawLines, drawMachine, middle } from './shapes.ts'

const POD_X = 672
const getY = (index: number) => 62 + index * 78

const LANDSCAPE_LAYOUT = {
  machine: { x: 2, y: 16, w: 864, h: 328 },
  getsPods: { x: 334, y: 100 },
  files: [0, 0],
  toKubelet: [
    [384, 179],
    [434, 179],
  ],
} as const
const PORTRAIT_LAYOUT = {
  machine: { x: 306, y: -250, w: 560, h: 594 },
  getsPods: { x: 600, y: -20 },
  files: [304, -296],
  toKubelet: [
    [189, 306],
    [189, 425],
  ],
} as const

/** The kubelet starts the control plane from files, so it needs no API server to do so. */
export function drawStaticPods(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.static-pods', language)
  const { machine, getsPods } = layout
  const kubelet = getColour('kubelet')
  const components = [
    ['kube-apiserver', t('api-server')],
    ['etcd', 'etcd'],
    ['kube-scheduler', 'scheduler'],
    ['kube-controller-manager', t('controllers')],
  ] as const
  const node = createPart('node', [
    drawMachine(machine.x, machine.y, machine.w, machine.h, { name: t('node'), width: 3.5 }),
    drawComponent('kubelet', { x: 436, y: 131, w: 114, h: 96 }, 'kubelet', 'active', { size: 22 }),
  ])
  const drawPods = (isRunning: boolean) =>
    createPart(
      isRunning ? 'running' : 'missing',
      components.map(([id, name], at) => [
        createPath(
          getHexagonPathData(POD_X, getY(at), 35),
          isRunning ? { fill: getColour(id) } : { stroke: edge, width: 2, dash: DASH },
        ),
        createSymbol(id, POD_X - 15, getY(at) - 15, 30, isRunning ? getColour(id, 'on') : soft),
        createText(POD_X + 42, getY(at) + 8, name, { size: 21, weight: 650, fill: isRunning ? getColour(id) : soft }),
      ]),
      { turn: 2 },
    )
  const circle = createPart('circle', [
    drawWatch([POD_X - 36, 46], [350, 46], [350, 179], [434, 179]),
    drawLines(getsPods.x, getsPods.y, t('gets-pods'), {
      size: 22,
      weight: 620,
      anchor: 'end',
      fill: getColour('kube-apiserver'),
    }),
    drawRoute(
      [
        [550, 179],
        [598, 179],
        [598, 72],
        [POD_X - 33, 72],
      ],
      kubelet,
    ),
    createText(588, 108, t('starts'), { size: 21, weight: 620, anchor: 'end', fill: kubelet }),
    drawDisc([452, 92], 25, HIGHLIGHT.fill),
    createText(452, 104, '?', { ...middle, size: 32, weight: 800, fill: HIGHLIGHT.text }),
  ])
  const files = createPart(
    'files',
    [
      createRect(22, 52, 362, 254, { fill: raised, stroke: edge, width: 1.5 }),
      createText(40, 87, '/etc/kubernetes/manifests', { size: 21, weight: 700 }),
      ...components.map(([id], at) => [
        drawBox(id, { x: 33, y: 106 + at * 48, w: 340, h: 41 }, 'idle').shape,
        createText(42, 133 + at * 48, `${id}.yaml`, { size: 19.5, weight: 600, fill: getColour(id) }),
      ]),
      drawRoute(layout.toKubelet, ink, { width: 4 }),
    ],
    { at: layout.files, typed: true },
  )
  const starts = createPart(
    'starts',
    components.map((_, at) =>
      drawRoute(
        [
          [550, 179],
          [592, 179],
          [592, getY(at)],
          [POD_X - 33, getY(at)],
        ],
        kubelet,
      ),
    ),
    { comes: 'right', turn: 1 },
  )
  return [
    { parts: [node, drawPods(false), circle] },
    { parts: [node, files, starts, drawPods(true)], altText: t('description') },
  ]
}

export default defineIllustration({ clicks: 1, portraitBox: [302, -254, 568, 634], draw: drawStaticPods })
