import type { CDPSession, Page } from 'playwright-chromium'

export interface Point { x: number, y: number }

async function touches(page: Page, points: Point[]): Promise<void> {
  const session: CDPSession = await page.context().newCDPSession(page)
  const [first, ...others] = points
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [first!] })
  for (const point of others)
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [point] })
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await session.detach()
}

/** A finger that goes over the glass from a point by so many px, to the left where they are negative. */
export async function swipe(page: Page, { x, y }: Point, by: number): Promise<void> {
  await touches(page, Array.from({ length: 9 }, (_, index) => ({ x: x + by * index / 8, y })))
}

/** A finger that touches the glass at a point and leaves it, whatever stands there. */
export async function tap(page: Page, point: Point): Promise<void> {
  await touches(page, [point])
}

/** Two fingers around a point, which go from one distance to another, in px: apart they enlarge the page. */
export async function pinch(page: Page, { x, y }: Point, from: number, to: number): Promise<void> {
  const session = await page.context().newCDPSession(page)
  const fingers = (apart: number) => [{ x: x - apart / 2, y, id: 0 }, { x: x + apart / 2, y, id: 1 }]
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(from).slice(0, 1) })
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(from) })
  for (let part = 1; part <= 12; part++) {
    await session.send('Input.dispatchTouchEvent', {
      type: 'touchMove',
      touchPoints: fingers(from + ((to - from) * part) / 12),
    })
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await session.detach()
}
