/** Streams the JSON records of a file or of standard input, since a log may not fit in memory. */
import type { JsonRecord } from '#live/recording'
import { Buffer } from 'node:buffer'
import { createReadStream } from 'node:fs'
import process from 'node:process'
import { pipeline, Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { createRecordSplitter } from '#live/recording'

export const STDIN = '-'

type Chunks = AsyncIterable<Buffer>

/** Returns the first two bytes in hex, and the whole stream. A pipe can't be read twice. */
async function peekMagic(source: Chunks): Promise<[magic: string, chunks: Chunks]> {
  const iterator = source[Symbol.asyncIterator]()
  let head = Buffer.alloc(0)
  while (head.length < 2) {
    const { done, value } = await iterator.next()
    if (done) break
    head = Buffer.concat([head, value])
  }
  async function* replay(): Chunks {
    yield head
    yield* { [Symbol.asyncIterator]: () => iterator }
  }
  return [head.toString('hex', 0, 2), replay()]
}

/** PowerShell's `>` writes UTF-16 with a byte order mark. */
const ENCODING_BY_MAGIC: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' }

async function* decodeText(source: Chunks): AsyncGenerator<string> {
  const [magic, chunks] = await peekMagic(source)
  if (magic === '1f8b') {
    // The last stream throws any error in the pipeline.
    return yield* decodeText(pipeline(Readable.from(chunks), createGunzip(), () => {}))
  }
  const decoder = new TextDecoder(ENCODING_BY_MAGIC[magic])
  for await (const chunk of chunks) yield decoder.decode(chunk, { stream: true })
}

/** Yields the records in batches. The input may be gzipped. */
export async function* readRecords(file: string): AsyncGenerator<JsonRecord[]> {
  const split = createRecordSplitter()
  for await (const text of decodeText(file === STDIN ? process.stdin : createReadStream(file))) yield split(text)
  yield split()
}
