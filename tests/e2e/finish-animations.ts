import type { Page } from 'playwright-chromium'
import { waitForSlide } from './geometry.ts'

/** Longer than any step's animation, in ms. */
const SKIPPED_TIME = 30_000

/** Prepares a loaded page for {@link finishAnimations}. Frames stay real, because layout depends on them. */
export async function installFakeTimers(page: Page): Promise<void> {
  const frameFunctions = await page.evaluateHandle(() => ({ requestAnimationFrame, cancelAnimationFrame }))
  await page.clock.install()
  await frameFunctions.evaluate(functions => void Object.assign(window, functions))
}

/** Skips to the end of the current step. A scene removes its animations with a timer, so the clock advances too. */
export async function finishAnimations(page: Page): Promise<void> {
  await page.clock.fastForward(SKIPPED_TIME)
  await page.evaluate(() => {
    for (const animation of document.getAnimations())
      if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish()
  })
  await waitForSlide(page)
}
