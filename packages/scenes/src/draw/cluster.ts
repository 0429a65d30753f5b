import type { Translate } from '#client/translate'
import type { Card, Node } from '../frames/frame-parts.ts'
import type { Actor } from '../frames/frame.ts'
import type { Writer } from '../frames/program-by-writer.ts'
import type { ClusterStep } from './cluster-step.ts'
import type { BadgeStyle } from './component-badges.ts'
import type { LocalizedFrame, Piece, RenderedLine, RenderedPart } from './drawing-pieces.ts'
import type { SceneLayout } from './layout.ts'
import type { Localized } from './localize.ts'
import type { TimedMessage } from './message-order.ts'
import type { ExtrasRenderer } from './optional-elements.ts'
import { drawBadge, drawControllerManager, getBadgeWidth } from './component-badges.ts'
import { createPiece, renderPieces } from './drawing-pieces.ts'
import { PieceCanvas } from './internals/piece-canvas.ts'
import { getLabelWidth } from './message-lines.ts'
import { assignTurns, isSentBy, listActiveIds, toIdList } from './message-order.ts'
import { drawMessageLines } from './message-routing.ts'
import { drawNodeWithContents } from './node-contents.ts'
import { drawSchedulerVerdicts } from './node-outline.ts'
import { cardHeight, drawCard } from './object-cards.ts'
import { drawExtras } from './optional-elements.ts'
import { drawPod, podRadius } from './pods.ts'
import { apiServerFill, createRect, createSymbol, createText, getColour, layOutServerName, paper } from './shapes.ts'
import { getUpdateTurn } from './update-turn.ts'
import { VIEW_SIZE } from './view-size.ts'

/** A kubelet's request to a pod that hangs under a card. */
interface Probe {
  badge: Piece
  /** The request, if its label is in the badge and not on its line. */
  unlabelledMessage?: TimedMessage
}

// Lengths are in px.
/** Centre of the pods that hang under cards. */
const HANGING_POD_Y = 293
/** The length of a probe's line without its label. */
const PROBE_LINE_LENGTH = 44
const PROBE_BADGE_HEIGHT = { oneLine: 34, twoLines: 44 }
/** Vertical offsets are from the middle of the API server's area. */
const SERVER_SYMBOL = { left: 12, top: -22, size: 18 }
const SERVER_NAME = { baseline: -7, lineHeight: 21 }

/** Draws one step: components, the API server with its objects, nodes and messages. */
export function drawCluster(
  frame: LocalizedFrame,
  layout: SceneLayout,
  translate: Translate,
  addExtras: ExtrasRenderer = drawExtras,
  viewWidth: number = VIEW_SIZE.width,
): { parts: RenderedPart[]; lines: RenderedLine[] } {
  const messages = assignTurns(frame.messages)
  const step: ClusterStep = { layout, messages, activeIds: listActiveIds(messages), viewWidth, translate }
  const probe = drawProbe(step)

  // Later pieces cover earlier ones.
  const canvas = new PieceCanvas()
  canvas.pieces.push(drawApiServer(layout))
  addCards(canvas, frame.cards ?? [], step)
  addNodes(canvas, frame.nodes ?? [], step)
  if (probe) canvas.add(probe.badge, { sides: true })
  addBadges(canvas, frame.actors ?? [], step)
  addExtras(frame, layout, translate, (piece, endpoint) => canvas.add(piece, endpoint), canvas.obstacles)

  const arrows = messages.map(message => (message === probe?.unlabelledMessage ? { ...message, word: '' } : message))

  return {
    parts: renderPieces(canvas.pieces, id => getUpdateTurn(id, frame, messages)),
    lines: drawMessageLines(arrows, canvas, { apiServer: layout.apiServer }, translate),
  }
}

export function drawApiServer({ apiServer, name }: Pick<SceneLayout, 'apiServer' | 'name'>): Piece {
  const { x, y, w, h } = apiServer
  const colour = getColour('kube-apiserver')
  const centreY = y + h / 2

  const nameLines = layOutServerName(name).map((line, index) => {
    const baseline = centreY + SERVER_NAME.baseline + index * SERVER_NAME.lineHeight
    return createText(x + line.x, baseline, line.text, { fill: colour, weight: 650 })
  })

  return createPiece('api', apiServer, [
    createRect(x, y, w, h, { r: 12, fill: apiServerFill, stroke: colour, width: 1.5 }),
    createSymbol('kube-apiserver', x + SERVER_SYMBOL.left, centreY + SERVER_SYMBOL.top, SERVER_SYMBOL.size, colour),
    nameLines,
  ])
}

