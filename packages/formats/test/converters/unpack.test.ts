import { Buffer } from 'node:buffer'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, it, vi } from 'vitest'
import { SizeLimitError } from '../../src/converters/size-budget.ts'
import { unpack } from '../../src/converters/unpack.ts'

const options = { cropImage: vi.fn() }

/** An archive whose directory declares `size` for its only entry. */
function createArchive(name: string, content: Uint8Array, size: number, level: 0 | 6 = 6): Uint8Array {
  const zip = Buffer.from(zipSync({ [name]: content }, { level }))
  zip.writeUInt32LE(size, zip.lastIndexOf('PK\x01\x02') + 24)
  return zip
}

describe.each([
  ['a.docx', 'word/media/1.png'],
  ['a.zip', 'a.md'],
])('%s', (path, name) => {
  it('is refused from its headers if it unpacks to 2 GB', async () => {
    const bytes = createArchive(name, new Uint8Array(10), 2e9)
    await expect(unpack({ path, bytes }, options)).rejects.toThrow(SizeLimitError)
  })

  it.each([0, 6] as const)('is refused if its headers understate the size (level %i)', async level => {
    const bytes = createArchive(name, new Uint8Array(100_000), 1000, level)
    await expect(unpack({ path, bytes }, options)).rejects.toThrow(/ZIP entry is (?:larger|damaged)/)
  })
})

it('counts nested archives against one limit', async () => {
  const nested = createArchive('1.png', new Uint8Array(1), 5e8 - 500)
  const bytes = zipSync({ 'a.md': new Uint8Array(1000), 'b.docx': nested })
  await expect(unpack({ path: 'a.zip', bytes }, options)).rejects.toThrow(SizeLimitError)
})

it('has a lower limit for the XML of a Word document', async () => {
  const bytes = createArchive('word/document.xml', new Uint8Array(1), 6e7)
  await expect(unpack({ path: 'a.docx', bytes }, options)).rejects.toMatchObject({ limit: 5e7 })
})

it('opens a ZIP as release 9b7368f saved it', async () => {
  const files = {
    'leçon/été.md': strToU8('# Été'),
    'leçon/a.png': Uint8Array.from({ length: 200_000 }, (_, index) => Math.imul(index, index) >>> 9),
    'empty.txt': new Uint8Array(),
  }
  const result = await unpack({ path: 'été.zip', bytes: zipSync(files) }, options)
  expect(Object.fromEntries(result.files.map(({ path, bytes }) => [path, bytes]))).toEqual(files)
})

it('keeps the files that it can’t read, and prefers edited Markdown to the document that it came from', async () => {
  const notebook = { nbformat: 4, metadata: {}, cells: [{ cell_type: 'markdown', source: '# Original' }] }
  const others = { 'a.ipynb': strToU8(JSON.stringify(notebook)), 'grades.csv': strToU8('1,2') }
  const bytes = zipSync({ ...others, 'a.md': strToU8('# Edited') })
  const { files, unreadFiles } = await unpack({ path: 'a.zip', bytes }, options)

  expect(files).toEqual([{ path: 'a.md', bytes: strToU8('# Edited') }])
  expect(unreadFiles).toEqual(Object.entries(others).map(([path, bytes]) => ({ path, bytes })))
})
