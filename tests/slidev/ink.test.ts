import { Buffer } from 'node:buffer'
import { deflateSync, inflateSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { inkOf, readPng } from '../../src/slidev/ink.ts'

/** A PNG without checksums: of four values a pixel, each row with the filter that stands before it. */
function png(width: number, rows: number[][]): Buffer {
  const chunk = (type: string, data: Buffer) => {
    const head = Buffer.alloc(8)
    head.writeUInt32BE(data.length)
    head.write(type, 4)
    return Buffer.concat([head, data, Buffer.alloc(4)])
  }
  const header = Buffer.from([0, 0, 0, width, 0, 0, 0, rows.length, 8, 6, 0, 0, 0])
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', header),
    chunk('IDAT', deflateSync(Buffer.from(rows.flat()))),
  ])
}

function inkIn(bytes: Buffer) {
  const found = readPng(bytes)
  return found && inkOf(found, inflateSync(found.packed))
}

const white = [255, 255, 255, 255]
const red = [200, 0, 0, 255]
const clear = [0, 0, 0, 0]

it('finds a logo between its margins, whatever the rows were written with', () => {
  const rows = [
    [0, ...white, ...white, ...clear, ...white],
    [0, ...white, ...red, ...white, ...white],
    // The same as the row above.
    [2, ...clear, ...clear, ...clear, ...clear],
    [0, ...clear, ...clear, ...clear, ...clear],
  ]
  expect(inkIn(png(4, rows))).toEqual({ left: 0.25, top: 0.25, width: 0.25, height: 0.5 })
})

it('says nothing of a white page, nor of what is no PNG', () => {
  expect(inkIn(png(1, [[0, ...white]]))).toBeUndefined()
  expect(inkIn(Buffer.from('<svg/>'))).toBeUndefined()
})
