import type { Box, IllustrationFrame, IllustrationPart, Language, MessageFormatter, Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import {
  createPart,
  createRect,
  createSymbol,
  createText,
  defineIllustration,
  drawBoardTab,
  drawNoticeBoard,
  edge,
  getColour,
  getMessages,
  HIGHLIGHT,
  ink,
  paper,
  soft,
} from '#kubernetes/drawing'
import { drawCommand, drawDisc, drawHexagon, getSolidPaint, getTintedPaint } from './component-shapes.ts'
import { drawArrow, drawBold, drawCentredLines, joinLines } from './shapes.ts'

/** `nodes` are the centres of the Node cards. */
const LANDSCAPE_LAYOUT = {
  board: { x: 2, y: 66, w: 864, h: 280 },
  commandTop: 0,
  nodes: [
    [86, 142],
    [86, 272],
    [782, 142],
    [782, 272],
  ] as Point[],
}
const PORTRAIT_LAYOUT: typeof LANDSCAPE_LAYOUT = {
  board: { x: 2, y: 66, w: 568, h: 404 },
  commandTop: -28,
  nodes: [
    [80, 404],
    [217, 404],
    [355, 404],
    [492, 404],
  ],
}

const api = getColour('kube-apiserver')
const spec = getSolidPaint('kubectl')
const status = getSolidPaint('kube-controller-manager')

function drawBoard(board: Box, t: MessageFormatter): Shape[] {
  const { y, w, h } = board
  const onEtcd = getColour('etcd', 'on')

  return [
    ...drawBoardTab(board, joinLines(t('api-server'))).shapes,
    ...drawNoticeBoard(board),
    createRect(0, y + h + 6, w + 4, 33, { fill: getColour('etcd') }),
    createSymbol('etcd', 14, y + h + 11, 23, onEtcd),
    createText(46, y + h + 30, t('etcd'), { size: 21, weight: 650, fill: onEtcd }),
  ]
}

function drawNodeCard([x, y]: Point, index: number, isFaded: boolean): IllustrationPart {
  const opacity = isFaded ? 0.4 : undefined
  const shapes = [
    createRect(x - 62, y - 46, 124, 92, {
      r: 3,
      fill: paper,
      stroke: edge,
      opacity,
    }),
    { ...drawDisc([x, y - 40], 8, api), opacity },
    drawCentredLines(x, y - 8, 'Node', { size: 21, fill: soft }),
    drawCentredLines(x, y + 20, `node-${index + 1}`, {
      size: 21,
      weight: isFaded ? 400 : 700,
      fill: isFaded ? soft : ink,
    }),
  ]
  return createPart(`node-${index}`, shapes, { turns: index % 3 === 0 ? -3 : 2 })
}

function drawPinnedCard(x: number): IllustrationPart {
  const shapes = [
    createRect(x - 154, 116, 320, 196, { r: 5, fill: api, opacity: 0.2 }),
    createRect(x - 160, 110, 320, 196, { r: 5, fill: paper, stroke: spec.fill, width: 3 }),
    drawCentredLines(x, 152, 'Deployment', { size: 29, weight: 600, fill: soft }),
    drawBold(x, 202, 'web', 56),
    createRect(x - 160, 246, 320, 60, { r: 3, fill: spec.fill }),
    drawCentredLines(x, 276, 'replicas: 3', { size: 27, mono: true, weight: 600, fill: spec.text }),
    drawDisc([x, 112], 13, HIGHLIGHT.fill),
  ]
  return createPart('front', shapes, { turns: -2, turn: 1, comes: { from: 'translateY(-90px) scale(0.5)' } })
}

/** Its origin is the card's centre line, from which it widens. */
function drawOpenCard(x: number, t: MessageFormatter): IllustrationPart[] {
  const code = { size: 22, mono: true, weight: 700 }
  const drawLegend = (key: string, centre: number, colour: string) => [
    ...drawBold(centre, 287, t(`${key}.name`), 24, colour),
    ...drawCentredLines(centre, 314, t(`${key}.writer`), { fill: soft }),
  ]

  const card = [
    createRect(-267, 86, 534, 246, { r: 5, fill: paper, stroke: spec.fill, width: 3 }),
    createText(-250, 117, 'Deployment', { size: 24, fill: soft }),
    createText(-108, 117, 'web', { size: 24, weight: 750 }),
    drawDisc([0, 98], 12, HIGHLIGHT.fill),
    createRect(-267, 130, 267, 62, { r: 0, fill: spec.fill }),
    createText(-250, 154, 'spec:', { ...code, fill: spec.text }),
    createText(-224, 182, 'replicas: 3', { ...code, fill: spec.text }),
    createRect(0, 130, 266, 62, { r: 0, fill: status.fill }),
    createText(16, 154, 'status: {}', { ...code, fill: status.text }),
    createText(16, 182, t('no-pods'), { size: 21, fill: status.text }),
  ]
  const pods = [1, 2, 3].map(pod => drawHexagon([-272 + pod * 66, 235], 34, String(pod), getTintedPaint('kubectl'), 26))
  const none = [drawBold(0, 233, '≠', 50), drawBold(134, 235, '0', 70, status.fill)]

  return [
    createPart('back', card, { at: [x, 0], comes: { from: `translate(${x}px, 0) scaleX(0.6)` } }),
    createPart('spec', [...pods, drawLegend('spec', -140, spec.fill)], { at: [x, 0], turn: 1 }),
    createPart('status', [...none, drawLegend('status', 134, status.fill)], { at: [x, 0], turn: 3 }),
  ]
}

/** kubectl pins a Deployment to the API server's board. The card then widens to show its spec and its status. */
export function drawFirstCard(language: Language, isPortrait = false): IllustrationFrame[] {
  const { board, commandTop, nodes } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const t = getMessages('illustrations.first-card', language)
  const x = board.x + board.w / 2

  const drawBackground = (isOpen: boolean) => [
    createPart('server', drawBoard(board, t)),
    ...nodes.map((centre, index) => drawNodeCard(centre, index, isOpen)),
    createPart('kubectl', [
      drawArrow([x, commandTop + 44], [x, isOpen ? 84 : 98], spec.fill, { width: 6, head: 12 }),
      drawCommand({ x: x - 190, y: commandTop, w: 380, h: 44 }, 'kubectl apply -f web.yaml'),
    ]),
  ]

  return [
    { parts: [...drawBackground(false), drawPinnedCard(x)], playsOnOpen: true, isPrinted: true },
    { parts: [...drawBackground(true), ...drawOpenCard(x, t)], isPrinted: true },
  ]
}

export default defineIllustration({ clicks: 1, portraitBox: [-2, -30, 576, 542], draw: drawFirstCard })
