/** etcd with its revisions, the API server's board with the pod's card, and the one watch between them. */
import type { CardStyle } from '#scenes/charts'
import type { Box, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import {
  centreLabel,
  createLabel,
  drawBoardTab,
  drawCard,
  drawComponentBox,
  drawHeader,
  drawNoticeBoard,
  drawPod,
  fadeIn,
  fillBox,
  getCardFace,
  getCentre,
  popIn,
  slideIn,
  TRIP,
  wipe,
} from '#scenes/charts'
import { apiServerFill, createPath, createSymbol, getColour, paper, soft } from '#scenes/shapes'
import { getDirection, getLaneBox } from './layout.ts'
import {
  animateEnvelope,
  API_COLOUR,
  drawEnvelope,
  drawFlow,
  drawPipe,
  foldInto,
  getEnvelopeBox,
  getRestingPoint,
  PIPE_HEIGHT,
  travelFrom,
} from './pipes.ts'
import { getOpeningTime } from './timing.ts'

/** Positions are relative to the middle of the header. */
const HEADER = { gap: 9, symbolSize: 26, symbolLeft: -44, nameLeft: -10, baseline: 9, fontSize: 25 }
const REVISION_LINE_HEIGHT = 25
const POD_RADIUS = 48
const BOARD_BORDER = 4

export function drawEtcd({ canvas, layout: { etcd, revisions } }: WatchContext): void {
  const header = { ...etcd, h: revisions[0]!.y - etcd.y - HEADER.gap }
  const [x, y] = getCentre(header)
  const fill = getColour('etcd', 'on')

  canvas.add('etcd', etcd, [
    drawComponentBox('etcd', etcd, false).shape,
    drawHeader(header, getColour('etcd')),
    createSymbol('etcd', x + HEADER.symbolLeft, y - HEADER.symbolSize / 2, HEADER.symbolSize, fill),
    createLabel(x + HEADER.nameLeft, y + HEADER.baseline, 'etcd', { size: HEADER.fontSize, weight: 700, fill }),
  ])
}

function drawRevision(box: Box, number: string, change: string, isNew: boolean): Shape[] {
  const colour = getColour('etcd')
  const onColour = getColour('etcd', 'on')
  const firstLine = { ...box, y: box.y + box.h / 2 - REVISION_LINE_HEIGHT, h: REVISION_LINE_HEIGHT }
  const secondLine = { ...firstLine, y: firstLine.y + REVISION_LINE_HEIGHT }

  return [
    fillBox(box, { fill: isNew ? colour : paper, stroke: colour, width: 2 }),
    centreLabel(firstLine, number, { weight: 600, fill: isNew ? onColour : soft }),
    centreLabel(secondLine, change, { size: 22, weight: 700, fill: isNew ? onColour : colour }),
  ]
}

export function drawRevisions({ canvas, chart, layout, times }: WatchContext): void {
  for (const [index, { number, node }] of chart.revisions.entries()) {
    const box = layout.revisions[index]!
    const isNew = chart.hops.includes('write') && index === chart.revisions.length - 1
    const change = canvas.t(node ? 'pipes.pod-bound' : 'pipes.pod-created', { pod: chart.pod, node: node ?? '' })
    const shapes = drawRevision(box, canvas.t('pipes.revision', { number: String(number) }), change, isNew)

    // It enters where the API server's arrow ends.
    const offset = layout.storeLane.y - getCentre(box)[1]
    canvas.add(`etcd/${number}`, box, shapes, isNew && slideIn(0, offset, times.store[1]))
  }
}

/** Continues the board's left border downwards, and opens its lower border. */
function drawSpine({ x, y, w, h }: Box, board: Box): Shape[] {
  const outline = `M${x} ${y}v${h}h${w}V${board.y + board.h}`

  return [
    fillBox({ x, y, w, h }, { r: 0, fill: apiServerFill }),
    createPath(outline, { stroke: API_COLOUR, width: BOARD_BORDER }),
  ]
}

export function drawBoard({ canvas, layout: { board, spine } }: WatchContext): void {
  const tab = drawBoardTab(board, canvas.t('api-server'))
  const shapes = [tab.shapes, drawNoticeBoard(board), spine ? drawSpine(spine, board) : []]

  canvas.add('api', spine ? { ...board, h: spine.y + spine.h - board.y } : board, shapes)
}

function getCardStyle({ canvas, chart }: WatchContext): CardStyle {
  const { node } = chart.revisions.at(-1)!
  if (!node) return { status: { text: canvas.t('pipes.no-node'), colour: soft } }

  const colour = getColour('kube-scheduler')
  const isNew = chart.stage === 'bound'
  return { status: { text: node, colour, isSolid: isNew }, border: isNew ? colour : undefined }
}

/** The card appears once etcd has reported the pod. */
export function drawPinnedCard(context: WatchContext): void {
  const { canvas, chart, layout, times } = context
  if (chart.revisions.length === 0 || chart.stage === 'created') return

  const style = getCardStyle(context)
  const pod = drawPod(getCentre(getCardFace(layout.card, style)), POD_RADIUS, chart.pod, 'pending')
  const isFirst = chart.revisions.length === 1
  const motion = isFirst ? popIn(times.report[1]) : fadeIn(times.request[1])

  canvas.add('card', layout.card, drawCard(layout.card, style, pod), motion)
}

/** An envelope with a message stays in the pipe. Any other goes on into the card. */
function drawReport({ canvas, chart, layout, times }: WatchContext): void {
  const { etcdPipe, card } = layout
  const revision = layout.revisions[chart.revisions.length - 1]!
  const point = getRestingPoint(etcdPipe)
  const message = canvas.messages.find(({ from }) => from === 'etcd')

  const isPassing = chart.hops.includes('report') && !message
  const overlays = isPassing ? [animateEnvelope(chart.pod, revision, point, times.report, card)] : []
  const [box, shapes, motion] = drawFlow(etcdPipe, times.report)
  canvas.add('flow/etcd', box, shapes, { ...motion, overlays })
  if (!message) return

  const envelope = getEnvelopeBox(point)
  const trip = travelFrom(foldInto(envelope, revision), times.report)
  canvas.addMessage(message, envelope, { x: etcdPipe.from }, drawEnvelope(envelope, chart.pod), trip)
}

/** The API server's watch on etcd. */
export function drawEtcdPipe(context: WatchContext): void {
  const { canvas, chart, layout } = context
  const { etcdPipe } = layout
  if (chart.stage === 'polling') return

  // The request goes against the events' direction.
  const direction = getDirection(etcdPipe) === 'right' ? 'left' : 'right'
  const opening = chart.stage === 'opened' && wipe(direction, getOpeningTime(chart.watchers.length), TRIP)
  canvas.add('pipe/etcd', getLaneBox(etcdPipe, PIPE_HEIGHT), drawPipe(etcdPipe), opening)

  if (chart.hops.includes('report') || chart.watchers.some(({ event }) => event)) drawReport(context)
}
