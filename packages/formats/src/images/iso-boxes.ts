/** The box structure of ISO base media files: MP4, MOV, AVIF and HEIC. */
import { createView, encodeLatin1, readLatin1 } from './bytes.ts'

export interface IsoBox {
  type: string
  start: number
  body: number
  end: number
}

/** Returns a function that reads consecutive big-endian integers of any byte size. */
export function createReader(bytes: Uint8Array, start: number, end: number): (size: number) => number {
  let offset = start
  return size => {
    if (offset + size > end)
      throw new Error("an image or video is damaged, so its metadata can't be removed: export it again")
    offset += size
    return bytes.subarray(offset - size, offset).reduce((value, byte) => value * 256 + byte, 0)
  }
}

export function readBoxes(bytes: Uint8Array, from: number, to: number): IsoBox[] {
  const boxes: IsoBox[] = []
  for (let start = from; start + 8 <= to;) {
    const size = createView(bytes).getUint32(start)
    const body = start + (size === 1 ? 16 : 8)
    const end = Math.min(to, start + (size === 1 ? createReader(bytes, start + 8, to)(8) : size || Infinity))
    if (end < body) break
    boxes.push({ type: readLatin1(bytes, start + 4, 4), start, body, end })
    start = end
  }
  return boxes
}

export function findBox(bytes: Uint8Array, parent: IsoBox | undefined, ...path: string[]): IsoBox | undefined {
  return path.reduce((box, type) => box && readBoxes(bytes, box.body, box.end).find(one => one.type === type), parent)
}

/** Turns a box into padding of the same size. */
export function eraseBox(bytes: Uint8Array, box: IsoBox): void {
  bytes.set(encodeLatin1('free'), box.start + 4)
  bytes.fill(0, box.body, box.end)
}
