import type { Translate } from '../../../locales/translate.ts'
import type { Writer } from '../../scenes/program-by-writer.ts'
import type { LocalizedFrame, Piece, RenderedLine, RenderedPart } from './drawing-pieces.ts'
import type { AddPiece, Endpoint, RouteRequest } from './edge-routing.ts'
import type { SceneLayout } from './layout.ts'
import type { TimedMessage } from './message-order.ts'
import type { ExtrasRenderer } from './optional-elements.ts'
import type { Box, Hue } from './shapes.ts'
import { drawBadge, drawControllerManager, drawRemark, getBadgeWidth } from './component-badges.ts'
import { createPiece, renderPieces } from './drawing-pieces.ts'
import { enlargeLineLabels } from './enlarge-line-labels.ts'
import { drawLine, getLabelWidth, getMessageHue } from './message-lines.ts'
import { assignTurns, getChangeTurn, getSenderHue, listActiveIds, toIdList } from './message-order.ts'
import { drawNodeWithContents } from './node-contents.ts'
import { drawSchedulerVerdicts } from './node-outline.ts'
import { cardHeight, drawCard, REQUESTS_WIDTH } from './object-cards.ts'
import { drawExtras } from './optional-elements.ts'
import { drawPod, podRadius } from './pods.ts'
import { routeAll } from './route-solver.ts'
import { apiServerFill, createRect, createSymbol, createText, getColour, layOutServerName, paper } from './shapes.ts'
import { LABEL_SIZES } from './text-metrics.ts'
import { VIEW_SIZE } from './view-size.ts'

/** Centre y of pods that hang under cards, in px. */
const HANGING_POD_Y = 293

/** A step's shapes, and the endpoints and obstacles for its lines. */
export interface RoutingContext {
  pieces: Piece[]
  ends: Map<string, Endpoint>
  obstacles: Box[]
}

/** Draws one step: components, the API server with its objects, nodes and messages. */
export function drawCluster(
  frame: LocalizedFrame,
  layout: SceneLayout,
  translate: Translate,
  extras: ExtrasRenderer = drawExtras,
  width: number = VIEW_SIZE.width,
): { parts: RenderedPart[]; lines: RenderedLine[] } {
  const sent = assignTurns(frame.messages)
  const acting = listActiveIds(sent)
  const setting: RoutingContext = { pieces: [drawApiServer(layout)], ends: new Map(), obstacles: [] }
  const { pieces, ends, obstacles } = setting
  const put: AddPiece = (one, end = {}) => {
    pieces.push(one)
    ends.set(one.id, { x: one.x, y: one.y, w: one.w, h: one.h, ...end })
  }

  // Lines to a kubelet leave a card downwards. Others may leave sideways if badges sit on the API server's edge.
  const isKubelet = sent.some(({ to }) => toIdList(to).some(id => id.endsWith('/kubelet')))
  const inApiServer = { sides: layout.stage.badge.onEdge === true && !isKubelet }
  // A deleted object can still be a message's source.
  layout.cards.forEach((place, id) => ends.set(id, { ...place, ...inApiServer }))
  const eventSources = new Set(sent.flatMap(({ kind, from }) => (kind === 'wakes' ? toIdList(from) : [])))
  for (const one of frame.cards ?? []) {
    const place = layout.cards.get(one.id)!
    put(
      {
        ...drawCard(one, place, place.h === cardHeight.flat, {
          ...(layout.unit && { unit: layout.unit }),
          isEventSource: eventSources.has(one.id),
        }),
        ground: apiServerFill,
      },
      { ...inApiServer, ...(one.asks && { foot: place.w - REQUESTS_WIDTH }) },
    )
    obstacles.push(place)
    one.pods?.forEach((each, _, { length }) =>
      put({
        ...drawPod(each, layout.hanging.get(each.id)!, layout.hangingAt ?? HANGING_POD_Y),
        ...(length === 1 && !layout.unit && { ground: paper }),
      }),
    )
  }
  for (const node of frame.nodes ?? [])
    drawNodeWithContents(node, layout.nodes.get(node.id)!, { acting, sent, layout, translate, put, ends, obstacles })
  pieces.push(...drawSchedulerVerdicts(frame.nodes ?? [], layout.nodes))
  // Hanging pods have no node, so the kubelet that probes one appears beside it.
  const asked = sent.find(({ from }) => toIdList(from).includes('kubelet') && !layout.badges.has('kubelet'))
  if (asked) {
    const name = translate({ key: 'scene.writer.kubelet' })
    const pod = layout.hanging.get(toIdList(asked.to)[0]!)! + podRadius
    const x = pod + getLabelWidth(asked.word ?? '') + 44
    // On a phone, its request goes below its name.
    const isTight = x + getBadgeWidth([name]) > width
    const lines = isTight ? [name, asked.word ?? ''] : [name]
    const [w, h] = [getBadgeWidth(lines), isTight ? 44 : 34]
    if (isTight) asked.word = ''
    put(
      drawBadge(
        'kubelet',
        lines,
        { x: isTight ? width - w : x, y: (layout.hangingAt ?? HANGING_POD_Y) - h / 2, w, h },
        { state: 'writes' },
      ),
      { sides: true },
    )
  }
  if (layout.controllerGroup) pieces.push(drawControllerManager(layout.controllerGroup))
  const activeActors = acting.filter(id => layout.badges.has(id as Writer))
  for (const { id, state: own, label } of frame.actors ?? []) {
    const { place, lines } = layout.badges.get(id)!
    const state =
      own === 'stopped'
        ? own
        : own === 'works' || id === activeActors.at(-1)
          ? 'writes'
          : activeActors.includes(id)
            ? 'was'
            : 'pale'
    const isOnEdge = layout.stage.badge.onEdge === true
    const one = drawBadge(id, lines, place, { state, boxed: isOnEdge || layout.controllerGroup !== undefined })
    put(one, { sides: !isOnEdge })
    if (label !== undefined && (state === 'writes' || state === 'was')) put(drawRemark(id, label, place, width))
    obstacles.push(one)
  }
  extras(frame, layout, translate, put, obstacles)
  return {
    parts: renderPieces(pieces, id => getUpdateTurn(id, frame, sent)),
    lines: drawMessageLines(sent, setting, { apiServer: layout.apiServer }, translate),
  }
}

