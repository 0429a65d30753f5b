// @module-tag full
import type { BrowserContextOptions } from 'playwright-chromium'
import type { SourceSlide } from './source-slides.ts'
import { describe, expect, it } from 'vitest'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { findAxeViolations } from './axe.ts'
import { useBuiltSite } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { decks, decksToTest, readSourceSlides } from './source-slides.ts'
import { collectPageErrors, findIllegibleText, waitForPosition } from './walk-deck.ts'

const DISPLAYS: [string, BrowserContextOptions][] = [
  ['a large screen, in the light scheme', { viewport: { width: 1920, height: 1080 }, colorScheme: 'light' }],
  [
    'a phone held sideways, in the dark scheme',
    { viewport: { width: 844, height: 390 }, deviceScaleFactor: 3, colorScheme: 'dark' },
  ],
]

const site = useBuiltSite()

/** The first slide of each layout. */
function sampleLayouts(slides: SourceSlide[]): SourceSlide[] {
  return slides.filter(slide => slide === slides.find(({ layout }) => layout === slide.layout))
}

describe.each(decksToTest)('the last step of the slides in $language', ({ language, entry }) => {
  it.each(DISPLAYS)('is legible and accessible on %s', (_, display) =>
    site.open(`${language}/`, { ...display, reducedMotion: 'reduce', serviceWorkers: 'allow' }, async page => {
      const slides = await readSourceSlides(entry)
      const errors = await collectPageErrors(page, site.url())
      // Colours don't depend on the language.
      const runsAxe = display.colorScheme === 'light' || language === decks[0]!.language
      await waitForSlide(page)

      const problems: string[] = []
      for (const { alias } of isFullRun ? slides : sampleLayouts(slides)) {
        await page.goto(`${site.url()}${language}/#/${alias}?clicks=99`)
        await waitForPosition(page, slides)
        await waitForSlide(page)

        const found = await findIllegibleText(page)
        if (runsAxe) found.push(...(await findAxeViolations(page)))
        problems.push(...found.map(problem => `${alias}, ${problem}`))
      }

      expect(problems).toEqual([])
      expect(errors).toEqual({ console: [], failed: [], foreign: [] })
    }),
  )
})
