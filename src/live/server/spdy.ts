/**
 * SPDY/3.1 as far as `kubectl port-forward` speaks it: streams over one connection, each with headers.
 * It has no flow control.
 *
 * Models https://www.chromium.org/spdy/spdy-protocol/spdy-protocol-draft3-1/
 */
import type { Duplex as Connection } from 'node:stream'
import { Buffer } from 'node:buffer'
import { Duplex } from 'node:stream'
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib'

/** Words of HTTP that both sides compress headers with: each but the last part has its length before it. */
const words = 'options head post put delete trace accept accept-charset accept-encoding accept-language accept-ranges '
  + 'age allow authorization cache-control connection content-base content-encoding content-language '
  + 'content-length content-location content-md5 content-range content-type date etag expect expires from '
  + 'host if-match if-modified-since if-none-match if-range if-unmodified-since last-modified location '
  + 'max-forwards pragma proxy-authenticate proxy-authorization range referer retry-after server te '
  + 'trailer transfer-encoding upgrade user-agent vary via warning www-authenticate method get status'
const otherWords = ['200 OK', 'version', 'HTTP/1.1', 'url', 'public', 'set-cookie', 'keep-alive', 'origin']
const last = [
  '100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505',
  '203 Non-Authoritative Information204 No Content301 Moved '
  + 'Permanently400 Bad Request401 Unauthorized403 Forbidden404 Not Found',
  '500 Internal Server Error501 Not Implemented503 Service Unavailable',
  'Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT',
  'chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,text/javascript,',
  'publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.',
].join('')

function withLength(text: string): Buffer {
  const length = Buffer.alloc(4)
  length.writeUInt32BE(text.length)
  return Buffer.concat([length, Buffer.from(text)])
}

const dictionary = Buffer.concat([...[...words.split(' '), ...otherWords].map(withLength), Buffer.from(last)])

/** How a compressed stream begins that uses the dictionary: its form, and the dictionary's checksum. */
const zlibStart = Buffer.from([0x78, 0xBB, 0xE3, 0xC6, 0xA7, 0xC2])
const flush = { finishFlush: constants.Z_SYNC_FLUSH }

const frame = { open: 1, reply: 2, reset: 3, ping: 6, goAway: 7 }
const fin = 1
/** Why a stream is reset. */
const cancel = Buffer.from([0, 0, 0, 5])

/** Reads headers: they are compressed together, so that each block may repeat what stood before it. */
function headerReader(): (block: Buffer) => Record<string, string> {
  let before: Buffer | undefined
  return (block) => {
    const text = inflateRawSync(before ? block : block.subarray(zlibStart.length), {
      ...flush,
      dictionary: before ?? dictionary,
    })
    before = Buffer.concat([before ?? dictionary, text]).subarray(-32_768)
    let at = 4
    const next = () => {
      const length = text.readUInt32BE(at)
      at += 4 + length
      return text.toString('utf8', at - length, at)
    }
    return Object.fromEntries(Array.from({ length: text.readUInt32BE(0) }, () => [next().toLowerCase(), next()]))
  }
}

/** Takes the streams that the other side opens. */
export function acceptStreams(
  connection: Connection,
  opened: (headers: Record<string, string>, stream: Duplex) => void,
): void {
  const streams = new Map<number, Duplex>()
  const read = headerReader()
  let isFirst = true
  let received = Buffer.alloc(0)

  function control(type: number, body: Buffer): void {
    const head = Buffer.from([0x80, 3, 0, type, 0, 0, 0, 0])
    head.writeUIntBE(body.length, 5, 3)
    connection.write(Buffer.concat([head, body]))
  }

  function data(id: number, bytes: Buffer, flags = 0): void {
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
        data(id, chunk)
        done()
      },
      final(done) {
        data(id, Buffer.alloc(0), fin)
        done()
      },
    })
    const number = Buffer.alloc(4)
    number.writeUInt32BE(id)
    stream.on('error', () => {})
    // Given up before its end: the other side needn't wait for more.
    stream.on('close', () => {
      if (streams.delete(id) && !stream.writableFinished)
        control(frame.reset, Buffer.concat([number, cancel]))
    })
    streams.set(id, stream)
    const none = deflateRawSync(Buffer.alloc(4), flush)
    control(frame.reply, Buffer.concat([number, ...isFirst ? [zlibStart] : [], none]))
    isFirst = false
    opened(headers, stream)
  }

  function take(head: Buffer, body: Buffer): void {
    const isOver = (head[4]! & fin) !== 0
    if (!(head[0]! & 0x80)) {
      const stream = streams.get(head.readUInt32BE(0))
      if (body.length)
        stream?.push(body)
      if (isOver)
        stream?.push(null)
      return
    }
    const id = body.length >= 4 ? body.readUInt32BE(0) & 0x7FFFFFFF : 0
    const type = head.readUInt16BE(2)
    if (type === frame.open) {
      open(id, read(body.subarray(10)))
      if (isOver)
        streams.get(id)?.push(null)
    }
    else if (type === frame.reset) {
      const stream = streams.get(id)
      streams.delete(id)
      stream?.destroy()
    }
    else if (type === frame.ping) {
      control(frame.ping, body)
    }
    else if (type === frame.goAway) {
      connection.end()
    }
  }

  connection.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk])
    while (received.length >= 8) {
      const end = 8 + received.readUIntBE(5, 3)
      if (received.length < end)
        return
      const [head, body] = [received.subarray(0, 8), received.subarray(8, end)]
      received = received.subarray(end)
      take(head, body)
    }
  })
  connection.on('error', () => {})
  connection.on('close', () => {
    const open = [...streams.values()]
    streams.clear()
    open.forEach(stream => stream.destroy())
  })
}
