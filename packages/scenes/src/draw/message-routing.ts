/** Turns a step's messages into lines between the elements that are already placed. */
import type { Translate } from '#client/translate'
import type { RenderedLine } from './drawing-pieces.ts'
import type { Endpoint, Route, RouteRequest } from './edge-routing.ts'
import type { TimedMessage } from './message-order.ts'
import type { Box } from './shapes.ts'
import { enlargeLineLabels } from './enlarge-line-labels.ts'
import { drawLine, getLabelWidth, getMessageHue } from './message-lines.ts'
import { getSenderHue, toIdList } from './message-order.ts'
import { routeAll } from './route-solver.ts'
import { apiServerFill, paper } from './shapes.ts'
import { LABEL_SIZES } from './text-metrics.ts'
import { VIEW_SIZE } from './view-size.ts'

interface RoutingContext {
  /** Where lines can start or end, by element ID. */
  ends: ReadonlyMap<string, Endpoint>
  obstacles: readonly Box[]
}

/** The IDs that one line connects. With several on one side, it branches. */
interface Connection {
  from: readonly string[]
  to: readonly string[]
}

/** One line of a message, before routing. */
interface Line extends Connection {
  id: string
  label: string
  message: TimedMessage
}

interface RoutedLines {
  lines: readonly Line[]
  /** One for each line. */
  routes: Route[]
  cost: number
}

/** Cost per separate line, so that a branching line is preferred unless it is this much worse. */
const SPLIT_PENALTY = 60
/** A message with more senders and receivers than this is never split. */
const MAX_SPLIT_ENDPOINTS = 4

const DEFAULT_LABEL_KEYS: Partial<Record<TimedMessage['kind'], string>> = {
  wakes: 'scene.verb.watch-event',
  writes: 'scene.verb.writes',
}

/** Draws messages as labelled lines inside the view, along the routes with the lowest cost. */
export function drawMessageLines(
  messages: readonly TimedMessage[],
  context: RoutingContext,
  { apiServer, width = apiServer.w }: { apiServer: Box; width?: number },
  translate: Translate,
): RenderedLine[] {
  const candidates = listLineCombinations(messages, translate).map(lines => routeLines(lines, context, width))
  const { lines, routes } = candidates.sort((a, b) => a.cost - b.cost)[0]!

  const labels = lines.map(line => line.label)
  const enlargedRoutes = enlargeLineLabels(routes, labels, context.obstacles, width)
  const fontSize = enlargedRoutes ? LABEL_SIZES.large : undefined

  return lines.map((line, index) => drawRoutedLine(line, (enlargedRoutes ?? routes)[index]!, apiServer, fontSize))
}

/** Lists every combination of branching and separate lines that shows the messages. */
function listLineCombinations(messages: readonly TimedMessage[], translate: Translate): Line[][] {
  let combinations: Line[][] = [[]]

  for (const message of messages) {
    const options = listConnectionOptions(message).map(connections => createLines(message, connections, translate))
    combinations = options.flatMap(lines => combinations.map(earlierLines => [...earlierLines, ...lines]))
  }

  return combinations
}

/** The ways to connect a message's senders and receivers. Equal numbers of them are paired, with one line each. */
function listConnectionOptions(message: TimedMessage): Connection[][] {
  const senders = toIdList(message.from)
  const receivers = toIdList(message.to)

  if (senders.length > 1 && senders.length === receivers.length) {
    const paired = senders.map((sender, index) => ({ from: [sender], to: [receivers[index]!] }))
    return [paired]
  }

  const joined = [{ from: senders, to: receivers }]
  const branchesOnOneSide = (senders.length === 1) !== (receivers.length === 1)
  if (!branchesOnOneSide || senders.length + receivers.length > MAX_SPLIT_ENDPOINTS) return [joined]

  const separate = senders.flatMap(sender => receivers.map(receiver => ({ from: [sender], to: [receiver] })))
  return [joined, separate]
}

function createLines(message: TimedMessage, connections: readonly Connection[], translate: Translate): Line[] {
  const defaultKey = DEFAULT_LABEL_KEYS[message.kind]
  const label = message.word ?? (defaultKey ? translate({ key: defaultKey }) : '')

  return connections.map((connection, index) => ({
    ...connection,
    id: connections.length > 1 ? `${message.id}/${index}` : message.id,
    // Parallel lines share one label.
    label: index === 0 ? label : '',
    message,
  }))
}

function routeLines(lines: readonly Line[], context: RoutingContext, viewWidth: number): RoutedLines {
  const requests = lines.map(line => createRouteRequest(line, context))
  const { routes, cost } = routeAll(requests, context.obstacles, { x: 0, y: 0, w: viewWidth, h: VIEW_SIZE.height })

  return { lines, routes, cost: cost + lines.length * SPLIT_PENALTY }
}

function createRouteRequest({ id, from, to, label, message }: Line, context: RoutingContext): RouteRequest {
  return {
    id,
    from: from.map(sender => getEndpoint(sender, context)),
    to: to.map(receiver => getEndpoint(receiver, context)),
    word: getLabelWidth(label),
    mayBeMute: message.word === undefined,
    heads: message.both ? 2 : undefined,
  }
}

function getEndpoint(id: string, { ends }: RoutingContext): Endpoint {
  const endpoint = ends.get(id)
  if (endpoint) return endpoint

  throw new Error(`A message begins or ends at ${id}, which isn't in the picture: ${[...ends.keys()].join(', ')}`)
}

function drawRoutedLine(
  { id, from, label, message }: Line,
  route: Route,
  apiServer: Box,
  fontSize?: number,
): RenderedLine {
  return drawLine(id, message.turn, route, {
    kind: message.kind,
    hue: getMessageHue(message.kind, getSenderHue(from[0]!)),
    word: label,
    failed: message.failed,
    both: message.both,
    size: fontSize,
    ground: route.word && isInside(route.word, apiServer) ? apiServerFill : paper,
  })
}

function isInside({ x, y, w, h }: Box, outer: Box): boolean {
  return x > outer.x && x + w < outer.x + outer.w && y > outer.y && y + h < outer.y + outer.h
}
