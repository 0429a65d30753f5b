import type { Page } from 'playwright-chromium'
import { PAGE_LOAD_TIMEOUT } from './talk-server.ts'

/** Text that the audience couldn't read as intended. */
export interface GeometryFinding {
  /**
   * `outside`: beyond the canvas.
   * `clipped`: cut off by an element that hides or scrolls its overflow.
   * `small`: below the minimum size, which is larger for body text than for captions, code and labels.
   * `covered`: behind something opaque.
   * `overlap`: on top of other text.
   * `broken`: wrapped in the middle of a word.
   * `transparent`: rendered without opacity.
   */
  kind: 'outside' | 'clipped' | 'small' | 'covered' | 'overlap' | 'broken' | 'transparent'
  /** The text, truncated. */
  text: string
  /** The text's element and its ancestors. */
  where: string
  /** Measurements in px of the 980×552 canvas. */
  detail: string
}

export interface GeometryOptions {
  /** Selector of the canvas: the current slide, or one page of the print view. */
  root?: string
  /** Minimum effective font size, in canvas px. */
  minimum?: number
  /** Selector of elements to skip, such as text that is crossed out on purpose. */
  ignore?: string
}

/** Minimum size in canvas px for the article's body text, and where the layouts put it. */
const BODY_TEXT = {
  minimum: 18,
  within: '.slide-text, .slide-caption, .slide-closing, .side, .cover-text, .section-text, .end-text',
  but: 'code, pre, kbd, sup, sub, svg, .scene',
}

export const CURRENT_SLIDE = '#slide-content'

