import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { getContrastRatio } from '#unfold/colors'
import { launchChromium } from '../../src/build/chromium.ts'
import { HUES } from '../../src/drawings/read-style.ts'
import { resolveTheme } from '../../src/slidev/shared/themes.ts'
import { draw } from './draw.ts'

const ALL_HUES = ['', ...HUES]
/** Inside a `line`, text is on the page. */
const SURFACES = ['line', 'box', 'solid', 'tint', 'group', 'code'].flatMap(kind =>
  ALL_HUES.map(hue => `${kind} ${hue}`),
)
const TEXT = `<text x="400" y="99">${ALL_HUES.map(name => `<tspan class="${name}">a</tspan>`).join('')}</text>`

let browser: Browser
beforeAll(async () => {
  browser = await launchChromium()
})
afterAll(() => browser.close())

/** Runs in the page. Painting resolves mixed and transparent colours. */
function readColours(paper: string): { name: string; ink: string; surface: string }[] {
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!
  function paint(element: Element): string {
    for (const colour of [
      paper,
      getComputedStyle(element).fill.replace('currentcolor', getComputedStyle(element).color),
    ]) {
      context.fillStyle = colour
      context.fillRect(0, 0, 1, 1)
    }
    const channels = context.getImageData(0, 0, 1, 1).data.slice(0, 3)
    return `#${Array.from(channels, channel => channel.toString(16).padStart(2, '0')).join('')}`
  }

  return Array.from(document.querySelectorAll('tspan'), span => {
    const shape = span.closest('svg')!.querySelector('path')!
    return { name: `${span.classList.value} on ${shape.classList.value}`, ink: paint(span), surface: paint(shape) }
  })
}

describe.each(['paper', 'night', 'journal'] as const)('the %s theme', theme => {
  it.each(['light', 'dark', 'print'] as const)(
    'has a contrast of 4.5:1 for every hue on every surface: %s',
    async scheme => {
      const tokens = resolveTheme(theme)[scheme]
      const style = Object.entries(tokens).map(([name, value]) => `--${name}: ${value}`)
      const drawings = SURFACES.map(surface => draw(`<rect class="${surface}" width="868" height="330"/>${TEXT}`).svg)
      const page = await browser.newPage()
      await page.setContent(`<html class="${scheme}" style="${style.join(';')}">${drawings.join('')}</html>`)
      await page.addStyleTag({ path: 'src/styles/tokens.css' })
      await page.addStyleTag({ path: 'src/styles/drawing.css' })

      const colours = await page.evaluate(readColours, tokens.paper!)
      await page.close()
      expect(colours).toHaveLength(SURFACES.length * ALL_HUES.length)
      expect(
        colours.filter(({ ink, surface }) => getContrastRatio(ink, surface) < 4.5).map(({ name }) => name),
      ).toEqual([])
    },
  )
})
