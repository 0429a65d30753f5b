import type { Box, Paint, TextRun } from '../types.ts'

/** Liberation's fonts have the same metrics. Courier New replaces Consolas where that is missing, and is wider. */
const FALLBACK_FONTS = {
  text: 'Arial, "Liberation Sans", sans-serif',
  code: '"Courier New", "Liberation Mono", monospace',
}

const colorCache = new Map<string, Required<Paint>>()

/** Paints CSS colours on top of each other, and reads the result. */
function blendColors(...colors: string[]): Required<Paint> {
  const key = colors.join()
  const cached = colorCache.get(key)
  if (cached) return cached

  const context = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })!
  for (const color of colors) {
    context.fillStyle = color
    context.fillRect(0, 0, 1, 1)
  }
  const { data } = context.getImageData(0, 0, 1, 1)
  const color = Array.from(data.slice(0, 3), value => value.toString(16).padStart(2, '0').toUpperCase()).join('')
  colorCache.set(key, { color, opacity: data[3]! / 255 })
  return colorCache.get(key)!
}

/** Converts any CSS colour to `RRGGBB`. A translucent colour is blended with `backdrop`. */
export function toHexColor(color: string, backdrop = 'FFFFFF'): string {
  return blendColors(`#${backdrop}`, color).color
}

/** Returns undefined if the colour is transparent. */
export function toPaint(color: string, opacity: number): Paint | undefined {
  const paint = blendColors(color)
  return paint.opacity * opacity < 0.01 ? undefined : { color: paint.color, opacity: paint.opacity * opacity }
}

/** Returns the colour behind an element's content. */
export function getBackground(element: Element | null): string {
  return element
    ? toHexColor(getComputedStyle(element).backgroundColor, getBackground(element.parentElement))
    : 'FFFFFF'
}

/** Returns an element's background colour, unless it is the same as its parent's. */
export function getFill(element: Element): string | undefined {
  const color = getBackground(element)
  return color === getBackground(element.parentElement) ? undefined : color
}

export function isVisible(element: Element): boolean {
  if (getComputedStyle(element).display === 'contents') return true
  return !element.matches('.sr-only') && element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
}

/** Parses a computed length. Keywords such as `normal` give 0. */
export function parsePixels(length: string): number {
  return Number.parseFloat(length) || 0
}

/** Returns the factor by which an element is scaled: by a slide's `zoom`, or by CSS `zoom` to fit a scene. */
export function getScale(element: Element): number {
  const block = element.closest<HTMLElement>('.slidev-layout')
  const scale = block?.offsetWidth ? block.getBoundingClientRect().width / block.offsetWidth : 1
  return scale * (element.currentCSSZoom || 1)
}

/** Returns a line's width in a viewer that lacks the slide's fonts, and neither kerns nor tightens letters. */
export function measureFallbackWidth(runs: TextRun[]): number {
  const context = new OffscreenCanvas(1, 1).getContext('2d')!
  context.fontKerning = 'none'

  let width = 0
  for (const { text, size, isBold, isCode, letterSpacing = 0 } of runs) {
    context.font = `${isBold ? 'bold' : 'normal'} ${size}px ${isCode ? FALLBACK_FONTS.code : FALLBACK_FONTS.text}`
    width += context.measureText(text).width + Math.max(0, letterSpacing) * text.length
  }
  return width
}

export function mergeRects(rects: DOMRect[]): DOMRect {
  const [left, top] = [Math.min(...rects.map(rect => rect.left)), Math.min(...rects.map(rect => rect.top))]
  const [right, bottom] = [Math.max(...rects.map(rect => rect.right)), Math.max(...rects.map(rect => rect.bottom))]
  return new DOMRect(left, top, right - left, bottom - top)
}

/** Converts a viewport rectangle to whole pixels within the slide. */
export function toBox(rect: DOMRect, slide: Element): Box {
  const origin = slide.getBoundingClientRect()
  const [x, y] = [Math.max(0, Math.floor(rect.left - origin.left)), Math.max(0, Math.floor(rect.top - origin.top))]
  const right = Math.ceil(Math.min(rect.right, origin.right) - origin.left)
  const bottom = Math.ceil(Math.min(rect.bottom, origin.bottom) - origin.top)
  return { x, y, width: Math.max(0, right - x), height: Math.max(0, bottom - y) }
}
