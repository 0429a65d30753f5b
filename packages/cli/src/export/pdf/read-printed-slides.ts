import type { Page } from 'playwright-core'
import { SLIDEV_SELECTORS } from '#client/slidev'

/** One printed page: a slide, or one click of it. */
export interface PrintedSlide {
  /** One-based. */
  slide: number
  /** The slide's first heading, or an empty string. */
  title: string
  hasRubyInTitle?: boolean
  isChapter: boolean
  /** All text that is visible in full. */
  text: string
  /** The first text that runs over the slide's edge. For an image, its alt text, which may be empty. */
  cutOff?: string
}

/** Runs in the page. */
function readSlides(printed: string): PrintedSlide[] {
  const TOLERANCE = 2

  /** Glyphs are taller than a tight line, so only their middle has to be inside. */
  function isLineInside(line: DOMRect, box: DOMRect): boolean {
    const middle = line.top + line.height / 2
    return (
      middle > box.top && middle < box.bottom && line.left > box.left - TOLERANCE && line.right < box.right + TOLERANCE
    )
  }

  /** A small overhang can be part of the design. */
  function isImageInside(image: DOMRect, box: DOMRect): boolean {
    const width = Math.min(image.right, box.right) - Math.max(image.left, box.left)
    const height = Math.min(image.bottom, box.bottom) - Math.max(image.top, box.top)
    return width >= image.width * 0.75 && height >= image.height * 0.75
  }

  return [...document.querySelectorAll<HTMLElement>(printed)].map(container => {
    const slide = container.getBoundingClientRect()
    const clipsByElement = new Map<Element, DOMRect[]>([[container, []]])

    /** The boxes within the slide that hide overflow on purpose: a title with an ellipsis, or code that scrolls. */
    function listInnerClips(element: Element): DOMRect[] {
      let clips = clipsByElement.get(element)
      if (clips) return clips
      clips = listInnerClips(element.parentElement!)
      const box = getComputedStyle(element).overflow === 'visible' ? undefined : element.getBoundingClientRect()
      if (box && (box.width < slide.width - TOLERANCE || box.height < slide.height - TOLERANCE)) clips = [...clips, box]
      clipsByElement.set(element, clips)
      return clips
    }

    const isVisible = (element: Element) =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      element.closest('.sr-only, .katex-mathml') === null

    const texts: string[] = []
    let cutOff: string | undefined
    const range = document.createRange()
    const walker = document.createTreeWalker(container, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const [text, parent] = [node.textContent!.trim(), node.parentElement!]
      // A closed `<details>` is visible, but its own text isn't.
      if (text === '' || !isVisible(parent) || parent.matches('details:not([open])')) continue
      range.selectNode(node)
      const lines = [...range.getClientRects()]
      const unclipped = lines.filter(line => listInnerClips(parent).every(clip => isLineInside(line, clip)))
      if (!unclipped.every(line => isLineInside(line, slide))) cutOff ??= text
      else if (unclipped.length === lines.length) texts.push(text)
    }
    cutOff ??= [...container.querySelectorAll('img')].find(image => {
      const box = image.getBoundingClientRect()
      const clips = listInnerClips(image.parentElement!)
      return isVisible(image) && clips.every(clip => isImageInside(box, clip)) && !isImageInside(box, slide)
    })?.alt

    // KaTeX renders a formula twice: visually, and as MathML for screen readers.
    const heading = container.querySelector('h1')?.cloneNode(true) as HTMLElement | undefined
    heading?.querySelectorAll('.katex-mathml, rt, rp').forEach(hidden => hidden.remove())
    return {
      slide: Number.parseInt(container.id),
      title: heading?.textContent.replaceAll(/\s+/g, ' ').trim() ?? '',
      hasRubyInTitle: Boolean(heading?.querySelector('ruby')),
      isChapter: container.querySelector('.slidev-layout:is(.section, .opens-chapter)') !== null,
      text: texts.join(' '),
      cutOff,
    }
  })
}

/** Reads the visible content of each page from the DOM, in order. */
export function readPrintedSlides(page: Page): Promise<PrintedSlide[]> {
  return page.evaluate(readSlides, SLIDEV_SELECTORS.printed)
}

const MAX_QUOTED_LENGTH = 40

/**
 * Formats one warning for each slide whose content runs over its edge.
 * @param pages the printed pages
 * @param sources each slide's location in the article, such as `talk.md:12-20`
 */
export function formatCutOffWarnings(pages: readonly PrintedSlide[], sources: readonly string[]): string[] {
  const warnings = new Map<number, string>()
  for (const { slide, cutOff } of pages) {
    if (cutOff === undefined || warnings.has(slide)) continue
    const location = sources[slide - 1]?.replace(/-\d+$/, '')
    const characters = [...cutOff.replaceAll(/\s+/g, ' ')]
    const quoted = characters.slice(0, MAX_QUOTED_LENGTH).join('') + (characters.length > MAX_QUOTED_LENGTH ? '…' : '')
    const problem = `slide ${slide} is cut off at ${quoted ? `"${quoted}"` : 'an image'}. Shorten it or split it`
    warnings.set(slide, location ? `${location}: ${problem}` : problem)
  }
  return [...warnings.values()]
}