/** Runs in the page: false while the slide is loading, then a promise that resolves once it has settled. */
function checkSlideReady(): false | Promise<unknown> {
  const shown = [...document.querySelectorAll('#slide-content .slidev-page')].filter(slide => slide.checkVisibility())
  // Slidev shows an empty page for 300 ms before its loading indicator.
  const isLoaded = shown.length > 0 && shown.every(slide => slide.querySelector('.slidev-layout'))
  if (!isLoaded || document.querySelector('#prerendered, #loading-screen, .last-slide, .slidev-slide-loading'))
    return false
  const isFinite = (animation: Animation) => Number.isFinite(animation.effect?.getComputedTiming().endTime)
  return document.fonts.ready
    .then(() => document.getAnimations().filter(isFinite))
    .then(animations => Promise.allSettled(animations.map(({ finished }) => finished)))
    .then(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
}

/** Waits until the slide and its fonts have loaded and all finite animations have finished, even across a reload. */
export async function waitForSlide(page: Page): Promise<void> {
  await page.waitForFunction(checkSlideReady, undefined, { timeout: PAGE_LOAD_TIMEOUT })
}

/**
 * Checks every text node of a slide as laid out, including transforms, SVG and foreign objects. An empty result means
 * that all text is inside the canvas, unclipped, uncovered and large enough. Skips screen-reader text (a 1 px box) and
 * text that is hidden until a later click.
 */
export async function checkSlideGeometry(page: Page, options: GeometryOptions = {}): Promise<GeometryFinding[]> {
  const { root = CURRENT_SLIDE, minimum = 14, ignore = '' } = options
  return page.evaluate(
    ({ root, minimum, ignore, running }) => {
      const canvas = document.querySelector<HTMLElement>(root)
      if (!canvas) throw new Error(`Nothing on this page matches ${root}`)
      const frame = canvas.getBoundingClientRect()
      const unit = frame.width / canvas.offsetWidth
      const findings: GeometryFinding[] = []
      const boxes: { box: DOMRect; element: Element; text: string }[] = []

      /** Returns the factor from the element's CSS px to screen px. */
      const getScale = (element: Element): number => {
        let factor = 1
        for (let at: Element | null = element; at; at = at.parentElement) {
          if (at instanceof SVGGraphicsElement) {
            const matrix = at.getScreenCTM()!
            return factor * Math.sqrt(Math.abs(matrix.a * matrix.d - matrix.b * matrix.c))
          }
          const style = getComputedStyle(at)
          const matrix = new DOMMatrix(style.transform === 'none' ? '' : style.transform)
          const [x = 1, y = x] = style.scale === 'none' ? [] : style.scale.split(' ').map(Number)
          const zoom = Number(style.getPropertyValue('zoom')) || 1
          factor *= Math.sqrt(Math.abs(matrix.a * matrix.d - matrix.b * matrix.c)) * Math.sqrt(x * y) * zoom
        }
        return factor
      }
      const describeElement = (element: Element): string => {
        const names: string[] = []
        for (let at: Element | null = element; at && at !== canvas && names.length < 5; at = at.parentElement) {
          names.unshift(
            at.localName +
              (at.id ? `#${at.id}` : '') +
              [...at.classList]
                .slice(0, 2)
                .map(name => `.${name}`)
                .join(''),
          )
        }
        return names.join(' > ')
      }
      const isForScreenReaders = (element: Element): boolean => {
        for (let at: Element | null = element; at && at !== canvas; at = at.parentElement) {
          if (
            at instanceof HTMLElement &&
            at.offsetWidth <= 1 &&
            at.offsetHeight <= 1 &&
            getComputedStyle(at).overflow !== 'visible'
          ) {
            return true
          }
        }
        return false
      }
      const isOpaque = (element: Element): boolean => {
        const style = getComputedStyle(element)
        if (
          element instanceof HTMLImageElement ||
          element instanceof HTMLVideoElement ||
          element instanceof HTMLCanvasElement
        ) {
          return true
        }
        const paint = element instanceof SVGGeometryElement ? style.fill : style.backgroundColor
        const alpha =
          paint === 'none' ? 0 : Number(/(?:,|\/)\s*([\d.]+)\)$/.exec(paint.startsWith('rgb(') ? '' : paint)?.[1] ?? 1)
        const fillOpacity = element instanceof SVGGeometryElement ? Number(style.fillOpacity) : 1
        return alpha * fillOpacity * Number(style.opacity) > 0.5
      }
      /** Returns the width available to a line of the element's text, in screen px. */
      const getLineWidth = (element: Element): number => {
        let block = element
        while (block.parentElement && ['inline', 'contents'].includes(getComputedStyle(block).display))
          block = block.parentElement
        const style = getComputedStyle(block)
        const padding = Number.parseFloat(style.paddingLeft) + Number.parseFloat(style.paddingRight)
        return block.getBoundingClientRect().width - (padding || 0) * unit
      }
      const round = (value: number) => Math.round((value / unit) * 10) / 10
      const report = (kind: GeometryFinding['kind'], text: string, element: Element, detail: string) =>
        findings.push({
          kind,
          text: text.length > 60 ? `${text.slice(0, 57)}…` : text,
          where: describeElement(element),
          detail,
        })

      const walker = document.createTreeWalker(canvas, NodeFilter.SHOW_TEXT)
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const text = node.textContent!.replaceAll(/\s+/g, ' ').trim()
        const element = node.parentElement!
        // Most text nodes belong to hidden slides.
        if (text === '' || !element.checkVisibility({ visibilityProperty: true })) continue
        if (element.closest('style, script, title, desc, .slidev-vclick-hidden') || (ignore && element.closest(ignore)))
          continue
        const range = document.createRange()
        range.selectNodeContents(node)
        const rects = [...range.getClientRects()].filter(rect => rect.width > 0 && rect.height > 0)
        if (rects.length === 0 || isForScreenReaders(element)) continue
        let opacity = 1
        for (let at: Element | null = element; at && at !== canvas; at = at.parentElement)
          opacity *= Number(getComputedStyle(at).opacity)
        if (opacity < 0.05) {
          report('transparent', text, element, `opacity ${opacity}`)
          continue
        }
        const size = (Number.parseFloat(getComputedStyle(element).fontSize) * getScale(element)) / unit
        const minimumSize =
          element.closest(running.within) && !element.closest(running.but)
            ? Math.max(minimum, running.minimum)
            : minimum
        if (size < minimumSize - 0.05) report('small', text, element, `${Math.round(size * 10) / 10} px`)

        if (rects.length > 1) {
          // Only scripts that separate words with spaces.
          const words = [...node.textContent!.matchAll(/[\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}]{2,}/gu)]
          const isBroken = words.find(({ 0: word, index }) => {
            range.setStart(node, index)
            range.setEnd(node, index + word.length)
            const lines = [...range.getClientRects()].filter(rect => rect.width > 0)
            // A word that is longer than the line has to break.
            return (
              lines.some(line => line.top > lines[0]!.bottom - 1) &&
              lines.reduce((sum, line) => sum + line.width, 0) <= getLineWidth(element)
            )
          })
          if (isBroken) report('broken', text, element, `in "${isBroken[0]}"`)
        }

        // A line box is taller than its glyphs, and only the glyphs must be visible.
        const slack = 0.14 * size * unit
        for (const rect of rects) {
          const ink = new DOMRect(rect.x, rect.y + slack, rect.width, Math.max(1, rect.height - 2 * slack))
          const getOverflow = (box: DOMRect) =>
            Math.max(box.left - ink.left, ink.right - box.right, box.top - ink.top, ink.bottom - box.bottom)
          if (getOverflow(frame) > unit) {
            report('outside', text, element, `${round(getOverflow(frame))} px past the edge`)
            break
          }
          let isClipped = false
          for (let at: Element | null = element; at && at !== canvas; at = at.parentElement) {
            const style = getComputedStyle(at)
            const clips = style.overflowX !== 'visible' || style.overflowY !== 'visible'
            if (!clips || style.display === 'inline' || style.display === 'contents') continue
            const outer = at.getBoundingClientRect()
            const beyondX = style.overflowX === 'visible' ? 0 : Math.max(outer.left - ink.left, ink.right - outer.right)
            const beyondY = style.overflowY === 'visible' ? 0 : Math.max(outer.top - ink.top, ink.bottom - outer.bottom)
            if (Math.max(beyondX, beyondY) > unit) {
              report(
                'clipped',
                text,
                element,
                `${round(Math.max(beyondX, beyondY))} px hidden by ${describeElement(at)}`,
              )
              isClipped = true
              break
            }
          }
          if (isClipped) break
          const findCover = (x: number, y: number) => {
            const all = document.elementsFromPoint(x, y)
            // An unrelated button behind the text has grown into it.
            const below = all.find(
              each => each instanceof HTMLButtonElement && !each.contains(element) && canvas.contains(each),
            )
            if (below) return below
            for (const above of all) {
              if (above === element || above.contains(element) || element.contains(above)) return undefined
              if (canvas.contains(above) && isOpaque(above)) return above
            }
            return undefined
          }
          // Sample about every third character, in the upper and lower half of the glyphs.
          const across = Math.max(2, Math.min(30, Math.ceil(ink.width / (1.5 * size * unit))))
          // Rotated text doesn't fill its axis-aligned box, so sample in its own coordinates.
          const drawn: Element = element
          const matrix = drawn instanceof SVGTextElement ? drawn.getScreenCTM() : null
          const own =
            drawn instanceof SVGTextElement && matrix && Math.abs(matrix.b) > 0.001 ? drawn.getBBox() : undefined
          const getSamplePoint = (x: number, y: number) => {
            const { x: left, y: top } = own
              ? new DOMPoint(own.x + 2 + (own.width - 4) * x, own.y + own.height * y).matrixTransform(matrix!)
              : { x: ink.x + 2 + (ink.width - 4) * x, y: ink.y + ink.height * y }
            return [left, top] as const
          }
          const points = Array.from({ length: across + 1 }, (_, at) => at / across).flatMap(x =>
            [0.3, 0.7].map(y => getSamplePoint(x, y)),
          )
          const cover = points.reduce<Element | undefined>((found, [x, y]) => found ?? findCover(x, y), undefined)
          if (cover) {
            report('covered', text, element, `by ${describeElement(cover)}`)
            break
          }
          const core = new DOMRect(rect.x, rect.y + rect.height * 0.25, rect.width, rect.height * 0.5)
          const overlapping = boxes.find(
            ({ box, element: other }) =>
              other !== element &&
              Math.min(box.right, core.right) - Math.max(box.left, core.left) > 1.5 * unit &&
              Math.min(box.bottom, core.bottom) - Math.max(box.top, core.top) > 1.5 * unit,
          )
          if (overlapping) report('overlap', text, element, `with "${overlapping.text.slice(0, 40)}"`)
          boxes.push({ box: core, element, text })
        }
      }
      // A list marker isn't a text node. It may hang outside a list, but not outside a border.
      for (const item of canvas.querySelectorAll('li')) {
        const [own, mark] = [getComputedStyle(item), getComputedStyle(item, '::before')]
        const isSeen = item.checkVisibility() && mark.content !== 'none' && mark.display !== 'none'
        const beyond = -Number.parseFloat(mark.marginInlineStart) - Number.parseFloat(own.paddingInlineStart)
        if (isSeen && Number.parseFloat(own.borderInlineStartWidth) > 0 && beyond > 1)
          report('outside', item.textContent, item, `its number ${beyond} px past its frame`)
      }
      return findings
    },
    { root, minimum, ignore, running: BODY_TEXT },
  )
}
