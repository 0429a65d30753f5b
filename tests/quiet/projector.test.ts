import type { Page } from 'playwright-chromium'
import { spawn } from 'node:child_process'
import process from 'node:process'
import { expect, it } from 'vitest'
import { launchBrowser } from '../deck/browser.ts'
import { placeOf } from '../deck/on-stage.ts'
import { article, presentArticle } from '../deck/presented.ts'

/** Writes down where a window is each time that it has moved: when, in ms, and the place. */
async function follow(page: Page): Promise<() => Promise<[time: number, place: string][]>> {
  await page.evaluate(() => {
    interface Place { currentSlideNo: number, clicks: number }
    const page = globalThis as unknown as { __slidev__: { nav: Place }, moved: [number, string][] }
    page.moved = []
    setInterval(() => {
      const { currentSlideNo, clicks } = page.__slidev__.nav
      if (page.moved.at(-1)?.[1] !== `${currentSlideNo}.${clicks}`)
        page.moved.push([Date.now(), `${currentSlideNo}.${clicks}`])
    }, 20)
  })
  return () => page.evaluate(() => (globalThis as unknown as { moved: [number, string][] }).moved)
}

/** Leads a talk through 30 steps. @returns how long after the speaker the room was at each, in ms */
async function delaysOfSteps(speaker: Page, room: Page): Promise<number[]> {
  const [led, followed] = [await follow(speaker), await follow(room)]
  await speaker.bringToFront()
  const times = (count: number, key: string) => Array.from<string>({ length: count }).fill(key)
  for (const key of [...times(11, 'ArrowRight'), ...times(8, 'ArrowLeft'), ...times(11, 'ArrowRight')]) {
    const { length } = await led()
    await speaker.keyboard.press(key)
    // A busy page writes a place down late: none may be left out.
    await expect.poll(async () => (await led()).length).toBeGreaterThan(length)
    await speaker.waitForTimeout(400)
  }
  await expect.poll(() => placeOf(room)).toBe(await placeOf(speaker))
  const steps = await led()
  let at = -1
  const delays: number[] = []
  for (const [time, place] of await followed()) {
    const next = steps.findIndex(([, step], index) => index > at && step === place)
    expect(next, `${place} is a step forward`).toBeGreaterThan(at)
    at = next
    delays.push(time - steps[at]![0])
  }
  expect(at).toBe(steps.length - 1)
  return delays
}

it('keeps the projector with the speaker on a machine that two other programs keep busy', async () => {
  const talk = await presentArticle(article('On a busy machine'), 3914)
  const browser = await launchBrowser()
  const context = await browser.newContext()
  const [speaker, room] = [await talk.open(context, 'presenter/1'), await talk.open(context, '')]
  // Before an audience, the talk has loaded.
  await Promise.all([speaker, room].map(page => page.waitForLoadState('networkidle')))
  const busy = [1, 2].map(() => spawn(process.execPath, ['-e', 'for (;;);']))
  try {
    const delays = await delaysOfSteps(speaker, room)
    expect(Math.max(...delays), `ms after the speaker: ${delays.join(', ')}`).toBeLessThan(1000)
  }
  finally {
    busy.forEach(program => program.kill())
    await browser.close()
    await talk.end()
  }
})
