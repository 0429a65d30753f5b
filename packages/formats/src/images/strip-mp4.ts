/** MP4, M4A and MOV. Samples are addressed by file offset, so metadata is overwritten in place instead of cut out. */
import type { IsoBox } from './iso-boxes.ts'
import { readLatin1 } from './bytes.ts'
import { createReader, eraseBox, findBox, readBoxes } from './iso-boxes.ts'

interface Chunk {
  start: number
  /** `Infinity` if the sample table doesn't give sizes in bytes. */
  end: number
}

const PLAYBACK_BOXES = new Set(['ftyp', 'styp', 'moov', 'moof', 'mfra', 'sidx', 'ssix', 'mdat'])
const METADATA_BOXES = new Set(['udta', 'meta', 'uuid', 'free', 'skip', 'gps '])
const CONTAINER_BOXES = new Set(['moov', 'trak', 'mdia', 'minf', 'moof', 'traf'])
/** These start with a creation time and a modification time. */
const HEADER_BOXES = new Set(['mvhd', 'tkhd', 'mdhd'])
/** Phones and action cameras record positions, faces and sensor readings in tracks of other types. */
const PLAYBACK_HANDLERS = new Set(['vide', 'auxv', 'soun', 'text', 'sbtl', 'subt', 'clcp', 'tmcd'])

/** An old QuickTime file has no `ftyp` box. */
export function isMp4(bytes: Uint8Array): boolean {
  const type = readLatin1(bytes, 4, 4)
  if (type === 'ftyp') return true
  return /^(?:moov|mdat|wide|free)$/.test(type) && readBoxes(bytes, 0, bytes.length).some(box => box.type === 'moov')
}

/** Reads a box that holds a version, an entry count and that many entries. */
function readTable<Entry>(
  bytes: Uint8Array,
  box: IsoBox | undefined,
  readEntry: (read: (size: number) => number) => Entry,
): Entry[] {
  if (!box) return []
  const read = createReader(bytes, box.body + 4, box.end)
  const entries: Entry[] = []
  for (let count = read(4); count > 0; count--) entries.push(readEntry(read))
  return entries
}

/** Returns a function that gives the size in bytes of the next `count` samples. */
function createSampleMeasurer(bytes: Uint8Array, stsz: IsoBox | undefined): (count: number) => number {
  if (!stsz) return () => Infinity
  const read = createReader(bytes, stsz.body + 4, stsz.end)
  const fixedSize = read(4)
  let remaining = read(4)
  return count => {
    // QuickTime audio can have a nominal fixed size that differs from the real one.
    if (fixedSize > 0) return Infinity
    let total = 0
    for (let left = count; left > 0 && remaining > 0; left--, remaining--) total += read(4)
    return total
  }
}

function readChunks(bytes: Uint8Array, track: IsoBox): Chunk[] {
  const stbl = findBox(bytes, track, 'mdia', 'minf', 'stbl')
  const starts = [
    ...readTable(bytes, findBox(bytes, stbl, 'stco'), read => read(4)),
    ...readTable(bytes, findBox(bytes, stbl, 'co64'), read => read(8)),
  ]
  const runs = readTable(bytes, findBox(bytes, stbl, 'stsc'), read => ({
    firstChunk: read(4),
    samples: read(4),
    description: read(4),
  }))
  const measureSamples = createSampleMeasurer(bytes, findBox(bytes, stbl, 'stsz'))
  let run = 0
  return starts.map((start, index) => {
    while ((runs[run + 1]?.firstChunk ?? Infinity) <= index + 1) run++
    return { start, end: start + measureSamples(runs[run]?.samples ?? 0) }
  })
}

function isPlaybackTrack(bytes: Uint8Array, track: IsoBox): boolean {
  const handler = findBox(bytes, track, 'mdia', 'hdlr')
  return !handler || PLAYBACK_HANDLERS.has(readLatin1(bytes, handler.body + 8, 4))
}

/** Erases sensor tracks, and all media data that no other track uses: dashcams put positions between the chunks. */
function eraseUnplayedData(bytes: Uint8Array, moov: IsoBox, mediaData: IsoBox[]): void {
  const tracks = readBoxes(bytes, moov.body, moov.end).filter(box => box.type === 'trak')
  const chunks = tracks.flatMap(track => {
    const trackChunks = readChunks(bytes, track)
    if (isPlaybackTrack(bytes, track)) return trackChunks
    eraseBox(bytes, track)
    return trackChunks.map(({ start }) => ({ start, end: start }))
  })
  chunks.sort((a, b) => a.start - b.start || a.end - b.end)
  let next = 0
  let usedUntil = 0
  for (const { body, end } of mediaData) {
    usedUntil = Math.max(usedUntil, body)
    for (let chunk = chunks[next]; chunk && chunk.start < end; chunk = chunks[++next]) {
      bytes.fill(0, usedUntil, chunk.start)
      const chunkEnd = Number.isFinite(chunk.end) ? chunk.end : (chunks[next + 1]?.start ?? end)
      usedUntil = Math.max(usedUntil, chunkEnd)
    }
    bytes.fill(0, usedUntil, end)
  }
}

function eraseMetadata(bytes: Uint8Array, box: IsoBox): void {
  const { type, body, end } = box
  if (METADATA_BOXES.has(type)) eraseBox(bytes, box)
  else if (HEADER_BOXES.has(type)) bytes.fill(0, body + 4, Math.min(end, body + (bytes[body] === 1 ? 20 : 12)))
  // A handler ends with its manufacturer and name.
  else if (type === 'hdlr') bytes.fill(0, body + 12, end)
  else if (CONTAINER_BOXES.has(type)) readBoxes(bytes, body, end).forEach(child => eraseMetadata(bytes, child))
}

export function stripMp4(original: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(original)
  const boxes = readBoxes(bytes, 0, bytes.length)
  const moov = boxes.find(box => box.type === 'moov')
  const mediaData = boxes.filter(box => box.type === 'mdat')
  // The samples of a fragmented file aren't listed in `moov`.
  if (moov && !findBox(bytes, moov, 'mvex')) eraseUnplayedData(bytes, moov, mediaData)
  for (const box of boxes) {
    if (PLAYBACK_BOXES.has(box.type)) eraseMetadata(bytes, box)
    else eraseBox(bytes, box)
  }
  return bytes.subarray(0, boxes.findLast(box => PLAYBACK_BOXES.has(box.type))?.end)
}
