import { resolve } from 'node:path'
import { withPage } from '../browser/shared-browser.ts'
import { proxyPageRequests } from '../browser/survive-network-change.ts'
import { replaceImagesWithStills } from '../export/pdf/image-stills.ts'
import { serveFolder } from './serve-folder.ts'

interface PreviewImageOptions {
  /** The page, relative to the folder. */
  path: string
  /** The PNG to write, absolute or relative to the folder. */
  image: string
  language: string
  /** Matches an element that appears once the page is ready. */
  readySelector?: string
}

/** Writes a page's link preview image, which is a screenshot. */
export async function writePreviewImage(
  folder: string,
  { path, image, language, readySelector }: PreviewImageOptions,
): Promise<void> {
  await using server = await serveFolder(folder)
  await withPage(
    {
      viewport: { width: 1225, height: 690 },
      locale: language,
      colorScheme: 'light',
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    },
    async page => {
      await proxyPageRequests(page)
      // Allows for a busy machine.
      page.setDefaultTimeout(120_000)
      await page.goto(`${server.url}${path}`, { waitUntil: 'networkidle' })
      await page.evaluate(() => document.documentElement.classList.add('no-site-header'))
      if (readySelector) await page.locator(readySelector).waitFor()
      await replaceImagesWithStills(page, { isViewportOnly: true })
      await page.screenshot({ path: resolve(folder, image) })
    },
  )
}
