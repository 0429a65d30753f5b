import type { Page } from 'playwright-core'
import { SLIDEV_SELECTORS, STATE_ATTRIBUTE } from '#client/slidev'

/**
 * Waits until Slidev's print page is complete: all slides loaded, their clicks counted (each adds a page), and images
 * and fonts ready. It has no timeout of its own, so wrap it in `withIdleTimeout`.
 */
export async function waitForSlides(page: Page, slides: number): Promise<void> {
  await page.waitForFunction(
    ({ slides, printed, loading }) => {
      const containers = [...document.querySelectorAll(printed)]
      const numbers = new Set(containers.map(container => container.id.split('-')[0]))
      const isLoading = document.querySelector(loading) !== null
      const images = [...document.images].every(image => image.complete)
      const isWaiting = [...document.querySelectorAll('[data-waitfor]')].some(
        element => !element.querySelector(element.getAttribute('data-waitfor')!),
      )
      const state = `${containers.length} ${document.getElementsByTagName('*').length}`
      const memory = globalThis as { podiumState?: string; podiumSince?: number }
      if (memory.podiumState !== state || memory.podiumSince === undefined) {
        memory.podiumState = state
        memory.podiumSince = performance.now()
      }
      return (
        numbers.size === slides && !isLoading && images && !isWaiting && performance.now() - memory.podiumSince > 500
      )
    },
    { slides, ...SLIDEV_SELECTORS },
    { timeout: 0, polling: 100 },
  )
  await page.evaluate(async () => {
    // An SVG image has `decode`, but no `complete`.
    const photos = [...document.querySelectorAll<HTMLImageElement>('.svg-drawing image')]
    await Promise.allSettled([document.fonts.ready, ...photos.map(photo => photo.decode())])
  })
}

/** One-based numbers of the slides that Slidev replaced with an error message. */
export async function findBrokenSlideNumbers(page: Page): Promise<number[]> {
  return page.evaluate(
    printed => Array.from(document.querySelectorAll(`${printed}:has(.slide-error)`), ({ id }) => Number.parseInt(id)),
    SLIDEV_SELECTORS.printed,
  )
}

export interface PrintPreparation {
  /** Route alias → one-based slide number. */
  aliases: Record<string, number>
  /** Numbers of the slides to print. */
  slides: number[]
}

/**
 * Prepares the print page: points slide links to their pages, nests heading levels, labels diagrams, removes unselected
 * slides, and prevents a trailing blank page.
 * @param page Slidev's print page
 */
export async function prepareForPrint(page: Page, { aliases, slides }: PrintPreparation): Promise<void> {
  await page.evaluate(
    ({ aliases, slides, stateAttribute, printed, popups, copyButton }) => {
      const firstPage = new Map<number, string>()
      let hasChapter = false
      for (const container of document.querySelectorAll(printed)) {
        const slide = Number.parseInt(container.id)
        if (!slides.includes(slide)) {
          container.remove()
          continue
        }
        if (firstPage.has(slide)) {
          // On later clicks, headings become paragraphs, so that a list of headings names each slide once.
          container.querySelectorAll('h1, h2, h3').forEach(heading => heading.setAttribute('role', 'paragraph'))
          continue
        }
        firstPage.set(slide, container.id)
        // Nest the headings of a chapter's slides under the chapter.
        const isChapter = container.querySelector('.slidev-layout:is(.section, .opens-chapter)') !== null
        hasChapter ||= isChapter
        if (!isChapter && hasChapter) {
          container
            .querySelectorAll('h1, h2, h3')
            .forEach(heading => heading.setAttribute('aria-level', String(Number(heading.tagName[1]) + 1)))
        }
      }
      // Inline styles, because a new style sheet would restyle every element. The prebuilt page has this in print.css.
      if (!document.documentElement.hasAttribute(stateAttribute)) {
        for (const last of document.querySelectorAll<HTMLElement>(`${printed}:last-child`))
          last.style.setProperty('break-after', 'auto', 'important')
      }
      for (const element of document.querySelectorAll<HTMLElement>(`${popups}, ${copyButton}`))
        element.style.display = 'none'
      // Chromium writes alternative text only for figures.
      for (const drawing of document.querySelectorAll('svg[role="group"]')) {
        const labels = [
          drawing.getAttribute('aria-label'),
          drawing.querySelector('title')?.textContent,
          drawing.querySelector('desc')?.textContent,
        ]
        drawing.removeAttribute('aria-labelledby')
        drawing.setAttribute('aria-label', labels.filter(Boolean).join('. '))
        drawing.setAttribute('role', 'figure')
      }
      // A scene's text is readable as it is, and an illustration's SVG has its own label. As figures, they would need
      // alternative text.
      document
        .querySelectorAll('figure:is(.scene, .step-picture)')
        .forEach(scene => scene.setAttribute('role', 'group'))
      document
        .querySelectorAll('figure:is(.scene, .step-picture) > figcaption')
        .forEach(caption => caption.setAttribute('role', 'paragraph'))
      for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="#/"], a[href^="/"]')) {
        const name = decodeURIComponent(link.getAttribute('href')!.replace(/^#?\//, ''))
        const target = firstPage.get(aliases[name] ?? Number(name))
        // Links to slides that aren't printed are removed.
        if (target) link.setAttribute('href', `#${target}`)
        else link.removeAttribute('href')
      }
    },
    { aliases, slides, stateAttribute: STATE_ATTRIBUTE, ...SLIDEV_SELECTORS },
  )
}

/** The headless shell prints SVG elements whose opacity is 0, so a page would have the text of a diagram's later steps. */
export async function hideTransparentSvg(page: Page): Promise<void> {
  await page.evaluate(printed => {
    const elements = [...document.querySelectorAll<SVGElement>(`${printed} svg *`)]
    const transparent = elements.filter(element => getComputedStyle(element).opacity === '0')
    for (const element of transparent) element.style.visibility = 'hidden'
  }, SLIDEV_SELECTORS.printed)
}

/**
 * Chromium lays out every slide for the screen after a change of fonts, and again after printing. With this, it lays out
 * those outside the viewport only for the PDF.
 */
export async function skipOffscreenLayout(page: Page): Promise<void> {
  await page.evaluate(printed => {
    // Containment would restart the numbers of equations on each slide.
    for (const container of document.querySelectorAll<HTMLElement>(`${printed}:not(:has(.eqn-num))`))
      container.style.contentVisibility = 'auto'
  }, SLIDEV_SELECTORS.printed)
}
