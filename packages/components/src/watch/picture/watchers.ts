/** Each watcher with its pipe, what it asked for, and the event that it gets. */
import type { Point } from '#base/geometry'
import type { Box, Motion, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { Lane } from './layout.ts'
import {
  centreLabel,
  CHANGE,
  createBox,
  createOverlay,
  drawLoop,
  drawSleep,
  fadeIn,
  popIn,
  slideIn,
  TRIP,
  wipe,
} from '#scenes/charts'
import { getColour } from '#scenes/shapes'
import { getLaneBox, getWatcherBox } from './layout.ts'
import {
  animateEnvelope,
  API_COLOUR,
  drawEnvelope,
  drawFlow,
  drawPipe,
  drawWalls,
  getEnvelopeBox,
  getRestingPoint,
  moveTo,
  PIPE_HEIGHT,
  travelFrom,
} from './pipes.ts'
import { getOpeningTime } from './timing.ts'

type Watcher = WatchContext['chart']['watchers'][number]

const LABEL_HEIGHT = 24
/** From the middle of the pipe, so that an envelope passes between the two labels. */
const SELECTOR_RISE = 43
const EVENT_TYPE = { w: 110, drop: 38 }
/** From the watcher's top right corner. */
const SLEEP = { left: 38, rise: 5, size: 27 }
/** How far a request travels along its pipe, which it never leaves. */
const REQUEST_DISTANCE = 46
const CODE_STYLE = { mono: true, weight: 700, size: 21, fill: API_COLOUR }

export function drawWatcher({ canvas }: WatchContext, { id, program }: Watcher, box: Box, isAwake: boolean): Shape[] {
  const lines = program === 'kubelet' ? [program, id] : [canvas.t('pipes.scheduler')]
  if (isAwake) return drawLoop(program, box, lines, 'acting')

  const sleep = drawSleep([box.x + box.w - SLEEP.left, box.y - SLEEP.rise], SLEEP.size)
  return [...drawLoop(program, box, lines, 'idle'), ...sleep]
}

/** `openedAt` is set in the step that opens the pipe. */
function drawWatch({ canvas }: WatchContext, { id, program, selector }: Watcher, pipe: Lane, openedAt?: number): void {
  const isOpening = openedAt !== undefined
  canvas.add(`pipe/${id}`, getLaneBox(pipe, PIPE_HEIGHT), drawPipe(pipe), isOpening && wipe('left', openedAt))

  const box = getLaneBox({ ...pipe, y: pipe.y - SELECTOR_RISE }, LABEL_HEIGHT)
  const label = centreLabel(box, selector, { size: 22, weight: 700, fill: getColour(program) })
  canvas.add(`selector/${id}`, box, [label], isOpening && fadeIn(openedAt))
}

/** A watcher sends its one request, and falls asleep. */
function drawOpening(context: WatchContext, watcher: Watcher, pipe: Lane, openedAt: number): void {
  const { canvas } = context
  const box = getWatcherBox(pipe)
  drawWatch(context, watcher, pipe, openedAt)

  const awake = createOverlay(box, drawWatcher(context, watcher, box, true), [0, openedAt + TRIP], [], CHANGE)
  const motion: Motion = { ...fadeIn(openedAt + TRIP), replaces: [0, CHANGE], overlays: [awake] }
  canvas.add(watcher.id, box, drawWatcher(context, watcher, box, false), motion)

  // The pipe is the request's line, and its text follows the open end.
  const request = canvas.messages.find(({ from }) => from === watcher.id)!
  const pipeBox = getLaneBox(pipe, PIPE_HEIGHT)
  canvas.addMessage(request, pipeBox, { x: pipe.to }, [drawWalls(pipeBox)], wipe('left', openedAt))

  const trip = slideIn(REQUEST_DISTANCE, 0, openedAt + TRIP / 3, (2 * TRIP) / 3)
  canvas.add(`request/${watcher.id}`, pipeBox, [centreLabel(pipeBox, request.word!, CODE_STYLE)], trip)
}

/** A copy of the card leaves for the pipe's entrance, and travels to the watcher. */
function drawDelivery({ canvas, chart, layout, times }: WatchContext, { id, event }: Watcher, pipe: Lane): void {
  const entrance: Point = [layout.entrance, pipe.y]
  const [box, shapes, motion] = drawFlow(pipe, times.delivery)
  const copy = animateEnvelope(chart.pod, layout.card, entrance, times.dispatch)
  canvas.add(`flow/${id}`, box, shapes, { ...motion, overlays: [copy] })

  const [x, y] = getRestingPoint(pipe)
  const envelope = getEnvelopeBox([x, y])
  const message = canvas.messages.find(({ to }) => to === id)!
  const trip = travelFrom(moveTo(envelope, entrance), times.delivery)
  canvas.addMessage(message, envelope, { x: layout.entrance }, drawEnvelope(envelope, chart.pod), trip)

  const typeBox = createBox(x - EVENT_TYPE.w / 2, y + EVENT_TYPE.drop - LABEL_HEIGHT / 2, EVENT_TYPE.w, LABEL_HEIGHT)
  canvas.add(`event/${id}`, typeBox, [centreLabel(typeBox, event!.type, CODE_STYLE)], popIn(times.delivery[1]))
}

function drawRow(context: WatchContext, watcher: Watcher, pipe: Lane): void {
  const { canvas, times } = context
  drawWatch(context, watcher, pipe)
  if (watcher.event) drawDelivery(context, watcher, pipe)

  const box = getWatcherBox(pipe)
  const isAwake = watcher.event !== undefined || canvas.messages.some(({ from }) => from === watcher.id)
  const waking = watcher.event !== undefined && fadeIn(times.delivery[1])
  canvas.add(watcher.id, box, drawWatcher(context, watcher, box, isAwake), waking)
}

export function drawWatchers(context: WatchContext): void {
  const { chart, layout } = context

  for (const [index, watcher] of chart.watchers.entries()) {
    const pipe = layout.pipes[index]!
    if (chart.stage === 'opened') drawOpening(context, watcher, pipe, getOpeningTime(index))
    else drawRow(context, watcher, pipe)
  }
}