/**
 * The turn after which an element updates. A pod waits for other components' writes to its object, such as the
 * scheduler's binding.
 */
function getUpdateTurn(id: string, frame: LocalizedFrame, sent: readonly TimedMessage[]): number {
  if (id.endsWith('/remark')) return getChangeTurn([id.split('/')[0]!], sent)
  if (id === 'message') return Math.max(...frame.message!.cards.map(card => getChangeTurn([card], sent)))
  // The desired state changes on a write. A pod appears or disappears when a message reaches it.
  const getLastTurn = (isCause: (message: TimedMessage) => boolean) =>
    Math.max(0, ...sent.filter(isCause).map(({ turn }) => turn))
  if (id === 'wanted') return getLastTurn(({ kind }) => kind === 'writes')
  const owners = listOwners(id, frame)
  if (owners.some(owner => owner.includes('/')) && sent.some(({ to }) => toIdList(to).includes(id)))
    return getLastTurn(({ to }) => toIdList(to).includes(id))
  const notification = sent.find(
    ({ from, to }) =>
      toIdList(to).some(one => one === `Pod/${id}` || one === `Node/${id}`) &&
      !toIdList(from).some(one => one === id || owners.includes(one)),
  )
  return Math.max(getChangeTurn([id, ...owners], sent), notification?.turn ?? 0)
}

/**
 * Other IDs whose messages update an element: a pod's node or parent object, all nodes for the shared kubelet badge,
 * the cloud for the load balancer, and the scheduler for its verdicts.
 */
function listOwners(id: string, { nodes = [], cards = [] }: LocalizedFrame): string[] {
  if (id === 'kubelets') return nodes.map(node => node.id)
  if (id === 'load-balancer' || id === 'address') return ['cloud']
  if (id === 'verdicts') return ['kube-scheduler']
  return [...nodes, ...cards].filter(({ pods = [] }) => pods.some(pod => pod.id === id)).map(owner => owner.id)
}

