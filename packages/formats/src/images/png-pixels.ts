import { Unzlib } from 'fflate'
import { readLatin1 } from './bytes.ts'
import { isPng } from './strip-png.ts'

const CHANNELS_BY_COLOUR_TYPE: Record<number, number> = { 0: 1, 2: 3, 3: 1, 4: 2, 6: 4 }
const PALETTE = 3
const FILTERS = { none: 0, sub: 1, up: 2, average: 3, paeth: 4 }
/** Decoding a larger image would take too long. */
const MAX_PIXELS = 20_000_000
/** Deflate expands data up to 1,032 times, so this bounds what is inflated at once. */
const INFLATE_STEP = 4096
/** The first column and row of each of Adam7's first six passes, and their steps. The seventh has all odd rows. */
const EARLY_PASSES = [
  [0, 0, 8, 8],
  [4, 0, 8, 8],
  [0, 4, 4, 8],
  [2, 0, 4, 4],
  [0, 2, 2, 4],
  [1, 0, 2, 2],
] as const

export interface Png {
  width: number
  height: number
  /** Bits per channel. */
  depth: number
  colourType: number
  isInterlaced: boolean
  palette?: Uint8Array
  transparency?: Uint8Array
  /** The IDAT chunks. */
  data: Uint8Array[]
}

/** Returns undefined for any other file, and for a huge one. */
export function parsePng(bytes: Uint8Array): Png | undefined {
  if (bytes.length < 33 || !isPng(bytes)) return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const width = view.getUint32(16)
  const height = view.getUint32(20)
  const depth = bytes[24]!
  const colourType = bytes[25]!
  const isValid = width > 0 && height > 0 && [1, 2, 4, 8, 16].includes(depth) && CHANNELS_BY_COLOUR_TYPE[colourType]
  if (!isValid || width * height > MAX_PIXELS) return undefined
  const png: Png = { width, height, depth, colourType, isInterlaced: bytes[28] === 1, data: [] }
  for (let at = 8; at + 12 <= bytes.length; at += 12 + view.getUint32(at)) {
    const name = readLatin1(bytes, at + 4, 4)
    const content = bytes.subarray(at + 8, at + 8 + view.getUint32(at))
    if (name === 'IDAT') png.data.push(content)
    else if (name === 'PLTE') png.palette = content
    else if (name === 'tRNS') png.transparency = content
  }
  return png
}

function predictPaeth(left: number, above: number, upperLeft: number): number {
  const toLeft = Math.abs(above - upperLeft)
  const toAbove = Math.abs(left - upperLeft)
  const toUpperLeft = Math.abs(left + above - 2 * upperLeft)
  return toLeft <= toAbove && toLeft <= toUpperLeft ? left : toAbove <= toUpperLeft ? above : upperLeft
}

/**
 * Restores a row in place. Each byte is stored as its difference from a prediction. Each filter has its own loop,
 * because calling a different function for each byte takes several times as long.
 * `step` is the number of bytes in a pixel.
 */
function unfilterRow(filter: number, row: Uint8Array, above: Uint8Array, step: number): void {
  const { length } = row
  if (filter === FILTERS.sub) {
    for (let at = step; at < length; at++) row[at]! += row[at - step]!
  } else if (filter === FILTERS.up) {
    for (let at = 0; at < length; at++) row[at]! += above[at]!
  } else if (filter === FILTERS.average) {
    for (let at = 0; at < length; at++) row[at]! += ((at < step ? 0 : row[at - step]!) + above[at]!) >> 1
  } else if (filter === FILTERS.paeth) {
    for (let at = 0; at < length; at++)
      row[at]! += at < step ? above[at]! : predictPaeth(row[at - step]!, above[at]!, above[at - step]!)
  }
}

/** Inflates only as much as is read. Ends early if the data is damaged. */
function* inflate(chunks: Uint8Array[]): Generator<Uint8Array> {
  const parts: Uint8Array[] = []
  const stream = new Unzlib(part => void parts.push(part))
  for (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += INFLATE_STEP) {
      try {
        stream.push(chunk.subarray(at, at + INFLATE_STEP))
      } catch {
        return
      }
      yield* parts.splice(0)
    }
  }
}

/** Yields the stored rows, each after its filter type. Of an interlaced image, only the odd ones. */
function* readFilteredRows({ width, height, isInterlaced, data }: Png, bitsPerPixel: number): Generator<Uint8Array> {
  const getLength = (pixels: number) => (pixels > 0 ? 1 + Math.ceil((pixels * bitsPerPixel) / 8) : 0)
  let skipped = 0
  for (const [x, y, stepX, stepY] of isInterlaced ? EARLY_PASSES : [])
    skipped += getLength(Math.ceil((width - x) / stepX)) * Math.ceil((height - y) / stepY)
  let remaining = isInterlaced ? height >> 1 : height
  let row = new Uint8Array(getLength(width))
  let filled = 0
  for (const part of inflate(data)) {
    let at = Math.min(skipped, part.length)
    skipped -= at
    while (at < part.length) {
      const piece = part.subarray(at, at + row.length - filled)
      row.set(piece, filled)
      at += piece.length
      filled += piece.length
      if (filled < row.length) continue
      if (remaining-- === 0) return
      yield row
      row = new Uint8Array(row.length)
      filled = 0
    }
  }
}

function convertToRgba(row: Uint8Array, { width, depth, colourType, palette, transparency }: Png): Uint8Array {
  if (colourType === 6 && depth === 8) return row
  const channels = CHANNELS_BY_COLOUR_TYPE[colourType]!
  const max = Math.min(255, (1 << depth) - 1)
  // Of 16 bits, the first 8 are enough.
  const read = (index: number) =>
    depth >= 8 ? row[(index * depth) >> 3]! : (row[(index * depth) >> 3]! >> (8 - depth - ((index * depth) & 7))) & max
  const rgba = new Uint8Array(4 * width)
  for (let x = 0; x < width; x++) {
    const first = read(x * channels)
    let isKeyColour = transparency !== undefined
    for (let channel = 0; channel < 3; channel++) {
      const stored = channels < 3 ? 0 : channel
      const value = read(x * channels + stored)
      isKeyColour &&= value === transparency![2 * stored + (depth === 16 ? 0 : 1)]
      rgba[4 * x + channel] = colourType === PALETTE ? (palette?.[3 * first + channel] ?? 0) : (value * 255) / max
    }
    if (colourType === PALETTE) rgba[4 * x + 3] = transparency?.[first] ?? 255
    else rgba[4 * x + 3] = channels % 2 === 0 ? read((x + 1) * channels - 1) : isKeyColour ? 0 : 255
  }
  return rgba
}

/** Yields the rows from top to bottom, as 8-bit RGBA. Of an interlaced image, only every second one. */
export function* readPixelRows(png: Png): Generator<Uint8Array> {
  const bitsPerPixel = CHANNELS_BY_COLOUR_TYPE[png.colourType]! * png.depth
  const step = Math.ceil(bitsPerPixel / 8)
  let above: Uint8Array | undefined
  for (const filtered of readFilteredRows(png, bitsPerPixel)) {
    const filter = filtered[0]!
    if (filter > FILTERS.paeth) return

    const row = filtered.subarray(1)
    unfilterRow(filter, row, above ?? new Uint8Array(row.length), step)
    above = row
    yield convertToRgba(row, png)
  }
}