function addCards(canvas: PieceCanvas, cards: readonly Localized<Card>[], { layout, messages }: ClusterStep): void {
  const watchEvents = messages.filter(message => message.kind === 'wakes')
  const eventSourceIds = new Set(watchEvents.flatMap(event => toIdList(event.from)))

  // A deleted object has no card in this step, but can still be a message's source.
  for (const [id, box] of layout.cards) canvas.ends.set(id, box)

  for (const card of cards) {
    const box = layout.cards.get(card.id)!
    const isFlat = box.h === cardHeight.flat
    const piece = drawCard(card, box, isFlat, { isEventSource: eventSourceIds.has(card.id) })

    canvas.add({ ...piece, ground: apiServerFill })
    canvas.obstacles.push(box)
    addHangingPods(canvas, card, layout)
  }
}

function addHangingPods(canvas: PieceCanvas, card: Localized<Card>, layout: SceneLayout): void {
  const pods = card.pods ?? []
  const hasPlainBackground = pods.length === 1 && !layout.unit

  for (const pod of pods) {
    const piece = drawPod(pod, layout.hanging.get(pod.id)!, layout.hangingAt ?? HANGING_POD_Y)
    canvas.add(hasPlainBackground ? { ...piece, ground: paper } : piece)
  }
}

function addNodes(canvas: PieceCanvas, nodes: readonly Localized<Node>[], step: ClusterStep): void {
  const boxes = step.layout.nodes

  for (const node of nodes) drawNodeWithContents(canvas, node, boxes.get(node.id)!, step)
  canvas.pieces.push(...drawSchedulerVerdicts(nodes, boxes))
}

/** Hanging pods have no node, so the kubelet that probes one appears beside it. */
function drawProbe({ layout, messages, viewWidth, translate }: ClusterStep): Probe | undefined {
  const request = messages.find(message => isSentBy(message, 'kubelet'))
  if (!request || layout.badges.has('kubelet')) return undefined

  const name = translate({ key: 'scene.writer.kubelet' })
  const label = request.word ?? ''
  const podRight = layout.hanging.get(toIdList(request.to)[0]!)! + podRadius
  const preferredLeft = podRight + getLabelWidth(label) + PROBE_LINE_LENGTH

  // On a phone, the line is too short for the label, which goes below the kubelet's name.
  const isLabelInBadge = preferredLeft + getBadgeWidth([name]) > viewWidth
  const lines = isLabelInBadge ? [name, label] : [name]
  const w = getBadgeWidth(lines)
  const h = isLabelInBadge ? PROBE_BADGE_HEIGHT.twoLines : PROBE_BADGE_HEIGHT.oneLine
  const x = isLabelInBadge ? viewWidth - w : preferredLeft
  const y = (layout.hangingAt ?? HANGING_POD_Y) - h / 2

  return {
    badge: drawBadge('kubelet', lines, { x, y, w, h }, { state: 'writes' }),
    unlabelledMessage: isLabelInBadge ? request : undefined,
  }
}

function addBadges(canvas: PieceCanvas, actors: readonly Localized<Actor>[], step: ClusterStep): void {
  const { badges, controllerGroup } = step.layout
  const activeBadgeIds = step.activeIds.filter(id => badges.has(id as Writer))

  if (controllerGroup) canvas.pieces.push(drawControllerManager(controllerGroup))

  for (const actor of actors) {
    const { place: box, lines } = badges.get(actor.id)!
    const state = getBadgeState(actor, activeBadgeIds)
    const badge = drawBadge(actor.id, lines, box, { state, boxed: controllerGroup !== undefined })

    canvas.add(badge, { sides: true })
    canvas.obstacles.push(badge)
  }
}

function getBadgeState({ id, state }: Localized<Actor>, activeIds: readonly string[]): BadgeStyle['state'] {
  if (state === 'stopped') return 'stopped'
  if (state === 'works' || id === activeIds.at(-1)) return 'writes'
  return activeIds.includes(id) ? 'was' : 'pale'
}
