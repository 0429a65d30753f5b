/** Plans a step of the watch chart, so that each effect follows its cause. Times are in ms from the click. */
import type { WatchChart } from '#scenes/frames'
import { CHANGE, LEAD, TRIP } from '#scenes/charts'

export type Span = [start: number, end: number]

/** A span is empty if its hop isn't in the step. */
export interface WatchTimes {
  /** From the writer to the API server. */
  request: Span
  /** From the API server to etcd. */
  store: Span
  /** From etcd back to the API server. */
  report: Span
  /** From the pod's card to the entrance of each pipe. */
  dispatch: Span
  /** Through the pipes. */
  delivery: Span
}

const STORE_DURATION = 500
const DISPATCH_DURATION = 400
const DELIVERY_DURATION = 800

export function planTimes({ hops }: Pick<WatchChart, 'hops'>): WatchTimes {
  let time = LEAD

  /** The pause leaves time for the hop's effect. */
  function planSpan(hop: WatchChart['hops'][number], duration: number, pause = CHANGE): Span {
    const start = time
    if (!hops.includes(hop)) return [start, start]

    time += duration + pause
    return [start, start + duration]
  }

  return {
    request: planSpan('write', TRIP),
    store: planSpan('write', STORE_DURATION),
    report: planSpan('report', TRIP),
    dispatch: planSpan('delivery', DISPATCH_DURATION, 0),
    delivery: planSpan('delivery', DELIVERY_DURATION),
  }
}

/** When the nth watch is requested. */
export const getOpeningTime = (index: number): number => LEAD + index * TRIP

export const getDuration = ([start, end]: Span): number => end - start
