// @module-tag full
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { getContrastRatio } from '#unfold/colors'
import { launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { generateTokenCss } from '../../packages/client/src/shared/branding-css.ts'
import { toOklch } from '../../packages/client/src/shared/oklch.ts'
import { resolveTheme } from '../../packages/client/src/shared/themes.ts'
import { HUES, TONES } from '../../packages/diagrams/src/drawings/read-style.ts'
import { draw } from '../../packages/diagrams/test/drawings/draw.ts'

const ALL_HUES = ['', 'idle', ...HUES]
/** Inside a `line`, text is on the page. */
const SURFACES = ['line', 'box', 'solid', 'tint', 'group', 'code'].flatMap(kind =>
  ALL_HUES.flatMap(hue => ['', ...TONES].map(tone => `${kind} ${hue} ${tone}`)),
)
const FILLS = SURFACES.filter(surface => /^(?:box|solid)/.test(surface))
const STACKS = [
  ...SURFACES.map(surface => [surface]),
  ...ALL_HUES.map(hue => [`tint ${hue}`, `tint ${hue}`]),
  ...ALL_HUES.map(hue => [`box ${hue}`, `tint ${hue}`]),
  ...ALL_HUES.map(hue => [`tint ${hue}`, `box ${hue}`]),
  ...ALL_HUES.map(hue => [`box ${hue} dark`, `tint ${hue} dark`]),
  ...ALL_HUES.map(hue => ['group', `tint ${hue}`]),
  ...FILLS.map(fill => [`${fill} shaded`]),
  ...['box', 'solid', 'tint', 'solid dark', 'solid shaded'].flatMap(kind =>
    ALL_HUES.map(hue => ['code', `${kind} ${hue}`]),
  ),
  ...HUES.map(hue => ['box blue', `box ${hue}`]),
  ['tint gold', 'tint orange', 'tint green'],
  ['tint blue', 'tint purple', 'tint red'],
]
const INKS = [...ALL_HUES, ...TONES, 'orange pale', 'teal dark']
const TEXT = `<text x="400" y="99">${INKS.map(name => `<tspan class="${name}">a</tspan>`).join('')}</text>`
/** Each shape of a stack sticks out of the one below. */
const DRAWINGS = STACKS.map(stack => {
  const shapes = stack.map((classes, i) => `<rect class="${classes}" x="${i * 40}" width="700" height="330"/>`)
  return draw(shapes.join('') + TEXT).svg
})
const MARKERS = HUES.map(
  hue =>
    draw(`<rect class="code" width="700" height="330"/><text class="mono bold ${hue}" x="400" y="99">a</text>`).svg,
)
/** The theme's own colour, a warm one, a yellow and a pale one. */
const BRANDS = [undefined, '#c2410c', '#ffd23f', '#b8f2d0']

/** The distance in Oklab at which two fills clearly differ. */
const MIN_STEP = 0.08

/** Returns the distance between two shades of a hue, which is negative if the first is the darker one. */
function getStep(lighter: string, darker: string): number {
  const from = toOklch(lighter)
  const to = toOklch(darker)
  return Math.sign(from.l - to.l) * Math.hypot(from.l - to.l, from.c - to.c)
}

let browser: Browser
let page: Page
beforeAll(async () => {
  browser = await launchChromium()
  page = await browser.newPage()
  await page.setContent([...DRAWINGS, ...MARKERS].join(''))
  for (const name of ['tokens', 'surfaces', 'drawing'])
    await page.addStyleTag({ path: `packages/client/src/styles/${name}.css` })
})
afterAll(() => browser.close())

/** Runs in the page. Painting resolves mixed and transparent colours. */
function readColours(paper: string): { name: string; ink: string; surface: string; extremes: string[] }[] {
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!
  const cache = new Map<string, string>()

  function readFill(element: Element): string {
    const { fill, color, stopColor } = getComputedStyle(element)
    return element.matches('stop') ? stopColor : fill.replace('currentcolor', color)
  }

  function paint(elements: Element[]): string {
    const fills = elements.map(readFill)
    const cached = cache.get(fills.join())
    if (cached) return cached

    for (const colour of [paper, ...fills]) {
      context.fillStyle = colour
      context.fillRect(0, 0, 1, 1)
    }
    const channels = context.getImageData(0, 0, 1, 1).data.slice(0, 3)
    const hex = `#${Array.from(channels, channel => channel.toString(16).padStart(2, '0')).join('')}`
    cache.set(fills.join(), hex)
    return hex
  }

  return [...document.querySelectorAll('svg')].flatMap(svg => {
    const shapes = [...svg.querySelectorAll('path[class]')]
    const surface = paint(shapes)
    // The brightest and the darkest point of a shaded shape.
    const extremes = Array.from(svg.querySelectorAll('stop[stop-opacity="1"]'), stop => paint([...shapes, stop]))

    return Array.from(svg.querySelectorAll('tspan'), span => {
      const name = [span, ...shapes].map(({ classList }) => classList.value).join(', ')
      return { name, ink: paint([span]), surface, extremes }
    })
  })
}

describe.each(['paper', 'night', 'journal'] as const)('the %s theme', theme => {
  it.each([
    ['light', 'paper'],
    ['dark', 'paper'],
    ['print', 'paper'],
    ['dark', 'deep'],
  ] as const)(
    'has a contrast of 4.5:1 on every surface, and three steps of each solid: %s, on %s',
    async (scheme, background) => {
      await page.evaluate(
        classes => {
          document.body.className = classes
        },
        `${scheme === 'dark' ? 'night' : ''} on-${background}`,
      )

      for (const brand of BRANDS) {
        const { [scheme]: tokens, dark: night } = resolveTheme(theme, [brand])
        const content = generateTokenCss(':root', tokens) + generateTokenCss('.night', night)
        const sheet = await page.addStyleTag({ content })

        const colours = await page.evaluate(readColours, tokens[background]!)
        // A token that the next theme lacks would stay in effect.
        await sheet.evaluate(element => (element as Element).remove())

        const weak = colours.filter(({ ink, surface, extremes }) =>
          [surface, ...extremes].some(colour => getContrastRatio(ink, colour) < 4.5),
        )
        expect(colours).toHaveLength(STACKS.length * INKS.length + MARKERS.length)
        expect(colours.some(({ extremes }) => new Set(extremes).size === 2)).toBe(true)
        expect
          .soft(
            weak.map(({ name }) => name),
            brand,
          )
          .toEqual([])

        for (const hue of ['', ...HUES.filter(name => name !== 'muted')]) {
          const [pale, normal, dark] = ['pale', '', 'dark'].map(tone => {
            const index = SURFACES.indexOf(`solid ${hue} ${tone}`)
            return colours[index * INKS.length]!.surface
          })
          // A nearly white accent leaves less room above it.
          const paleStep = toOklch(normal!).l > 0.9 ? MIN_STEP / 2 : MIN_STEP
          expect.soft(getStep(pale!, normal!), `${brand}: pale ${hue}`).toBeGreaterThan(paleStep)
          expect.soft(getStep(normal!, dark!), `${brand}: dark ${hue}`).toBeGreaterThan(MIN_STEP)
          if (hue === 'focus') expect.soft(toOklch(dark!).c, `${brand}: dark focus is grey`).toBeGreaterThan(0.02)
        }
      }
    },
  )
})
