/**
 * The subset of SPDY/3.1 that `kubectl port-forward` uses: multiplexed streams with headers, without flow control.
 * Models https://www.chromium.org/spdy/spdy-protocol/spdy-protocol-draft3-1/
 */
import type { Duplex as Connection } from 'node:stream'
import { Buffer } from 'node:buffer'
import { Duplex } from 'node:stream'
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib'

/** The zlib dictionary for header compression. Every entry except the tail is length-prefixed. */
const DICTIONARY_WORDS =
  'options head post put delete trace accept accept-charset accept-encoding accept-language accept-ranges ' +
  'age allow authorization cache-control connection content-base content-encoding content-language ' +
  'content-length content-location content-md5 content-range content-type date etag expect expires from ' +
  'host if-match if-modified-since if-none-match if-range if-unmodified-since last-modified location ' +
  'max-forwards pragma proxy-authenticate proxy-authorization range referer retry-after server te ' +
  'trailer transfer-encoding upgrade user-agent vary via warning www-authenticate method get status'
const DICTIONARY_EXTRA_WORDS = ['200 OK', 'version', 'HTTP/1.1', 'url', 'public', 'set-cookie', 'keep-alive', 'origin']
const DICTIONARY_TAIL = [
  '100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505',
  '203 Non-Authoritative Information204 No Content301 Moved ' +
    'Permanently400 Bad Request401 Unauthorized403 Forbidden404 Not Found',
  '500 Internal Server Error501 Not Implemented503 Service Unavailable',
  'Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT',
  'chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,text/javascript,',
  'publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.',
].join('')

function prefixWithLength(text: string): Buffer {
  const length = Buffer.alloc(4)
  length.writeUInt32BE(text.length)
  return Buffer.concat([length, Buffer.from(text)])
}

const DICTIONARY = Buffer.concat([
  ...[...DICTIONARY_WORDS.split(' '), ...DICTIONARY_EXTRA_WORDS].map(prefixWithLength),
  Buffer.from(DICTIONARY_TAIL),
])

/** The zlib header for a preset dictionary, followed by the dictionary's checksum. */
const ZLIB_HEADER = Buffer.from([0x78, 0xbb, 0xe3, 0xc6, 0xa7, 0xc2])
const SYNC_FLUSH = { finishFlush: constants.Z_SYNC_FLUSH }

const FRAME_TYPE = { open: 1, reply: 2, reset: 3, ping: 6, goAway: 7 }
const FLAG_FIN = 1
/** RST_STREAM status code. */
const STATUS_CANCEL = Buffer.from([0, 0, 0, 5])

/** Header blocks share one zlib stream, so each block can refer back to earlier ones. */
function createHeaderReader(): (block: Buffer) => Record<string, string> {
  let history: Buffer | undefined
  return block => {
    const text = inflateRawSync(history ? block : block.subarray(ZLIB_HEADER.length), {
      ...SYNC_FLUSH,
      dictionary: history ?? DICTIONARY,
    })
    history = Buffer.concat([history ?? DICTIONARY, text]).subarray(-32_768)
    let offset = 4
    const readString = () => {
      const length = text.readUInt32BE(offset)
      offset += 4 + length
      return text.toString('utf8', offset - length, offset)
    }
    return Object.fromEntries(
      Array.from({ length: text.readUInt32BE(0) }, () => [readString().toLowerCase(), readString()]),
    )
  }
}

/** Accepts the streams that the peer opens. */
export function acceptStreams(
  connection: Connection,
  onStream: (headers: Record<string, string>, stream: Duplex) => void,
): void {
  const streams = new Map<number, Duplex>()
  const read = createHeaderReader()
  let isFirst = true
  let received = Buffer.alloc(0)

  function sendControlFrame(type: number, body: Buffer): void {
    const head = Buffer.from([0x80, 3, 0, type, 0, 0, 0, 0])
    head.writeUIntBE(body.length, 5, 3)
    connection.write(Buffer.concat([head, body]))
  }

  function sendDataFrame(id: number, bytes: Buffer, flags = 0): void {
    const head = Buffer.alloc(8)
    head.writeUInt32BE(id)
    head[4] = flags
    head.writeUIntBE(bytes.length, 5, 3)
    connection.write(Buffer.concat([head, bytes]))
  }

  function open(id: number, headers: Record<string, string>): void {
    const stream = new Duplex({
      read() {},
      write(chunk: Buffer, _, done) {
        sendDataFrame(id, chunk)
        done()
      },
      final(done) {
        sendDataFrame(id, Buffer.alloc(0), FLAG_FIN)
        done()
      },
    })
    const streamId = Buffer.alloc(4)
    streamId.writeUInt32BE(id)
    stream.on('error', () => {})
    // Reset a stream that was closed early, so that the peer stops waiting.
    stream.on('close', () => {
      if (streams.delete(id) && !stream.writableFinished)
        sendControlFrame(FRAME_TYPE.reset, Buffer.concat([streamId, STATUS_CANCEL]))
    })
    streams.set(id, stream)
    const emptyHeaders = deflateRawSync(Buffer.alloc(4), SYNC_FLUSH)
    sendControlFrame(FRAME_TYPE.reply, Buffer.concat([streamId, ...(isFirst ? [ZLIB_HEADER] : []), emptyHeaders]))
    isFirst = false
    onStream(headers, stream)
  }

  function handleFrame(head: Buffer, body: Buffer): void {
    const isFinal = (head[4]! & FLAG_FIN) !== 0
    if (!(head[0]! & 0x80)) {
      const stream = streams.get(head.readUInt32BE(0))
      if (body.length) stream?.push(body)
      if (isFinal) stream?.push(null)
      return
    }
    const id = body.length >= 4 ? body.readUInt32BE(0) & 0x7fffffff : 0
    const type = head.readUInt16BE(2)
    if (type === FRAME_TYPE.open) {
      open(id, read(body.subarray(10)))
      if (isFinal) streams.get(id)?.push(null)
    } else if (type === FRAME_TYPE.reset) {
      const stream = streams.get(id)
      streams.delete(id)
      stream?.destroy()
    } else if (type === FRAME_TYPE.ping) {
      sendControlFrame(FRAME_TYPE.ping, body)
    } else if (type === FRAME_TYPE.goAway) {
      connection.end()
    }
  }

  connection.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk])
    while (received.length >= 8) {
      const end = 8 + received.readUIntBE(5, 3)
      if (received.length < end) return
      const [head, body] = [received.subarray(0, 8), received.subarray(8, end)]
      received = received.subarray(end)
      handleFrame(head, body)
    }
  })
  connection.on('error', () => {})
  connection.on('close', () => {
    const open = [...streams.values()]
    streams.clear()
    open.forEach(stream => stream.destroy())
  })
}
