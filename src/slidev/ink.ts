/** Where the ink of a picture is, in parts of its width and height. */
export interface Ink { left: number, top: number, width: number, height: number }

const SIGNATURE = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]
/** Values of a pixel, by the colour type of a PNG. */
const VALUES: Record<number, number> = { 0: 1, 2: 3, 3: 1, 4: 2, 6: 4 }
/** As light as this, or as transparent, is paper. */
const PAPER = 246
/** A larger logo is taken as it is: to read it would take too long. */
const MOST_PIXELS = 10_000_000

/** What a PNG takes for a pixel's value if only those at its left, above and between them are known. */
function paeth(left: number, above: number, between: number): number {
  const [toLeft, toAbove, toBetween] = [
    Math.abs(above - between),
    Math.abs(left - between),
    Math.abs(left + above - 2 * between),
  ]
  return toLeft <= toAbove && toLeft <= toBetween ? left : toAbove <= toBetween ? above : between
}

/** A PNG writes of each value how far it is from a guess. */
const guesses: ((left: number, above: number, between: number) => number)[] = [
  () => 0,
  left => left,
  (_, above) => above,
  (left, above) => (left + above) >> 1,
  paeth,
]

/** A PNG of 8 bits a value, as programs save it. */
export interface Png {
  width: number
  height: number
  /** its colour type */
  type: number
  palette?: Uint8Array
  clear?: Uint8Array
  /** its rows, as zlib packs them */
  packed: Uint8Array<ArrayBuffer>
}

function joined(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

/** Takes such a PNG apart; nothing for any other file. */
export function readPng(bytes: Uint8Array): Png | undefined {
  if (bytes.length < 33 || SIGNATURE.some((value, i) => bytes[i] !== value))
    return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const [width, height] = [view.getUint32(16), view.getUint32(20)]
  const [depth, type, interlaced] = [bytes[24], bytes[25]!, bytes[28]]
  if (depth !== 8 || interlaced || !VALUES[type] || width * height > MOST_PIXELS)
    return undefined
  const chunks: Record<string, Uint8Array[]> = {}
  for (let at = 8; at + 12 <= bytes.length; at += 12 + view.getUint32(at)) {
    const name = String.fromCharCode(...bytes.subarray(at + 4, at + 8))
    ;(chunks[name] ??= []).push(bytes.subarray(at + 8, at + 8 + view.getUint32(at)))
  }
  return { width, height, type, palette: chunks.PLTE?.[0], clear: chunks.tRNS?.[0], packed: joined(chunks.IDAT ?? []) }
}

/** Finds what a logo shows between its white or transparent margins. @param rows unpacked; they are written over */
export function inkOf({ width, height, type, palette, clear }: Png, rows: Uint8Array): Ink | undefined {
  const step = VALUES[type]!
  const [colours, alpha] = type < 4 ? [step, -1] : [step - 1, step - 1]
  const isPaper = (row: Uint8Array, x: number): boolean => {
    const [from, at] = type === 3 ? [palette!, 3 * row[x]!] : [row, x * step]
    if ((type === 3 ? clear?.[row[x]!] ?? 255 : alpha < 0 ? 255 : row[at + alpha]!) < 255 - PAPER)
      return true
    for (let value = 0; value < (type === 3 ? 3 : colours); value++) {
      if (from[at + value]! < PAPER)
        return false
    }
    return true
  }
  const length = width * step
  let above: Uint8Array = new Uint8Array(length)
  let [left, right, top, bottom] = [width, 0, height, 0]
  for (let y = 0; y < height; y++) {
    const row = rows.subarray(y * (length + 1) + 1, (y + 1) * (length + 1))
    const guess = guesses[rows[y * (length + 1)]!]!
    for (let at = 0; at < length; at++)
      row[at]! += guess(at < step ? 0 : row[at - step]!, above[at]!, at < step ? 0 : above[at - step]!)
    above = row
    let [first, last] = [0, width - 1]
    while (first < width && isPaper(row, first))
      first++
    if (first === width)
      continue
    while (isPaper(row, last))
      last--
    ;[left, right, top, bottom] = [Math.min(left, first), Math.max(right, last + 1), Math.min(top, y), y + 1]
  }
  return right === 0
    ? undefined
    : { left: left / width, top: top / height, width: (right - left) / width, height: (bottom - top) / height }
}
