import type { Page } from 'playwright-chromium'
import type { Position } from '#base/geometry'
import { setTimeout as sleep } from 'node:timers/promises'

/** Chromium starts no fling if a finger rests for 80 ms before it lifts. A fling would swallow the next tap. */
const REST_MS = 100

/**
 * Sends a gesture without waiting for the page between events, like a real finger. Otherwise a stalled page would turn
 * a tap, or the start of a swipe, into a long press.
 * @param page receives the gesture
 * @param frames the positions of all fingers, first where they land and then after each move
 */
async function dispatchGesture(page: Page, frames: Position[][]): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const timestamp = Date.now() / 1000
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', points: Position[], timestamp?: number) =>
    session.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: points.map((point, id) => ({ ...point, id })),
      timestamp,
    })
  const sent = frames.map((points, index) => send(index === 0 ? 'touchStart' : 'touchMove', points, timestamp))
  const isTap = frames.length === 1
  if (!isTap) await Promise.all([...sent, sleep(REST_MS)])
  await Promise.all([...sent, send('touchEnd', [], isTap ? timestamp : undefined)])
  await session.detach()
}

/** Returns evenly spaced values, including both ends. */
function interpolate(from: number, to: number, steps: number): number[] {
  return Array.from({ length: steps + 1 }, (_, step) => from + ((to - from) * step) / steps)
}

/** Swipes horizontally from a point by a distance in px. Negative is to the left. */
export function swipe(page: Page, { x, y }: Position, distance: number): Promise<void> {
  const frames = interpolate(x, x + distance, 8).map(x => [{ x, y }])
  return dispatchGesture(page, frames)
}

/** Taps a point, whatever element is there. */
export function tap(page: Page, point: Position): Promise<void> {
  return dispatchGesture(page, [[point]])
}

/** Pinches around a point from one finger distance to another, in px. Spreading zooms in. */
export function pinch(page: Page, { x, y }: Position, from: number, to: number): Promise<void> {
  const frames = interpolate(from, to, 12).map(apart => [-1, 1].map(side => ({ x: x + (side * apart) / 2, y })))
  return dispatchGesture(page, frames)
}
