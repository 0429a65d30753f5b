/** Recognizes an image that was made for a dark page: light text or lines on a transparent or dark background. */
import type { Png } from './png-pixels.ts'
import type { SvgShape } from './svg-shapes.ts'
import { readLatin1 } from './bytes.ts'
import { parsePng, readPixelRows } from './png-pixels.ts'
import { listSvgShapes } from './svg-shapes.ts'

/** Ink vanishes on white above the first brightness, and on the dark card below the second. */
const LIGHT = 200
const DARK = 90
/** Light ink must outnumber dark ink by this much, because a light chart's grid lines are light too. */
const MAJORITY = 4
const MIN_ALPHA = 128
/** A dark stroke that was cut out of a white page has a light fringe, so this many of its pixels are read. */
const STROKE_WIDTH = 4
/** Bounds the time for a plot of many thousands of shapes. */
const MAX_BACKDROPS = 500
/** A screenshot's window spans this share of the image's width. The rest may be its shadow. */
const MIN_WINDOW_WIDTH = 0.7
/** A page fills this share of its rectangle. Its corners may be round. */
const MIN_PAGE_FILL = 0.9

const getBrightness = (red: number, green: number, blue: number) => 0.299 * red + 0.587 * green + 0.114 * blue

function isMostlyLight(brightnesses: number[]): boolean {
  const light = brightnesses.filter(value => value > LIGHT).length
  return light > MAJORITY * brightnesses.filter(value => value < DARK).length
}

/** Samples the ink at its corners against the transparent background. Text has many, and a box or a grid has few. */
function sampleCorners(png: Png): number[] {
  if (png.colourType < 4 && !png.transparency) return []
  const samples: number[] = []
  let above: Uint8Array | undefined
  for (const row of readPixelRows(png)) {
    // Spares decoding a screenshot or a photo.
    if (!above && row.every((value, at) => at % 4 < 3 || value >= MIN_ALPHA)) return []
    for (let at = 0; at < row.length; at += 4) {
      if (row[at + 3]! < MIN_ALPHA || (at > 0 && row[at - 1]! >= MIN_ALPHA) || (above?.[at + 3] ?? 0) >= MIN_ALPHA)
        continue
      let darkest = 255
      for (let next = at; next < at + 4 * STROKE_WIDTH && (row[next + 3] ?? 0) >= MIN_ALPHA; next += 4)
        darkest = Math.min(darkest, getBrightness(row[next]!, row[next + 1]!, row[next + 2]!))
      samples.push(darkest)
    }
    above = row
  }
  return samples
}

/** Counts a row's opaque pixels, the dark and light ones among them, and the runs that they form. */
function countPixels(row: Uint8Array): { opaque: number; dark: number; light: number; runs: number } {
  const counts = { opaque: 0, dark: 0, light: 0, runs: 0 }
  for (let offset = 0; offset < row.length; offset += 4) {
    if (row[offset + 3]! < MIN_ALPHA) continue

    counts.opaque++
    if (offset === 0 || row[offset - 1]! < MIN_ALPHA) counts.runs++

    const brightness = getBrightness(row[offset]!, row[offset + 1]!, row[offset + 2]!)
    if (brightness < DARK) counts.dark++
    if (brightness > LIGHT) counts.light++
  }
  return counts
}

/** Whether the image is one dark window with something lighter on it. Any other dark shape needs a light background. */
function isDarkScreenshot(png: Png): boolean {
  let darkPixels = 0
  let otherPixels = 0

  for (const row of readPixelRows(png)) {
    const { opaque, dark, runs } = countPixels(row)
    if (runs === 0) continue
    if (runs > 1 || opaque < MIN_WINDOW_WIDTH * png.width) return false

    darkPixels += dark
    otherPixels += opaque - dark
    // Spares decoding a light screenshot, but reads past a light border.
    if (otherPixels > darkPixels + STROKE_WIDTH * png.width) return false
  }
  return otherPixels > 0 && darkPixels > MAJORITY * otherPixels
}

/** Whether the opaque pixels form a rectangle with something darker on it, so that its edge is background and not ink. */
function isPage(png: Png): boolean {
  const rows = Array.from(readPixelRows(png), countPixels).filter(({ opaque }) => opaque > 0)
  const width = rows.reduce((widest, { opaque }) => Math.max(widest, opaque), 0)
  const area = rows.reduce((sum, { opaque }) => sum + opaque, 0)

  const isRectangle = rows.every(({ runs }) => runs === 1) && area >= MIN_PAGE_FILL * width * rows.length
  return isRectangle && rows.some(({ opaque, light }) => light < opaque)
}

function isOnTopOf({ box }: SvgShape, { box: { left, right, top, bottom } }: SvgShape): boolean {
  const x = (box.left + box.right) / 2
  const y = (box.top + box.bottom) / 2
  return x > left && x < right && y > top && y < bottom
}

/** Samples the text that has no filled shape behind it, or else the outlines of such shapes. */
function sampleShapes(svg: string): number[] {
  const exposed: SvgShape[] = []
  const backdrops: SvgShape[] = []
  const covered = new Set<SvgShape>()
  for (const shape of listSvgShapes(svg)) {
    const backdrop = backdrops.find(other => isOnTopOf(shape, other))
    if (backdrop) covered.add(backdrop)
    else exposed.push(shape)
    if (!backdrop && shape.fill && !shape.isText && backdrops.length < MAX_BACKDROPS) backdrops.push(shape)
  }
  const texts = exposed.filter(({ isText }) => isText)
  return (texts.length > 0 ? texts : exposed).flatMap(shape => {
    // A fill with something on it is a background, not ink.
    const colour = shape.isText ? shape.fill : (shape.stroke ?? (covered.has(shape) ? undefined : shape.fill))
    return colour ? [getBrightness(...colour)] : []
  })
}

/** Reads PNG and SVG. Other formats are rarely transparent, and count as made for a light page. */
export function hasLightInk(bytes: Uint8Array): boolean {
  const png = parsePng(bytes)
  if (png) return isDarkScreenshot(png) || (isMostlyLight(sampleCorners(png)) && !isPage(png))
  return /^(?:\xEF\xBB\xBF)?\s*</.test(readLatin1(bytes, 0, 1024)) && isMostlyLight(sampleShapes(readLatin1(bytes)))
}
