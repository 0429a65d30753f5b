import type { PageView } from './draw-glyphs.ts'
import type { Pixels } from './pixels.ts'
import type { Glyph } from './place-glyphs.ts'
import type { Box } from './types.ts'
import { getArea, getHeight, getWidth, intersect, isMostlyIn } from './boxes.ts'
import { drawGlyphs } from './draw-glyphs.ts'
import { getContrast, readPixels, toPixelBox } from './pixels.ts'

interface GlyphChange {
  contrast: number
  /** It isn't just a tip that sticks out of a black box. */
  isWhole: boolean
  /** It reaches all four sides of its bounds, even if it has wide gaps, like 二. */
  isSpanning: boolean
}

/** In px. It is about 2.5 pt on A4. */
const MIN_SIZE = 4.4
/** A pixel that changes by less counts as unchanged. */
const MIN_CHANGE = 6
/** Text needs this much contrast somewhere in each word. `#eee` on white has 17. */
const MIN_CONTRAST = 24
const MAX_LAYERS = 8
/** In points. */
const CELL_SIZE = 12
const RE_LETTER = /[\p{L}\p{N}]/u

function overlaps(a: Glyph, b: Glyph): boolean {
  return getArea(intersect(a.ink, b.ink)) > 0.15 * Math.min(getArea(a.ink), getArea(b.ink))
}

/** Sorts glyphs into layers without overlaps, so that visible text can't vouch for hidden text in the same place. */
function splitIntoLayers(glyphs: Glyph[], pageBox: Box): Glyph[][] {
  const layers: Glyph[][] = []
  const cells = new Map<number, { glyph: Glyph; layer: number }[]>()

  for (const glyph of glyphs) {
    const { left, top, right, bottom } = toPixelBox(intersect(glyph.ink, pageBox), 1 / CELL_SIZE)
    const touched = []
    for (let y = top; y < bottom; y++)
      for (let x = left; x < right; x++) touched.push(cells.getOrInsert(y * 4096 + x, []))

    const taken = new Set(
      touched.flatMap(cell => cell.filter(other => overlaps(glyph, other.glyph)).map(other => other.layer)),
    )
    let layer = 0
    while (taken.has(layer)) layer++
    if (layer >= MAX_LAYERS) continue

    layers[layer] ??= []
    layers[layer]!.push(glyph)
    for (const cell of touched) cell.push({ glyph, layer })
  }
  return layers
}

function getSpan(positions: Set<number>): number {
  return Math.max(...positions) - Math.min(...positions) + 1
}

function measureChange(glyph: Glyph, drawn: Pixels, background: Pixels): GlyphChange {
  const { width, height, scale } = drawn
  const box = toPixelBox(glyph.ink, scale)
  const { left, top, right, bottom } = intersect(box, { left: 0, top: 0, right: width, bottom: height })
  const rows = new Set<number>()
  const columns = new Set<number>()
  let contrast = 0

  for (let y = top; y < bottom; y++) {
    for (let x = left; x < right; x++) {
      const change = getContrast(drawn.colors[y * width + x]!, background.colors[y * width + x]!)
      if (change < MIN_CHANGE) continue

      rows.add(y)
      columns.add(x)
      contrast = Math.max(contrast, change)
    }
  }

  // Punctuation has gaps, like a colon.
  const neededPerPoint = scale * (RE_LETTER.test(glyph.text) ? 0.55 : 0.15)
  const isWhole =
    rows.size >= neededPerPoint * getHeight(glyph.ink) && columns.size >= neededPerPoint * getWidth(glyph.ink)
  const isSpanning = getSpan(rows) >= getHeight(box) - 2 && getSpan(columns) >= getWidth(box) - 2
  return { contrast, isWhole, isSpanning }
}

/**
 * Finds the glyphs that change the page when they are drawn. That one test covers boxes and pictures on top, clipping,
 * transparency, the background's colour and hidden layers.
 * `background`: the page without text.
 */
export async function findVisibleGlyphs(
  view: PageView,
  glyphs: Glyph[],
  background: Pixels,
): Promise<{ legible: Set<Glyph>; painted: Set<Glyph> }> {
  const { scale, width, height } = background
  const pageBox = { left: 0, top: 0, right: width / scale, bottom: height / scale }
  const candidates = glyphs.filter(
    glyph => !glyph.isUnpainted && glyph.size * scale >= MIN_SIZE && isMostlyIn(glyph.ink, pageBox),
  )

  const changes = new Map<number, GlyphChange>()
  for (const layer of splitIntoLayers(candidates, pageBox)) {
    const indexes = new Set(layer.map(glyph => glyph.index))
    const { canvas } = await drawGlyphs(view, { scale }, index => indexes.has(index))
    const drawn = readPixels(canvas, scale)
    for (const glyph of layer) changes.set(glyph.index, measureChange(glyph, drawn, background))
  }

  function isPainted({ index, text }: Glyph): boolean {
    const [before = 0, own = 0, after = 0] = [index - 1, index, index + 1].map(near => changes.get(near)?.contrast)
    const neighbour = Math.max(before, after)
    if (own >= MIN_CONTRAST) return true

    // A thin glyph in pale text has less contrast than its neighbours, and an underline may hide an underscore.
    return neighbour >= MIN_CONTRAST && (own >= neighbour / 3 || text === '_')
  }

  function isLegible({ index, text }: Glyph): boolean {
    const [before, own, after] = [index - 1, index, index + 1].map(near => changes.get(near))
    return Boolean(own?.isWhole || text === '_' || (own?.isSpanning && (before?.isWhole || after?.isWhole)))
  }

  const painted = candidates.filter(isPainted)
  return { legible: new Set(painted.filter(isLegible)), painted: new Set(painted) }
}
