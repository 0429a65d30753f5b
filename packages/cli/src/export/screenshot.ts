import type { Buffer } from 'node:buffer'
import type { Page } from 'playwright-core'
import type { Box } from '#formats/read-slides'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { SLIDE_BOX } from '#formats/read-slides'

/** A slide is 1960 × 1104 pixels. */
export const SCREENSHOT_SCALE = 2

/** Returns the element IDs of the print view's pages, in order. */
export function listPageIds(page: Page): Promise<string[]> {
  return page.evaluate(
    printed => Array.from(document.querySelectorAll(printed), ({ id }) => id),
    SLIDEV_SELECTORS.printed,
  )
}

/** Pins one page to the viewport and hides the others, so that a screenshot costs the same in a deck of any length. */
export async function showPage(page: Page, id: string): Promise<void> {
  await page.evaluate(
    ({ id, printed }) => {
      for (const element of document.querySelectorAll<HTMLElement>(printed)) {
        // `display: none` would disable the SVG definitions that other pages refer to.
        Object.assign(element.style, { position: 'fixed', top: '0', left: element.id === id ? '0' : '-200vw' })
      }
    },
    { id, printed: SLIDEV_SELECTORS.printed },
  )
}

interface ScreenshotOptions {
  clip?: Box
  type?: 'png' | 'jpeg'
  /** CSS that applies during the screenshot. */
  style?: string
  omitBackground?: boolean
}

/** An animated image never gives two equal captures. */
const MAX_CAPTURES = 4

/**
 * Captures the page that {@link showPage} selected. On a busy machine Chromium can draw a frame in which a tile is still
 * blank, so the capture is repeated until two in a row are equal.
 */
export async function takeScreenshot(
  page: Page,
  { clip = SLIDE_BOX, type = 'png', style, omitBackground }: ScreenshotOptions = {},
): Promise<Buffer> {
  const capture = () =>
    page.screenshot({ clip, type, quality: type === 'jpeg' ? 92 : undefined, style, omitBackground, caret: 'initial' })
  let image = await capture()
  for (let count = 1; count < MAX_CAPTURES; count++) {
    const previous = image
    image = await capture()
    if (image.equals(previous)) break
  }
  return image
}
