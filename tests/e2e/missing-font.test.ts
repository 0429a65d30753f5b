import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { expect, it } from 'vitest'
import { buildBrandingCss } from '../../packages/cli/src/slidev/branding-plugin.ts'
import { findMissingFont } from '../../packages/client/src/slidev/missing-font.ts'
import { launchBrowser } from './browser.ts'

/** A web font, so the page has it whatever is installed. */
const inter = await readFile(
  createRequire(import.meta.url).resolve('@fontsource-variable/inter/files/inter-latin-wght-normal.woff2'),
  'base64',
)

it('reports the front matter’s font only if it is unavailable', async () => {
  const browser = await launchBrowser()
  try {
    const page = await browser.newPage()
    const checkFont = async (font: string) => {
      await page.setContent(
        `<style>@font-face { font-family: 'School Sans'; ` +
          `src: url(data:font/woff2;base64,${inter}) } ${buildBrandingCss({ font }, '.')}</style>`,
      )
      await page.evaluate(() => document.fonts.load('72px "School Sans"'))
      return page.evaluate(findMissingFont)
    }
    expect(await checkFont('Ashdown Grotesk')).toBe('Ashdown Grotesk')
    expect(await checkFont('School Sans')).toBeUndefined()
    await page.setContent(`<style>${buildBrandingCss({ colours: ['#123', '#def'] }, '.')}</style>`)
    expect(await page.evaluate(findMissingFont)).toBeUndefined()
  } finally {
    await browser.close()
  }
})
