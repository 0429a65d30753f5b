/** A write goes from its client to the API server, which alone writes to etcd. */
import type { Point } from '#base/geometry'
import type { Box, RenderedPart, Shape, Tween } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { Span } from './timing.ts'
import { CHANGE, createOverlay, drawArrow, drawLoop, drawPod, getCentre, getSquare, wipe } from '#scenes/charts'
import { getBoundingBox, getColour, splitInTwoLines } from '#scenes/shapes'
import { listEnds } from './layout.ts'
import { API_COLOUR, moveTo } from './pipes.ts'
import { getDuration } from './timing.ts'

interface Arrow {
  box: Box
  shapes: Shape[]
  tail: Point
  span: Span
  tweens: Tween[]
}

const CREATOR = 'replicaset-controller'
const ARROW_PADDING = 12
const POD_RADIUS = 26

function createArrow(points: readonly Point[], colour: string, span: Span): Arrow {
  const tail = points[0]!
  const direction = points.at(-1)![0] > tail[0] ? 'right' : 'left'
  const box = getBoundingBox(points.map(point => getSquare(point, ARROW_PADDING)))

  return { box, shapes: drawArrow(points, colour), tail, span, ...wipe(direction, span[0], getDuration(span)) }
}

/** The new pod rides along with its write, through the API server and into etcd. */
function animatePod({ chart, layout, times: { request, store } }: WatchContext): RenderedPart {
  const { createRoute, board, storeLane, etcd } = layout
  const start = createRoute[0]!
  const [boardX] = getCentre(board)
  const box = getSquare(start, POD_RADIUS)

  const entered = moveTo(box, [boardX, start[1]])
  const checked = moveTo(box, [boardX, storeLane.y])
  const stored = moveTo(box, [getCentre(etcd)[0], storeLane.y])
  const tweens: Tween[] = [
    ['transform', 'none', entered, ...request],
    ['transform', entered, checked, request[1], store[0]],
    ['transform', checked, stored, ...store],
  ]

  return createOverlay(box, drawPod(start, POD_RADIUS, chart.pod, 'pending'), [request[0], store[1]], tweens)
}

export function drawWrite(context: WatchContext): void {
  const { canvas, chart, layout, times } = context
  const { creator } = layout
  const isCreating = chart.revisions.length === 1
  const route = isCreating ? layout.createRoute : layout.bindRoute
  const arrows = [
    createArrow(route, getColour(isCreating ? CREATOR : 'kube-scheduler'), times.request),
    createArrow(listEnds(layout.storeLane), API_COLOUR, times.store),
  ]

  const messages = canvas.messages.filter(({ kind }) => kind === 'writes')
  for (const [index, message] of messages.entries()) {
    const { box, shapes, tail, tweens } = arrows[index]!
    canvas.addMessage(message, box, { x: tail[0] }, shapes, { tweens })
  }
  if (!isCreating) return

  const robot = drawLoop(CREATOR, creator, splitInTwoLines(canvas.getName(CREATOR)), 'acting')
  if (messages.length > 0) return canvas.add(CREATOR, creator, robot, { overlays: [animatePod(context)] })

  // The step is about the event that follows, so the write fades once it is stored.
  const end = times.store[1]
  const overlays = [
    createOverlay(creator, robot, [CHANGE, end], [], CHANGE),
    ...arrows.map(({ box, shapes, span, tweens }) => createOverlay(box, shapes, [span[0], end], tweens, CHANGE)),
    animatePod(context),
  ]
  canvas.add('write', creator, [], { overlays })
}
