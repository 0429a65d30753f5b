/** Helpers that drive the exercise page of the built site. */
import type { Page } from 'playwright-chromium'
import type { Exercise } from '#compiler/exercises'
import { expect } from 'vitest'

export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

/** Opens an exercise from any state of the page. */
export async function openExercise(page: Page, { id, title }: Pick<Exercise, 'id' | 'title'>): Promise<void> {
  await page.evaluate(id => (location.hash = `task/${id}`), id)
  await page.getByRole('heading', { name: title, exact: true }).waitFor()
  await page.locator('.live-cluster[data-ready]').waitFor()
}

/** Runs the cluster's clock ten times faster. On a phone, its controls are in the Cluster tab. */
export async function speedUp(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await page.getByRole('button', { name: /10×/ }).click()
}

/** Reads the cluster's time from the page, in seconds. */
async function readClock(page: Page): Promise<number> {
  const [minutes = 0, seconds = 0] = (await page.locator('.time-line time').textContent())!.split(':').map(Number)
  return minutes * 60 + seconds
}

/** Enters commands, and waits three seconds of cluster time after each. */
export async function runCommands(page: Page, lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    await page.getByRole('textbox', { name: 'Command line' }).fill(line)
    await page.getByRole('textbox', { name: 'Command line' }).press('Enter')
    const now = await readClock(page)
    await expect.poll(() => readClock(page)).toBeGreaterThanOrEqual(now + 3)
  }
}

export function waitForSolved(page: Page, { title }: Pick<Exercise, 'title'>) {
  return page.getByRole('heading', { name: `Solved: ${title}` }).waitFor()
}
