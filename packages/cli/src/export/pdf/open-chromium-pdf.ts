import type { PdfDict, PdfFile, PdfValue } from './pdf-file.ts'
import { Buffer, constants } from 'node:buffer'
import { inflateSync } from 'node:zlib'
import { formatValue, UnsupportedPdfError } from './pdf-file.ts'
import { formatStream, isStream, serializePdf } from './serialize-pdf.ts'

/** A delimiter, a string whose parentheses are escaped, a hex string, a name, a reference, a number or a keyword. */
const RE_TOKEN =
  /\s*(<<|>>|[[\]]|\((?:\\[\s\S]|[^\\()])*\)|<[\dA-Fa-f]*>|\/[^\s/<>[\]()%]*|\d+ 0 R|-?[\d.]+|true|false|null)/y
const RE_REFERENCE = /^\d+ 0 R$/
const RE_TABLE_OFFSET = /startxref\n(\d+)\n%%EOF\n?$/
const RE_TABLE = /^xref\n0 \d+\n0{10} 65535 f \n([\d n\n]+)trailer/
const TRAILER_KEYS = new Set(['Size', 'Root', 'Info', 'ID'])

function parseValue(source: string): { value: PdfValue; rest: string } {
  RE_TOKEN.lastIndex = 0

  function readToken(): string {
    const token = RE_TOKEN.exec(source)?.[1]
    if (token === undefined) throw new UnsupportedPdfError('unknown object syntax')
    return token
  }

  function readValue(token: string): PdfValue {
    if (token === '[') {
      const items: PdfValue[] = []
      for (let item = readToken(); item !== ']'; item = readToken()) items.push(readValue(item))
      return items
    }
    if (token !== '<<') return token

    const dict: PdfDict = new Map()
    for (let key = readToken(); key !== '>>'; key = readToken()) dict.set(key.slice(1), readValue(readToken()))
    return dict
  }

  return { value: readValue(readToken()), rest: source.slice(RE_TOKEN.lastIndex) }
}

/** Returns the trailer, and each object's source by its reference. */
function splitObjects(file: string): { trailer: PdfDict; sources: Map<string, string> } {
  const tableOffset = Number(RE_TABLE_OFFSET.exec(file.slice(-40))?.[1])
  const [table, rows] = RE_TABLE.exec(file.slice(tableOffset)) ?? []
  if (!table || !rows) throw new UnsupportedPdfError('no plain cross-reference table')

  const trailer = parseValue(file.slice(tableOffset + table.length)).value
  if (!(trailer instanceof Map) || !trailer.has('Info') || [...trailer.keys()].some(key => !TRAILER_KEYS.has(key)))
    throw new UnsupportedPdfError('unknown trailer')

  const offsets = rows.trimEnd().split('\n')
  const objects = offsets.map((row, index) => ({ number: index + 1, start: Number.parseInt(row) }))
  objects.sort((a, b) => a.start - b.start)

  const sources = new Map<string, string>()
  for (const [index, { number, start }] of objects.entries()) {
    const source = file.slice(start, objects[index + 1]?.start ?? tableOffset)
    const header = `${number} 0 obj\n`
    if (!source.startsWith(header) || !source.endsWith('\nendobj\n')) throw new UnsupportedPdfError('misplaced object')
    sources.set(`${number} 0 R`, source.slice(header.length, -'\nendobj\n'.length))
  }
  return { trailer, sources }
}

function decodeStream(source: string | undefined): string {
  const { value: dict, rest } = parseValue(source ?? '')
  const data = rest.slice(' stream\n'.length, -'\nendstream'.length)
  if (!(dict instanceof Map) || dict.get('Length') !== `${data.length}`) throw new UnsupportedPdfError('unknown stream')

  if (!dict.has('Filter')) return data
  if (dict.get('Filter') !== '/FlateDecode' || dict.has('DecodeParms')) throw new UnsupportedPdfError('unknown filter')
  return inflateSync(Buffer.from(data, 'latin1')).toString('latin1')
}

/**
 * Opens a PDF in the exact layout that Chromium writes. Objects are parsed on demand, so the thousands of tags are only
 * copied.
 * @throws UnsupportedPdfError for any other syntax, also later, when an object is read
 */
export function openChromiumPdf(bytes: Uint8Array): PdfFile {
  if (bytes.length > constants.MAX_STRING_LENGTH) throw new UnsupportedPdfError('too large for a string')
  const { trailer, sources } = splitObjects(Buffer.from(bytes).toString('latin1'))
  const values = new Map<string, PdfValue>()

  function resolve(value: PdfValue | undefined): PdfValue | undefined {
    if (typeof value !== 'string' || !RE_REFERENCE.test(value)) return value
    return values.getOrInsertComputed(value, () => parseValue(sources.get(value) ?? '').value)
  }

  function hasKey(ref: string, key: string): boolean {
    const value = sources.get(ref)?.includes(`/${key}`) && resolve(ref)
    return value instanceof Map && value.has(key)
  }

  return {
    trailer,
    resolve,
    findObjects: key => [...sources.keys()].filter(ref => hasKey(ref, key)),
    add(dict) {
      const ref = `${sources.size + 1} 0 R`
      sources.set(ref, '')
      values.set(ref, dict)
      return ref
    },
    readStream: ref => decodeStream(sources.get(formatValue(ref))),
    writeStream: (ref, content) => sources.set(ref, formatStream(Buffer.from(content, 'latin1'))),
    async save() {
      for (const [ref, value] of values) if (!isStream(sources.get(ref) ?? '')) sources.set(ref, formatValue(value))
      return serializePdf(sources, trailer)
    },
  }
}
