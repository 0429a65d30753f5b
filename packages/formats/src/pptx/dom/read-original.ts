import type { ImageShape } from '../types.ts'
import { getFill, getScale, parsePixels, toBox } from './measure.ts'

/** Where and how a slide shows an image file. */
export interface OriginalImage extends Pick<ImageShape, 'box' | 'crop' | 'fill'> {
  url: string
}

function getContentRect(image: HTMLImageElement): DOMRect {
  const style = getComputedStyle(image)
  const [left = 0, top = 0, right = 0, bottom = 0] = ['left', 'top', 'right', 'bottom'].map(side => {
    const widths = [`padding-${side}`, `border-${side}-width`].map(name => parsePixels(style.getPropertyValue(name)))
    return (widths[0]! + widths[1]!) * getScale(image)
  })
  const { x, y, width, height } = image.getBoundingClientRect()
  return new DOMRect(x + left, y + top, width - left - right, height - top - bottom)
}

/** Applies `object-fit` and `object-position`. The result may be larger than the frame. */
function getDrawnRect(image: HTMLImageElement, frame: DOMRect): DOMRect {
  const { objectFit, objectPosition } = getComputedStyle(image)
  const ratios = [frame.width / image.naturalWidth, frame.height / image.naturalHeight]
  const scale = {
    'contain': Math.min(...ratios),
    'cover': Math.max(...ratios),
    'none': getScale(image),
    'scale-down': Math.min(getScale(image), ...ratios),
  }[objectFit]
  if (scale === undefined) return frame
  const [width, height] = [image.naturalWidth * scale, image.naturalHeight * scale]
  const [x = 0, y = 0] = objectPosition.split(' ').map((position, axis) => {
    const spare = axis === 0 ? frame.width - width : frame.height - height
    return position.endsWith('%') ? (spare * parsePixels(position)) / 100 : parsePixels(position)
  })
  return new DOMRect(frame.x + x, frame.y + y, width, height)
}

/** Returns undefined unless the element is one image without effects, perhaps inside a link or another wrapper. */
export function readOriginalImage(element: Element, slide: Element): OriginalImage | undefined {
  const image = [element, ...element.querySelectorAll('*')].find(candidate => candidate.childElementCount !== 1)
  if (!(image instanceof HTMLImageElement) || !image.naturalWidth || element.textContent.trim() !== '') return undefined
  const { filter, transform, opacity, mixBlendMode } = getComputedStyle(image)
  if (filter !== 'none' || transform !== 'none' || opacity !== '1' || mixBlendMode !== 'normal') return undefined
  const frame = getContentRect(image)
  const drawn = getDrawnRect(image, frame)
  const bounds = [drawn, frame, slide.getBoundingClientRect()]
  const [left, top] = [Math.max(...bounds.map(rect => rect.left)), Math.max(...bounds.map(rect => rect.top))]
  const [right, bottom] = [Math.min(...bounds.map(rect => rect.right)), Math.min(...bounds.map(rect => rect.bottom))]
  return {
    // PowerPoint plays a GIF, so it needs no still.
    url: image.dataset.gif ?? image.currentSrc,
    box: toBox(new DOMRect(left, top, right - left, bottom - top), slide),
    crop: {
      left: (left - drawn.left) / drawn.width,
      top: (top - drawn.top) / drawn.height,
      right: (drawn.right - right) / drawn.width,
      bottom: (drawn.bottom - bottom) / drawn.height,
    },
    fill: getFill(image),
  }
}
