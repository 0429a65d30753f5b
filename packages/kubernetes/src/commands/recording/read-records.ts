/** Streams the JSON records of a file or of standard input, since a log may not fit in memory. */
import type { JsonRecord } from '#live/recording'
import { Buffer } from 'node:buffer'
import { createReadStream } from 'node:fs'
import process from 'node:process'
import { pipeline, Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { getEncoding } from '#compiler/utils'
import { createRecordSplitter } from '#live/recording'

export const STDIN = '-'

type Chunks = AsyncIterable<Buffer>

/** Returns at least the first two bytes, and the whole stream. A pipe can't be read twice. */
async function peekStart(source: Chunks): Promise<[start: Buffer, chunks: Chunks]> {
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
  return [head, replay()]
}

/** Like `decodeText`. A log may end inside a character, and its last record is then reported as truncated. */
async function* decodeStream(source: Chunks): AsyncGenerator<string> {
  const [start, chunks] = await peekStart(source)
  if (start.toString('hex', 0, 2) === '1f8b') {
    // The last stream throws any error in the pipeline.
    return yield* decodeStream(pipeline(Readable.from(chunks), createGunzip(), () => {}))
  }
  const decoder = new TextDecoder(getEncoding(start), { fatal: true })
  for await (const chunk of chunks) yield decoder.decode(chunk, { stream: true })
}

/** Yields the records in batches. The input may be gzipped. */
export async function* readRecords(file: string): AsyncGenerator<JsonRecord[]> {
  const split = createRecordSplitter()
  for await (const text of decodeStream(file === STDIN ? process.stdin : createReadStream(file))) yield split(text)
  yield split()
}
