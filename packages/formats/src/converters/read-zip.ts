/**
 * Reads ZIP archives in bounded time and memory. fflate's `unzipSync` isn't enough: when a header understates a size,
 * it inflates the whole entry anyway and returns it truncated.
 */
import { Inflate, strFromU8 } from 'fflate'
import { createView } from '../images/bytes.ts'

const END_OF_DIRECTORY = 0x06054b50
const ZIP64_LOCATOR = 0x07064b50
const DIRECTORY_ENTRY = 0x02014b50
const ZIP64_EXTRA_FIELD = 1
const SEE_ZIP64 = 0xffffffff
const STORED = 0
const DEFLATED = 8
/** Deflate expands data about 1000 times at most, so one step yields no more than 17 MB. */
const INFLATE_STEP = 16_384

export interface ZipEntry {
  name: string
  /** The unpacked size that the header declares. `read` never returns more. */
  size: number
  /** @throws {Error} if the entry is damaged, encrypted or not of the declared size */
  read: () => Uint8Array
}

const readUint64 = (view: DataView, offset: number) => Number(view.getBigUint64(offset, true))

function findDirectory(view: DataView): { offset: number; count: number } {
  // A comment of up to 65,535 bytes may follow the record.
  for (let end = view.byteLength - 22; end >= Math.max(0, view.byteLength - 22 - 0xffff); end--) {
    if (view.getUint32(end, true) !== END_OF_DIRECTORY) continue
    if (end < 20 || view.getUint32(end - 20, true) !== ZIP64_LOCATOR)
      return { offset: view.getUint32(end + 16, true), count: view.getUint16(end + 10, true) }
    const record = readUint64(view, end - 12)
    return { offset: readUint64(view, record + 48), count: readUint64(view, record + 32) }
  }
  throw new Error('not a ZIP archive')
}

/** Replaces each value that overflowed 32 bits with the next one from the ZIP64 extra field. */
function resolveZip64(values: number[], extra: DataView): number[] {
  for (let field = 0; field + 4 <= extra.byteLength; field += 4 + extra.getUint16(field + 2, true)) {
    if (extra.getUint16(field, true) === ZIP64_EXTRA_FIELD) {
      let index = 0
      return values.map(value => (value === SEE_ZIP64 ? readUint64(extra, field + 4 + 8 * index++) : value))
    }
  }
  return values
}

function inflateExactly(data: Uint8Array, size: number): Uint8Array {
  const result = new Uint8Array(size)
  let length = 0
  const stream = new Inflate(chunk => {
    if (length + chunk.length > size) throw new Error('a ZIP entry is larger than its header declares')
    result.set(chunk, length)
    length += chunk.length
  })
  for (let offset = 0; offset < data.length; offset += INFLATE_STEP)
    stream.push(data.subarray(offset, offset + INFLATE_STEP), offset + INFLATE_STEP >= data.length)
  if (length < size) throw new Error('a ZIP entry is smaller than its header declares')
  return result
}

/** macOS writes UTF-8 names without setting the flag for them. */
function decodeName(bytes: Uint8Array): string {
  const name = strFromU8(bytes)
  return name.includes('\uFFFD') ? strFromU8(bytes, true) : name
}

/** Lists the entries of an archive without unpacking any. */
export function listZipEntries(archive: Uint8Array): ZipEntry[] {
  const view = createView(archive)
  const directory = findDirectory(view)
  const entries: ZipEntry[] = []
  for (let next = directory.offset; entries.length < directory.count;) {
    const header = next
    if (view.getUint32(header, true) !== DIRECTORY_ENTRY) throw new Error('the ZIP directory is damaged')
    const isEncrypted = view.getUint16(header + 8, true) & 1
    const method = view.getUint16(header + 10, true)
    const nameEnd = header + 46 + view.getUint16(header + 28, true)
    const extraEnd = nameEnd + view.getUint16(header + 30, true)
    const [size = 0, packedSize = 0, local = 0] = resolveZip64(
      [24, 20, 42].map(field => view.getUint32(header + field, true)),
      createView(archive.subarray(nameEnd, extraEnd)),
    )
    const read = () => {
      const start = local + 30 + view.getUint16(local + 26, true) + view.getUint16(local + 28, true)
      const data = archive.subarray(start, start + packedSize)
      if (!isEncrypted && method === DEFLATED) return inflateExactly(data, size)
      if (!isEncrypted && method === STORED && data.length === size) return new Uint8Array(data)
      throw new Error('a ZIP entry is damaged, encrypted or compressed with an unsupported method')
    }
    entries.push({ name: decodeName(archive.subarray(header + 46, nameEnd)), size, read })
    next = extraEnd + view.getUint16(header + 32, true)
  }
  return entries
}
