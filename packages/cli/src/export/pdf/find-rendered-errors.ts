import type { Page } from 'playwright-core'
import { SLIDEV_SELECTORS } from '#client/slidev'

const RE_LAST_LINE = /-\d+$/
const RE_WHITESPACE = /\s+/g

/**
 * Formats one warning for each error in the print view. An element declares an error with `data-slide-error`.
 * @param page the print view
 * @param sources each slide's location in the article, such as `talk.md:12-20`
 */
export async function findRenderedErrors(page: Page, sources: readonly string[]): Promise<string[]> {
  const errors = await page.evaluate(
    ({ printed, mermaidError }) =>
      [...document.querySelectorAll<HTMLElement>(`[data-slide-error], ${mermaidError}`)].flatMap(element => {
        const container = element.closest(printed)
        const message = element.dataset.slideError || element.textContent
        return container ? [{ slide: Number.parseInt(container.id), message }] : []
      }),
    SLIDEV_SELECTORS,
  )

  const warnings = errors.map(({ slide, message }) => {
    const location = sources[slide - 1]?.replace(RE_LAST_LINE, '')
    const problem = `slide ${slide} has an error: ${message.replace(RE_WHITESPACE, ' ').trim()}`
    return location ? `${location}: ${problem}` : problem
  })
  // A slide has a page for each click.
  return [...new Set(warnings)]
}
