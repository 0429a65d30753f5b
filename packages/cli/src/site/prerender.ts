import type { Buffer } from 'node:buffer'
import type { BrowserContextOptions, Page } from 'playwright-core'
import type { RenderedText } from './critical-css.ts'
import { findRenderedSlide, scopeDrawingIds } from '#client/prerender'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { preloadPage, withPage } from '../browser/shared-browser.ts'
import { proxyPageRequests } from '../browser/survive-network-change.ts'
import { replaceImagesWithStills } from '../export/pdf/image-stills.ts'
import { extractCriticalCss, getSubsetFamily } from './critical-css.ts'
import { serveFolder } from './serve-folder.ts'

/** A deck's first slide, rendered at build time. */
export interface PrerenderedSlide {
  /** HTML that is shown until Slidev has loaded. */
  element: string
  /** All the CSS that it needs. */
  style: string
  /** Scripts and fonts requested before the slide rendered, relative to the site. */
  files: string[]
  /** PNG. */
  screenshot: Buffer
}

/** On a phone the touch toolbar renders too. The page shows it only on touch devices. */
const PHONE: BrowserContextOptions = {
  viewport: { width: 980, height: 552 },
  deviceScaleFactor: 1.25,
  isMobile: true,
  hasTouch: true,
  reducedMotion: 'reduce',
  colorScheme: 'light',
  serviceWorkers: 'block',
}

/** Opens the page for {@link prerender} ahead of time. */
export const preloadPrerenderPage = (): Promise<void> => preloadPage(PHONE)

/** Captures the visible slide, the touch toolbar and their text. The copies list the subset fonts first. */
async function captureSlide(page: Page): Promise<{ slide: string; bar: string; texts: RenderedText[] }> {
  return page.evaluate(
    ({ suffix, selector }) => {
      const texts: RenderedText[] = []
      const families = new Set([...document.fonts].map(({ family }) => family.replaceAll(/["']/g, '')))
      function cloneWithSubsetFonts(element: HTMLElement) {
        const copy = element.cloneNode(true) as HTMLElement
        const copies = copy.querySelectorAll<HTMLElement | SVGElement>('*')
        for (const [index, part] of element.querySelectorAll('*').entries()) {
          const style = getComputedStyle(part)
          const ownText = [...part.childNodes]
            .filter(node => node.nodeType === Node.TEXT_NODE)
            .map(node => node.textContent)
            .join('')
          const generatedText = ['::before', '::after']
            .map(name => getComputedStyle(part, name).content)
            .filter(content => content.startsWith('"'))
            .join('')
          const text = ownText + generatedText
          const family = style.fontFamily
            .split(',')
            .map(name => name.trim().replaceAll(/["']/g, ''))
            .find(name => families.has(name))
          if (!family || part.matches('select, select *, svg, svg :not(text, text *)')) continue
          // An element without text counts too, because its font can set the line height.
          texts.push({
            family,
            style: style.fontStyle,
            weight: Number(style.fontWeight),
            text: style.textTransform === 'none' ? text : text + text.toUpperCase() + text.toLowerCase(),
          })
          copies[index]!.style.fontFamily = `"${family}${suffix}", ${style.fontFamily}`
        }
        copy.querySelector('.reader-place select')?.remove()
        // Vite resolves an image's URL against this temporary server.
        return copy.outerHTML.replaceAll(/<!--[\s\S]*?-->/g, '').replaceAll(new URL('.', location.href).href, './')
      }
      const slide = [...document.querySelectorAll<HTMLElement>(selector)].find(page => page.offsetWidth > 0)!
      const bar = document.querySelector<HTMLElement>('body > .reader-bar')
      return { slide: cloneWithSubsetFonts(slide), bar: bar ? cloneWithSubsetFonts(bar) : '', texts }
    },
    { suffix: getSubsetFamily(''), selector: SLIDEV_SELECTORS.page },
  )
}

/** The resources requested before the first slide rendered. Later ones are prefetches for other slides. */
async function listFirstSlideResources(page: Page): Promise<string[]> {
  const renderedAt = await page.waitForFunction(() => performance.getEntriesByName('first-slide')[0]?.startTime)
  return page.evaluate(
    renderedAt =>
      performance
        .getEntriesByType('resource')
        .filter(({ startTime }) => startTime <= renderedAt!)
        .map(({ name }) => name.slice(new URL('.', location.href).href.length)),
    await renderedAt.jsonValue(),
  )
}

/**
 * Opens a built site in a browser and captures its first slide before any click.
 * @param folder the site
 * @param below HTML to put below the slide
 */
export async function prerender(folder: string, below: string): Promise<PrerenderedSlide> {
  await using server = await serveFolder(folder)
  return await withPage(PHONE, async page => {
    await proxyPageRequests(page)
    // Allows for a busy machine.
    page.setDefaultTimeout(120_000)
    await page.goto(server.url)
    await page.addStyleTag({ content: '* { transition: none !important; animation: none !important }' })
    await page.waitForFunction(findRenderedSlide, SLIDEV_SELECTORS)
    // The order of the requests varies, and the same deck must give the same page.
    const files = (await listFirstSlideResources(page)).sort()
    const canvas = page.locator(SLIDEV_SELECTORS.canvas)
    const size = await canvas.evaluate(
      ({ style }) =>
        `--canvas-width:${(style as CSSStyleDeclaration).width};--canvas-height:${(style as CSSStyleDeclaration).height}`,
    )
    const { slide, bar, texts } = await captureSlide(page)
    // After the capture, so that the site keeps its animations.
    await replaceImagesWithStills(page)
    const screenshot = await canvas.screenshot()
    const element =
      `<div id="prerendered" style="${size}"><div class="prerendered-frame">` +
      `<div class="prerendered-canvas">${scopeDrawingIds(slide, 'prerendered')}</div></div>${bar}${below}</div>`
    await page.evaluate(html => document.body.insertAdjacentHTML('afterbegin', html), element)
    return { element, style: await extractCriticalCss(page, folder, texts), files, screenshot }
  })
}
