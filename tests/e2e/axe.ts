import type { Page } from 'playwright-chromium'
import axe from 'axe-core'
import { CURRENT_SLIDE } from './geometry.ts'

/** Runs axe on the current slide or the whole page. Returns one line per violation, with its rule and element. */
export async function findAxeViolations(page: Page, isWholePage = false): Promise<string[]> {
  if (await page.evaluate(() => !('axe' in window))) await page.evaluate(axe.source)
  return page.evaluate(
    async ([slide, isWholePage]) => {
      const shown = isWholePage
        ? document
        : [...document.querySelectorAll(`${slide} .slidev-page`)].find(element => element.checkVisibility())!
      // Otherwise axe also computes a selector for every element that passes.
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(shown, {
        resultTypes: ['violations'],
      })
      return violations.flatMap(({ id, nodes }) =>
        nodes.map(
          ({ target, failureSummary }) => `${id}: ${target.join(' ')} ${failureSummary?.split('\n').at(-1)?.trim()}`,
        ),
      )
    },
    [CURRENT_SLIDE, isWholePage] as const,
  )
}
