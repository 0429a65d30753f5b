/** AVIF and HEIC. Items are addressed by file offset, so metadata is overwritten in place instead of cut out. */
import type { IsoBox } from './iso-boxes.ts'
import { createView, encodeLatin1, readLatin1 } from './bytes.ts'
import { createReader, eraseBox, readBoxes } from './iso-boxes.ts'

interface Extent {
  itemId: number
  start: number
  end: number
}

const RENDERING_BOXES = new Set(['ftyp', 'meta', 'moov', 'moof', 'mdat', 'mini'])
const METADATA_BOXES = new Set(['udta', 'uuid', 'udes', 'xml ', 'free', 'skip'])
const CONTAINER_BOXES = new Set(['moov', 'trak', 'iprp', 'ipco'])
/** XMP is stored as a `mime` item. */
const METADATA_ITEMS = new Set(['Exif', 'mime', 'uri '])

export function isHeif(bytes: Uint8Array): boolean {
  return (
    readLatin1(bytes, 4, 4) === 'ftyp' &&
    /avi[fs]|hei[cx]|m[is]f1/.test(readLatin1(bytes, 8, Math.min(createView(bytes).getUint32(0), 256) - 8))
  )
}

function findThumbnailIds(bytes: Uint8Array, iref: IsoBox): number[] {
  return readBoxes(bytes, iref.body + 4, iref.end)
    .filter(box => box.type === 'thmb')
    .map(box => createReader(bytes, box.body, box.end)(bytes[iref.body] === 0 ? 2 : 4))
}

/** Gives metadata items and thumbnails a type that decoders ignore, and adds them to `itemIds`. */
function disableItems(bytes: Uint8Array, iinf: IsoBox, itemIds: Set<number>): void {
  for (const entry of readBoxes(bytes, iinf.body + (bytes[iinf.body] === 0 ? 6 : 8), iinf.end)) {
    const idSize = bytes[entry.body] === 3 ? 4 : 2
    const id = createReader(bytes, entry.body + 4, entry.end)(idSize)
    const typeOffset = entry.body + 4 + idSize + 2
    if (itemIds.has(id) || METADATA_ITEMS.has(readLatin1(bytes, typeOffset, 4))) {
      itemIds.add(id)
      bytes.fill(0, typeOffset, entry.end).set(encodeLatin1('free'), typeOffset)
    }
  }
}

function* readExtents(bytes: Uint8Array, iloc: IsoBox, idat: IsoBox | undefined): Generator<Extent> {
  const read = createReader(bytes, iloc.body, iloc.end)
  const version = read(4) >>> 24
  const sizes = read(2)
  const idSize = version < 2 ? 2 : 4
  for (let items = read(idSize); items > 0; items--) {
    const itemId = read(idSize)
    const container = version > 0 && (read(2) & 15) === 1 ? idat : undefined
    read(2) // data_reference_index
    const base = (container?.body ?? 0) + read((sizes >> 4) & 15)
    for (let extents = read(2); extents > 0; extents--) {
      read(version > 0 ? sizes & 15 : 0) // extent_index
      const start = base + read(sizes >> 12)
      const length = read((sizes >> 8) & 15)
      yield { itemId, start, end: start + length }
      // Without a length field, further extents would repeat this one without consuming input.
      if (length === 0) break
    }
  }
}

function eraseItems(bytes: Uint8Array, boxes: IsoBox[]): void {
  const [iinf, iloc, iref, idat] = ['iinf', 'iloc', 'iref', 'idat'].map(type => boxes.find(box => box.type === type))
  if (!iinf || !iloc) return
  const itemIds = new Set(iref ? findThumbnailIds(bytes, iref) : [])
  disableItems(bytes, iinf, itemIds)
  for (const { itemId, start, end } of readExtents(bytes, iloc, idat)) {
    if (itemIds.has(itemId)) bytes.fill(0, start, end)
  }
}

function eraseMetadata(bytes: Uint8Array, box: IsoBox): void {
  if (METADATA_BOXES.has(box.type)) return eraseBox(bytes, box)
  if (box.type !== 'meta' && !CONTAINER_BOXES.has(box.type)) return
  const children = readBoxes(bytes, box.body + (box.type === 'meta' ? 4 : 0), box.end)
  eraseItems(bytes, children)
  children.forEach(child => eraseMetadata(bytes, child))
}

export function stripHeif(original: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(original)
  const boxes = readBoxes(bytes, 0, bytes.length)
  for (const box of boxes) {
    if (RENDERING_BOXES.has(box.type)) eraseMetadata(bytes, box)
    else eraseBox(bytes, box)
  }
  return bytes.subarray(0, boxes.findLast(box => RENDERING_BOXES.has(box.type))?.end)
}
