import type { Browser, BrowserContextOptions } from 'playwright-chromium'
import type { DeckStep, WalkOptions } from '../e2e/walk-deck.ts'
import { expect } from 'vitest'
import { readSourceSlides } from '../e2e/source-slides.ts'
import { collectPageErrors, walkDeck } from '../e2e/walk-deck.ts'

export interface Display extends Pick<WalkOptions, 'inspect'> {
  options: BrowserContextOptions
}

/** Expects every step of a deck to be unclipped, legible and free of errors, and returns the steps. */
export async function checkSteps(
  browser: Browser,
  { url, entry }: { url: string; entry: string },
  { options, inspect }: Display,
): Promise<DeckStep[]> {
  const aliases = (await readSourceSlides(entry)).map(({ alias }) => alias)
  const context = await browser.newContext(options)
  const page = await context.newPage()
  const errors = await collectPageErrors(page, url)

  await page.goto(url)
  const steps = await walkDeck(page, aliases, { inspect })
  await context.close()

  const problems = steps.flatMap(({ slide, findings, found }) => [
    ...findings.map(({ kind, text, where, detail }) => `slide ${slide}, ${kind}: "${text}" ${detail} (${where})`),
    ...found.map(what => `slide ${slide}, ${what}`),
  ])
  expect([...new Set(problems)]).toEqual([])
  expect(errors).toEqual({ console: [], failed: [], foreign: [] })
  return steps
}
