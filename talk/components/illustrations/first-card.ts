import type { Hue, IllustrationFrame, Language } from '#kubernetes/drawing'
import {
  apiServerFill,
  createPart,
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  getMessages,
  ink,
  paper,
  soft,
} from '#kubernetes/drawing'
import { drawArrow, drawCard, drawLines } from './shapes.ts'

const BAND = { top: 90, h: 236 }
/** `x` is the centre, so that the card can flip around it. */
const CARD = { x: 318, top: 104, w: 348, h: 208 }
const SECTION_HEIGHT = 66
const SECTIONS: { key: string; top: number; writer: Hue; yaml: [string, string] }[] = [
  { key: 'spec', top: 174, writer: 'kubectl', yaml: ['spec:', 'replicas: 3'] },
  { key: 'status', top: 242, writer: 'kube-controller-manager', yaml: ['status:', 'readyReplicas: 3'] },
]
const api = getColour('kube-apiserver')

const LANDSCAPE_LAYOUT = {
  width: 868,
  legend: [0, 0],
} as const
const PORTRAIT_LAYOUT = {
  width: 516,
  legend: [-380, 228],
} as const

/** A Deployment as a card in the API server. The card then flips to show its spec and status. */
export function drawFirstCard(language: Language, isPortrait = false): IllustrationFrame[] {
  const layout = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.first-card', language)
  const left = -CARD.w / 2
  const bottom = BAND.top + BAND.h
  const server = createPart('server', [
    createRect(0, BAND.top, layout.width, BAND.h, { r: 10, fill: apiServerFill, stroke: api, width: 3 }),
    createSymbol('kube-apiserver', 20, BAND.top + 64, 40, api),
    drawLines(20, BAND.top + 136, t('api-server'), { size: 26, weight: 700, fill: api }),
    createRect(0, bottom + 6, layout.width, 48, { fill: getColour('etcd') }),
    createSymbol('etcd', 22, bottom + 15, 30, getColour('etcd', 'on')),
    createText(66, bottom + 39, t('etcd'), { size: 26, weight: 700, fill: getColour('etcd', 'on') }),
  ])
  const kubectl = createPart('kubectl', [
    createRect(CARD.x - 124, 6, 248, 54, { fill: getColour('kubectl') }),
    createSymbol('kubectl', CARD.x - 108, 17, 32, getColour('kubectl', 'on')),
    createText(CARD.x - 64, 42, 'kubectl apply', { size: 26, weight: 700, fill: getColour('kubectl', 'on') }),
    drawArrow([CARD.x, 60], [CARD.x, CARD.top - 2], getColour('kubectl')),
  ])
  const front = [
    createPart('front', [
      drawCard(CARD.x + left, CARD.top, CARD.w, CARD.h, 'Deployment web', 'replicas: 3', { size: 36, by: 'kubectl' }),
    ]),
    createPart(
      'term',
      [
        createText(524, 196, t('object.name'), { size: 36, weight: 720 }),
        drawLines(524, 232, t('object.description'), { size: 22, fill: soft }),
      ],
      { at: layout.legend },
    ),
  ]
  const code = { size: 22, weight: 600, fill: ink }
  const back = createPart(
    'back',
    [
      createRect(left, CARD.top, CARD.w, CARD.h, { fill: paper, stroke: edge, width: 2 }),
      drawLines(left + 18, CARD.top + 31, 'kind: Deployment\nmetadata: { name: web }', code),
      ...SECTIONS.map(({ top, writer, yaml: [name, field] }) => [
        createRect(left + 4, top, CARD.w - 8, SECTION_HEIGHT, { r: 5, fill: getColour(writer) }),
        createText(left + 18, top + 27, name, { ...code, fill: getColour(writer, 'on') }),
        createText(left + 44, top + 54, field, { ...code, fill: getColour(writer, 'on') }),
      ]),
    ],
    { at: [CARD.x, 0], typed: true, comes: { from: `translate(${CARD.x}px, 0) scaleX(0)` } },
  )
  const legend = createPart(
    'legend',
    SECTIONS.map(({ key, top, writer }) => [
      createPath(`M${CARD.x - left} ${top + 20}h22`, { stroke: getColour(writer), width: 4 }),
      createText(524, top + 28, t(`${key}.name`), { size: 28, weight: 720, fill: getColour(writer) }),
      createText(524, top + 55, t(`${key}.writer`), { size: 22, fill: soft }),
    ]),
    { at: layout.legend, turn: 1 },
  )
  return [
    { parts: [server, kubectl, ...front], isPrinted: true },
    { parts: [server, kubectl, back, legend], isPrinted: true },
  ]
}
