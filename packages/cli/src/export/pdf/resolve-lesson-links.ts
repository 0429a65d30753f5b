import type { Page } from 'playwright-core'

/**
 * Makes a page's links to lessons and downloads absolute, because Chromium would resolve them against the print server.
 * @param page about to be printed
 * @param address the public URL that they are relative to. Without it, only their text is kept
 */
export async function resolveLessonLinks(page: Page, address: string | undefined): Promise<void> {
  await page.evaluate(base => {
    for (const link of document.querySelectorAll('a[href^="../"], a[download][href^="downloads/"]')) {
      if (base) link.setAttribute('href', new URL(link.getAttribute('href') ?? '', base).href)
      else link.replaceWith(...link.childNodes)
    }
  }, address)
}
