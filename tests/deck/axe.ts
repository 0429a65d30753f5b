import type { Page } from 'playwright-chromium'
import axe from 'axe-core'
import { shownSlide } from './geometry.ts'

/**
 * What axe finds wrong with the slide being shown, or with the whole page: rule and element;
 * nothing for one that everybody can read.
 */
export async function complaintsOfAxe(page: Page, isWhole = false): Promise<string[]> {
  if (await page.evaluate(() => !('axe' in window)))
    await page.evaluate(axe.source)
  return page.evaluate(async ([slide, isWhole]) => {
    const shown = isWhole
      ? document
      : [...document.querySelectorAll(`${slide} .slidev-page`)].find(element => element.checkVisibility())!
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(shown)
    return violations.flatMap(({ id, nodes }) =>
      nodes.map(
        ({ target, failureSummary }) => `${id}: ${target.join(' ')} ${failureSummary?.split('\n').at(-1)?.trim()}`,
      ))
  }, [shownSlide, isWhole] as const)
}
