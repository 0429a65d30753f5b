/** Keeps what we add to a slide off the template's logos, and readable on its bands. */
import type { Box } from '../types.ts'
import type { Artwork, LayoutPlaceholder, UserLayout } from './types.ts'
import { containsBox, getArea, getCenter, inflateBox, intersectBoxes } from '../boxes.ts'
import { chooseBlackOrWhite, getContrast } from '../contrast.ts'

/** WCAG's minimum for small text. */
const MIN_CONTRAST = 4.5
const MIN_SUBTITLE_CONTRAST = 2.3
/** An area that would keep less than this share stays as it is, because the artwork is probably a watermark. */
const MIN_KEPT_AREA = 0.7
/** In px. */
const MARGIN = 6

function isBehind({ box }: Artwork, area: Box): boolean {
  const [x, y] = getCenter(area)
  return containsBox(box, { x, y, width: 0, height: 0 })
}

/** Returns the colour behind the middle of an area, unless that is an image or an irregular shape. */
export function findBackdrop({ artwork, background }: UserLayout, area: Box): string | undefined {
  const topmost = artwork.findLast(item => item.type !== 'text' && isBehind(item, area))
  return topmost ? topmost.color : background
}

/**
 * Templates often keep Office's grey subtitle on a background of their own. It then takes the title's colour.
 * A title that seems unreadable too means that we misread the backdrop.
 */
export function ensureReadable(placeholder: LayoutPlaceholder, layout: UserLayout): LayoutPlaceholder {
  const firstLine = { ...placeholder.box, height: placeholder.size }
  const backdrop = placeholder.fill ?? findBackdrop(layout, firstLine)
  const color = layout.title?.color
  if (!backdrop || !color || !placeholder.color) return placeholder

  const isFaint = getContrast(placeholder.color, backdrop) < MIN_SUBTITLE_CONTRAST
  return isFaint && getContrast(color, backdrop) >= MIN_CONTRAST
    ? { ...placeholder, color, needsOwnStyle: true }
    : placeholder
}

/** Returns `color`, unless another one is needed on the backdrop. */
export function findReadableColor(
  color: string | undefined,
  backdrop: string | undefined,
  minContrast = MIN_CONTRAST,
): string | undefined {
  if (!color || !backdrop) return color
  if (getContrast(color, backdrop) >= minContrast) return color

  return chooseBlackOrWhite(backdrop)
}

/** Lists the parts of an area on each side of an obstacle. */
function listRemainders(area: Box, obstacle: Box): Box[] {
  const right = obstacle.x + obstacle.width
  const bottom = obstacle.y + obstacle.height
  return [
    { ...area, width: obstacle.x - area.x },
    { ...area, height: obstacle.y - area.y },
    { ...area, x: right, width: area.x + area.width - right },
    { ...area, y: bottom, height: area.y + area.height - bottom },
  ]
}

/** Trims an area where logos or fixed text reach into it. Returns the same object if none do. */
export function avoidArtwork({ artwork }: UserLayout, area: Box): Box {
  let clear = area
  for (const { type, box } of artwork) {
    if (type === 'shape' || !intersectBoxes(inflateBox(clear, -MARGIN), box)) continue

    const [largest] = listRemainders(clear, inflateBox(box, MARGIN)).toSorted((a, b) => getArea(b) - getArea(a))
    if (largest && getArea(largest) >= getArea(area) * MIN_KEPT_AREA) clear = largest
  }
  return clear
}

/** Moves a line of text up until it is wholly on or off each band, and off all logos. It stays below `top`. */
export function findClearLine({ artwork }: UserLayout, line: Box, top: number): Box {
  const isInTheWay = (item: Artwork, box: Box) => {
    const isBackground = item.color !== undefined || item.box.y < top / 2
    return intersectBoxes(item.box, box) && !(isBackground && containsBox(item.box, box))
  }

  for (let { y } = line; y >= top; y -= line.height / 8) {
    const box = { ...line, y }
    if (!artwork.some(item => isInTheWay(item, box))) return box
  }
  return line
}
