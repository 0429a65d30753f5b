import { afterAll, beforeAll, expect, it } from 'vitest'
import { launchBrowser } from '../deck/browser.ts'
import { sceneSite } from '../deck/built-site.ts'
import { serveFolder } from '../deck/serve.ts'

let site: Awaited<ReturnType<typeof serveFolder>>
let browser: Awaited<ReturnType<typeof launchBrowser>>
beforeAll(async () => {
  site = await serveFolder(await sceneSite())
  browser = await launchBrowser()
})
afterAll(async () => {
  await browser?.close()
  await site?.close()
})

/** Takes a scene over in a page of its own. @returns ms of its processor until the cluster stands */
async function takeOver(): Promise<number> {
  const page = await browser.newPage()
  await page.goto(`${site.url}#/12?clicks=6`)
  await page.locator('.board-scene:visible').waitFor()
  // The cluster gets ready behind the slide.
  await page.waitForTimeout(3_000)
  const session = await page.context().newCDPSession(page)
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const spent = async () => {
    const { metrics } = await session.send('Performance.getMetrics')
    return metrics.find(({ name }) => name === 'TaskDuration')!.value * 1000
  }
  const before = await spent()
  await page.keyboard.press('t')
  await page.locator('.live-cluster[data-ready]').waitFor()
  const time = await spent() - before
  await page.close()
  return time
}

it('takes a scene over within half a second of a CPU that is four times slower', async () => {
  const times: number[] = []
  // Whatever else the machine does makes it longer, never shorter: the best counts.
  while (times.length < 5 && !times.some(time => time < 500))
    times.push(await takeOver())
  expect(Math.min(...times)).toBeLessThan(500)
})
