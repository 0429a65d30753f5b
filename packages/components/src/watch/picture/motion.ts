import type { ChartCanvas } from '#scenes/charts'
/** Plans a step of the watch chart. Times are in ms from the click. */
import type { Box, RenderedPart, Shape, TimedMessage, Tween } from '#scenes/shapes'
import type { WatchStep } from './read-chart.ts'
import { CHANGE, createOverlay, LEAD, TRIP } from '#scenes/charts'

/** Between a cause and its effect. */
export const PAUSE = 100
/** How long two animations run together, so that they read as one. */
export const OVERLAP = 100
const HALF_FLIP = 150
const STORE_DURATION = 400
/** Before an event whose type changes, so that its selector can be highlighted first. */
const CONVERSION_DELAY = 700
/** In px. */
const ENTRANCE_INSET = 2

/** A time is missing if that doesn't happen in the step. */
export interface WatchTimes {
  /** When the API server has the request. */
  requested: number
  stored?: number
  /** When etcd sends the revision to the watch cache. */
  reported?: number
  /** When events leave the cache. */
  dispatched: number
  /** When they reach the streams. */
  atStream: number
  /** When a message leaves its stream's entrance. */
  getDeparture: (message?: TimedMessage) => number
}

/** Each turn waits for the one before it. */
function planDepartures({ messages }: ChartCanvas, { watchers }: WatchStep, atStream: number): Map<number, number> {
  const departures = new Map<number, number>()
  const deliveries = messages.filter(({ to }) => watchers.some(({ id }) => id === to))
  const isConverted = ({ to }: TimedMessage) => watchers.some(watcher => watcher.id === to && watcher.isConverted)

  let time = atStream + PAUSE
  for (const turn of [...new Set(deliveries.map(message => message.turn))].sort((a, b) => a - b)) {
    if (deliveries.some(message => message.turn === turn && isConverted(message))) time += CONVERSION_DELAY
    departures.set(turn, time)
    time += TRIP
  }

  return departures
}

export function planTimes(canvas: ChartCanvas, step: WatchStep): WatchTimes {
  const { messages } = canvas
  const isRequesting = messages.some(({ from, to }) => to === 'api' && from !== 'etcd')
  const isStoring = messages.some(({ to }) => to === 'etcd')
  const isReporting = messages.some(({ from }) => from === 'etcd')

  const requested = isRequesting ? LEAD + TRIP : LEAD
  // The close-up leaves out the writer, so its revision just appears.
  const appeared = step.closeUp && isReporting ? LEAD : undefined
  const stored = isStoring ? requested + PAUSE + STORE_DURATION : appeared
  const reportable = stored === undefined ? requested : stored + CHANGE + PAUSE
  const reported = isReporting ? reportable : undefined
  const cached = isReporting ? reportable + TRIP : undefined

  const dispatched = cached === undefined ? reportable : cached + PAUSE
  const atStream = dispatched + CHANGE
  const departures = planDepartures(canvas, step, atStream)
  const getDeparture = (message?: TimedMessage) => (message ? departures.get(message.turn)! : atStream + PAUSE)

  return { requested, stored, reported, dispatched, atStream, getDeparture }
}

/** Where a token enters its stream. */
export function getEntrance({ stream, token }: Record<'stream' | 'token', Box>): Box {
  return { ...token, x: stream.x + ENTRANCE_INSET }
}

/** An event waits at a stream's entrance, and flips over to the type that the selector gives it. */
export function animateConversion(entrance: Box, cached: Shape[], converted: Shape[], sentAt: number): RenderedPart[] {
  const flippedAt = sentAt - HALF_FLIP
  const fold: Tween = ['transform', 'none', 'scaleY(0)', flippedAt - HALF_FLIP, flippedAt]
  const unfold: Tween = ['transform', 'scaleY(0)', 'none', flippedAt, sentAt]

  return [
    createOverlay(entrance, cached, [sentAt - CONVERSION_DELAY, flippedAt], [fold]),
    createOverlay(entrance, converted, [flippedAt, sentAt + OVERLAP], [unfold]),
  ]
}
