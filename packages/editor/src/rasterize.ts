/** Rasterizes slides in the page, by drawing a copy of their HTML as an SVG image. */
import type { Box, MediaFile } from '#formats/read-slides'
import { removeInvalidXml, SLIDE_BOX } from '#formats/read-slides'

const SCALE = 2

/**
 * @param slide a slide at its native size, whose images are data URLs
 * @param css all styles, with inlined fonts: an SVG image can't load anything
 */
export async function drawSlide(slide: Element, css: string): Promise<HTMLImageElement> {
  const root = document.documentElement.cloneNode(false) as HTMLElement
  const body = document.createElement('body')
  body.style.cssText = `margin: 0; width: ${SLIDE_BOX.width}px`
  body.append(Object.assign(document.createElement('style'), { textContent: css }), slide.cloneNode(true))
  root.append(body)
  // HTML comments can contain `--`, which XML forbids.
  const html = new XMLSerializer().serializeToString(root).replaceAll(/<!--.*?-->/gs, '')
  const svg =
    `<svg xmlns="http://www.w3.org/2000/svg" width="${SLIDE_BOX.width}" height="${SLIDE_BOX.height}">` +
    `<foreignObject width="100%" height="100%">${html}</foreignObject></svg>`
  const image = new Image()
  image.src = `data:image/svg+xml,${encodeURIComponent(removeInvalidXml(svg))}`
  await image.decode()
  return image
}

function drawArea(slide: HTMLImageElement, { x, y, width, height }: Box): OffscreenCanvasRenderingContext2D {
  const context = new OffscreenCanvas(width * SCALE, height * SCALE).getContext('2d')!
  context.drawImage(slide, -x * SCALE, -y * SCALE, SLIDE_BOX.width * SCALE, SLIDE_BOX.height * SCALE)
  return context
}

/** @throws if the browser doesn't allow reading a canvas that HTML was drawn on */
export async function cropSlide(slide: HTMLImageElement, box: Box, format: 'png' | 'jpeg'): Promise<MediaFile> {
  const blob = await drawArea(slide, box).canvas.convertToBlob({ type: `image/${format}`, quality: 0.92 })
  return { format, bytes: new Uint8Array(await blob.arrayBuffer()) }
}