export function drawApiServer({ apiServer, name }: Pick<SceneLayout, 'apiServer' | 'name'>): Piece {
  const { x, y, w, h } = apiServer
  const hue = getColour('kube-apiserver')
  const middle = y + h / 2
  const lines = layOutServerName(name)
  return createPiece('api', apiServer, [
    createRect(x, y, w, h, { r: 12, fill: apiServerFill, stroke: hue, width: 1.5 }),
    createSymbol('kube-apiserver', x + 12, middle - 22, 18, hue),
    ...lines.map((line, at) => createText(x + line.x, middle - 7 + at * 21, line.text, { fill: hue, weight: 650 })),
  ])
}

/** Cost per separate line, so that a branching line is preferred unless it is this much worse. */
const SPLIT_PENALTY = 60

const DEFAULT_LABEL_KEYS: Partial<Record<TimedMessage['kind'], string>> = {
  wakes: 'scene.verb.watch-event',
  writes: 'scene.verb.writes',
}

/** One line of a message, before routing. */
interface LineDraft {
  link: RouteRequest
  message: TimedMessage
  word: string
  sender: Hue
}

/**
 * Draws messages as lines with labels inside the view. Equal numbers of senders and receivers are paired, with one line
 * each.
 */
export function drawMessageLines(
  sent: readonly TimedMessage[],
  { ends, obstacles }: RoutingContext,
  { apiServer, width = apiServer.w }: Pick<SceneLayout, 'apiServer'> & { width?: number },
  translate: Translate,
): RenderedLine[] {
  const getEndpoint = (id: string): Endpoint => {
    const end = ends.get(id)
    if (!end)
      throw new Error(`A message begins or ends at ${id}, which isn't in the picture: ${[...ends.keys()].join(', ')}`)
    return end
  }
  const createDrafts = (message: TimedMessage, isApart: boolean): LineDraft[] => {
    const [from, to] = [toIdList(message.from), toIdList(message.to)]
    const defaultKey = DEFAULT_LABEL_KEYS[message.kind]
    const word = message.word ?? (defaultKey ? translate({ key: defaultKey }) : '')
    const pairs =
      from.length > 1 && from.length === to.length
        ? from.map((one, at) => [[one], [to[at]!]] as const)
        : isApart
          ? from.flatMap(one => to.map(other => [[one], [other]] as const))
          : [[from, to] as const]
    return pairs.map(([from, to], at) => {
      // Parallel lines share one label.
      const own = at ? '' : word
      return {
        link: {
          id: pairs.length > 1 ? `${message.id}/${at}` : message.id,
          from: from.map(getEndpoint),
          to: to.map(getEndpoint),
          word: getLabelWidth(own),
          mayBeMute: message.word === undefined,
          ...(message.both && { heads: 2 }),
        },
        message,
        word: own,
        sender: getSenderHue(from[0]!),
      }
    })
  }
  // Try every combination of branching and separate lines.
  const branching = sent.filter(
    ({ from, to }) =>
      (toIdList(from).length === 1) !== (toIdList(to).length === 1) && toIdList(from).length + toIdList(to).length < 5,
  )
  const variants = Array.from({ length: 2 ** branching.length }, (_, bits) => {
    const drafts = sent.flatMap(message =>
      createDrafts(message, Boolean((bits >> branching.indexOf(message)) & 1) && branching.includes(message)),
    )
    const { routes, cost } = routeAll(
      drafts.map(({ link }) => link),
      obstacles,
      { x: 0, y: 0, w: width, h: VIEW_SIZE.height },
    )
    return { drafts, routes, cost: cost + drafts.length * SPLIT_PENALTY }
  })
  const { drafts, routes } = variants.sort((a, b) => a.cost - b.cost)[0]!
  const words = drafts.map(({ word }) => word)
  const enlarged = enlargeLineLabels(routes, words, obstacles, width)
  return drafts.map(({ link, message, word, sender }, at) => {
    const route = (enlarged ?? routes)[at]!
    const isIn = (place?: Box) =>
      place &&
      route.word &&
      route.word.x > place.x &&
      route.word.x + route.word.w < place.x + place.w &&
      route.word.y > place.y &&
      route.word.y + route.word.h < place.y + place.h
    return drawLine(link.id, message.turn, route, {
      kind: message.kind,
      hue: getMessageHue(message.kind, sender),
      word,
      ...(message.failed && { failed: true }),
      ...(message.both && { both: true }),
      ...(enlarged && { size: LABEL_SIZES.large }),
      ground: isIn(apiServer) ? apiServerFill : paper,
    })
  })
}
