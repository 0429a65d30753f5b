import type { Page } from 'playwright-chromium'

/** A slide and step, such as `5.2`, that a window showed. */
export interface Visit {
  position: string
}

interface RecordingWindow {
  __slidev__: { nav: { currentSlideNo: number; clicks: number } }
  visits: Visit[]
}

const KEYS = [
  ...Array.from<string>({ length: 11 }).fill('ArrowRight'),
  ...Array.from<string>({ length: 8 }).fill('ArrowLeft'),
  ...Array.from<string>({ length: 11 }).fill('ArrowRight'),
]

function startRecording(page: Page): Promise<void> {
  return page.evaluate(() => {
    const window = globalThis as unknown as RecordingWindow
    window.visits = []
    const sample = () => {
      const { currentSlideNo, clicks } = window.__slidev__.nav
      const position = `${currentSlideNo}.${clicks}`
      if (window.visits.at(-1)?.position !== position) window.visits.push({ position })
    }
    // The first key press can arrive before the first interval.
    sample()
    setInterval(sample, 20)
  })
}

function readVisits(page: Page): Promise<Visit[]> {
  return page.evaluate(() => (globalThis as unknown as RecordingWindow).visits)
}

/** Presses 30 navigation keys in the presenter window and returns the positions that both windows visited. */
export async function recordSteps(presenter: Page, audience: Page): Promise<{ led: Visit[]; followed: Visit[] }> {
  await Promise.all([presenter, audience].map(startRecording))
  await presenter.bringToFront()
  for (const key of KEYS) {
    const { length } = await readVisits(presenter)
    await presenter.keyboard.press(key)
    await presenter.waitForFunction(count => (globalThis as unknown as RecordingWindow).visits.length > count, length)
    await presenter.waitForTimeout(400)
  }
  const led = await readVisits(presenter)
  await audience.waitForFunction(
    position => (globalThis as unknown as RecordingWindow).visits.at(-1)?.position === position,
    led.at(-1)?.position,
    { polling: 50 },
  )
  return { led, followed: await readVisits(audience) }
}

/** Pairs each audience visit with the next presenter visit to that position. `cause` is undefined if there is none. */
export function matchVisits(led: Visit[], followed: Visit[]): { visit: Visit; cause: Visit | undefined }[] {
  let start = 0
  return followed.map(visit => {
    const index = led.findIndex(({ position }, at) => at >= start && position === visit.position)
    start = Math.max(start, index + 1)
    return { visit, cause: led[index] }
  })
}
