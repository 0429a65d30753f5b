import type { DeckStep } from './inspect-deck.ts'
import type { PageErrors } from './walk-deck.ts'
import { describe, expect } from 'vitest'
import { waitForSlides } from '../../packages/cli/src/export/pdf/prepare-for-print.ts'
import { SLIDEV_SELECTORS } from '../../packages/client/src/shared/slidev-internals.ts'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { exportWithClicks } from './export-with-clicks.ts'
import { test as it } from './fixtures.ts'
import { checkSlideGeometry } from './geometry.ts'
import { inspectDeck } from './inspect-deck.ts'
import { decks, decksToTest, readSourceSlides } from './source-slides.ts'
import { collectPageErrors } from './walk-deck.ts'

/** In ms. The walk may have to wait for the site's build. */
const WALK_TIMEOUT = 2_400_000

describe.each(decksToTest)('the deck in $language, stepped through in a browser', ({ language, entry }) => {
  const isTranslation = language !== decks[0]!.language
  let steps: DeckStep[]
  let errors: PageErrors

  it.beforeAll(async ({ chromium, talkSite }) => {
    const reducedMotion = isFullRun ? 'no-preference' : 'reduce'
    const page = await chromium.newPage({ viewport: { width: 980, height: 600 }, reducedMotion })
    errors = await collectPageErrors(page, talkSite.url)
    await page.goto(`${talkSite.url}${language}/`)

    // `cluster-view.test.ts` checks every step of the scenes, and `displays.test.ts` runs axe in each language.
    const options = { skipsSceneSteps: !isFullRun, runsAxe: isFullRun && !isTranslation }
    steps = await inspectDeck(page, await readSourceSlides(entry), options)
    await page.close()
  }, WALK_TIMEOUT)

  function listProblems(select: (step: DeckStep) => string[]): string[] {
    return [...new Set(steps.flatMap(step => select(step).map(problem => `slide ${step.slide}, ${problem}`)))]
  }

  it('shows every slide of its source, in order', async () => {
    const shown = [...new Set(steps.map(({ slide }) => slide))]
    expect(shown).toEqual((await readSourceSlides(entry)).map(({ number }) => number))
  })

  it('has no console errors, failed requests or third-party requests', () => {
    expect(errors).toEqual({ console: [], failed: [], foreign: [] })
  })

  it('keeps text inside the canvas, unclipped, uncovered and at least 14 px (18 px for body text)', () => {
    expect(listProblems(step => step.illegibleText)).toEqual([])
  })

  describe('with every step', { tags: 'full' }, () => {
    if (!isTranslation)
      it('has no axe violations', () => {
        expect(listProblems(step => step.axeViolations)).toEqual([])
      })

    it('renders scenes the same forwards, backwards and after a jump, and animates messages in order', () => {
      expect(steps.some(step => step.motion?.animatedMessages)).toBe(true)
      expect(listProblems(step => step.motion?.problems ?? [])).toEqual([])
    })

    const flags = ['--lang', language, ...(isTranslation ? ['--dark'] : [])]
    it(`exports a page per click with ${flags.join(' ')}`, async () => {
      expect(await exportWithClicks(entry, flags)).toHaveLength(steps.length)
    })
  })

  it('shows all words of every slide by its last click', async () => {
    const absent = (await readSourceSlides(entry)).flatMap(({ number, words }) => {
      const shown = new Set(steps.filter(({ slide }) => slide === number).flatMap(({ words }) => words))
      return words.filter(word => !shown.has(word)).map(word => `slide ${number}: ${word}`)
    })
    expect(absent).toEqual([])
  })

  it('keeps text unclipped in print, where a page shows all clicks at once', async ({ chromium, talkSite }) => {
    const page = await chromium.newPage({ viewport: { width: 980, height: 552 }, serviceWorkers: 'block' })
    await page.goto(`${talkSite.url}${language}/?print=true#/print`)
    await waitForSlides(page, (await readSourceSlides(entry)).length)
    // A scene's printed page is one of its steps, which are checked elsewhere.
    const ids = await page
      .locator(`${SLIDEV_SELECTORS.printed}:not(:has(.scene))`)
      .evaluateAll(all => all.map(({ id }) => id))
    const problems: string[] = []
    for (const id of ids) {
      const root = `[id="${id}"]`
      await page.locator(root).evaluate(sheet => sheet.scrollIntoView())
      problems.push(...(await checkSlideGeometry(page, { root })).map(({ kind, text }) => `${id}, ${kind}: "${text}"`))
    }
    await page.close()
    expect(ids.length).toBeGreaterThan(30)
    expect(problems).toEqual([])
  })
})
