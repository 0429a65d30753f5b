// @module-tag slow
import type { PdfPage, TextRun } from '../../src/import/pdf/pages/types.ts'
import type { SamplePage } from './create-sample-pdf.ts'
import { Buffer } from 'node:buffer'
import { imageSize } from 'image-size'
import { PDFHexString, PDFName, PDFString } from 'pdf-lib'
import { describe, expect, it } from 'vitest'
import { UserError } from '#base/errors'
import { markUnnamedGlyphs } from '../../src/import/pdf/pages/mark-unnamed-glyphs.ts'
import { readPages, withImportedPdf } from '../../src/import/pdf/pages/read-pages.ts'
import { createPdf, createSamplePdf, PROSE, writeBox, writeImage, writeText } from './create-sample-pdf.ts'
import { createRecordingTarget } from './record-import.ts'

const ABOVE = writeText(PROSE, 40, 400)
const BELOW = writeText(PROSE, 40, 200)
const TRIANGLE = '60 280 m 140 370 l 220 280 l s'

const getTexts = (runs: TextRun[]): string[] => runs.map(run => run.text)

function read(bytes: Uint8Array, target = createRecordingTarget()): Promise<PdfPage[]> {
  return withImportedPdf(bytes, pdf => readPages(pdf, target))
}

async function readPage(content: string[], page?: Partial<SamplePage>): Promise<PdfPage> {
  return (await read(await createPdf([{ content, ...page }])))[0]!
}

describe('runs', () => {
  it('have their position, style and link', async () => {
    const link = { Subtype: 'Link', A: { S: 'URI', URI: PDFString.of('https://example.org/') } }
    const { runs } = await readPage(['BT /Bold 20 Tf 40 400 Td (Big ) Tj /Mono 10 Tf (code) Tj ET'], {
      annotations: [{ entries: link, rect: [76, 395, 110, 412] }],
    })

    expect(runs).toMatchObject([
      { text: 'Big ', left: 40, baseline: 100, size: 20, font: { isBold: true }, url: undefined },
      { text: 'code', size: 10, font: { isMonospace: true }, url: 'https://example.org/' },
    ])
  })

  it.each([
    ['spaces from gaps, but not from kerning', '[(W) 80 (ater) -250 (lily)] TJ', 'Water lily'],
    ['accents that are drawn apart', String.raw`[(caf\264) 440 (e)] TJ`, 'café'],
    ['text once that is drawn twice', '(Frog) Tj 0.3 0 Td (Frog) Tj', 'Frog'],
  ])('have %s', async (_, operators, text) => {
    expect(getTexts((await readPage([`BT /Roman 10 Tf 40 400 Td ${operators} ET`])).runs)).toEqual([text])
  })

  it.each([0, 90, 180, 270])('are upright on a page that is turned by %i°', async Rotate => {
    const { runs, width } = await readPage([ABOVE], { entries: { Rotate } })

    expect(width).toBe(400)
    expect(runs).toMatchObject([{ text: PROSE, left: 40, baseline: 100, isRotated: false }])
  })

  it('include a letter with wide gaps', async () => {
    const { runs } = await readPage([
      writeText('aXb', 40, 400, { font: 'Greek', size: 20 }),
      writeBox(53, 402, 12, 9, '1 1 1'),
    ])

    expect(getTexts(runs)).toEqual(['αΞβ'])
  })

  it('include drawn bullets', async () => {
    const { runs } = await readPage([writeBox(40, 401, 4, 4), writeText('Eggs', 52, 400)])

    expect(getTexts(runs)).toEqual(['• ', 'Eggs'])
  })
})

describe('figures', () => {
  it.each(['Figure 1: A hill', 'Fig. 2.3. A hill', 'Abbildung 4 Ein Berg'])('take the caption %j', async caption => {
    const { runs, figures } = await readPage([
      ABOVE,
      BELOW,
      TRIANGLE,
      writeText('Top', 150, 365),
      writeText(caption, 60, 260),
    ])

    expect(getTexts(runs)).toEqual([PROSE, PROSE])
    expect(figures).toMatchObject([{ kind: 'figure', runIndex: 1, caption: [[{ text: caption }]] }])
  })

  it('leave a sentence that names a figure', async () => {
    const { runs, figures } = await readPage([ABOVE, TRIANGLE, writeText(`Figure 1 shows it. ${PROSE}`, 40, 260)])

    expect(runs).toHaveLength(2)
    expect(figures).toMatchObject([{ caption: [] }])
  })

  it('are at most 1,600 px wide', async () => {
    const target = createRecordingTarget()
    await read(await createPdf([{ content: [ABOVE, writeImage(20, 250, 360, 100)] }]), target)

    expect(target.images.map(image => imageSize(image).width)).toEqual([1600])
  })

  it('leave out a repeated logo, and list it', async () => {
    const target = createRecordingTarget()
    const page = { content: [writeImage(40, 440, 100, 40), ABOVE] }
    await read(await createPdf([page, page]), target)

    expect(target.images).toEqual([])
    expect(target.omissions).toContain('2: logos, backgrounds and small drawings')
  })

  it('list a formula that is drawn within a line', async () => {
    const target = createRecordingTarget()
    const content = [writeText('Let', 40, 400), '60 400 m 68 409 l 76 400 l s', writeText('be small.', 80, 400)]
    await read(await createPdf([{ content }]), target)

    expect(target.omissions).toContain('1: formulas or icons that are drawn within a line')
  })

  it('leave prose in a box', async () => {
    expect(await readPage([writeBox(30, 370, 300, 60, '0.8 0.8 1'), ABOVE])).toMatchObject({
      runs: [{ text: PROSE }],
      figures: [],
    })
  })

  it('include a table, with its rows', async () => {
    const rows = [
      ['Kind', 'Eggs'],
      ['Frog', '2000'],
      ['Newt', '300'],
    ]
    const cells = rows.flatMap((row, y) => row.map((cell, x) => writeText(cell, 60 + 100 * x, 340 - 16 * y)))
    const rules = [352, 335, 302].map(y => writeBox(55, y, 150, 0.5))
    const { runs, figures } = await readPage([ABOVE, ...rules, ...cells, BELOW])

    expect(runs).toHaveLength(2)
    expect(figures).toMatchObject([{ kind: 'table', rows }])
  })

  it('include an equation on its own line', async () => {
    const { runs, figures } = await readPage([ABOVE, writeText('a = b + g', 150, 370, { font: 'Greek' }), BELOW])

    expect(runs).toHaveLength(2)
    expect(figures).toMatchObject([{ kind: 'equation', runIndex: 1 }])
  })
})

describe('equations from Office', () => {
  function mark(name: string, codes: Record<string, number>): string {
    const font = { name, isBold: false, isItalic: false, isMonospace: false }
    const glyphs = Object.entries(codes).map(([text, code]) => ({ text, code, font }))
    markUnnamedGlyphs(glyphs)
    return glyphs.map(glyph => glyph.text).join('')
  }

  it("don't pass a glyph's number off as its text", () => {
    expect(mark('CambriaMath', { '𝑥': 33, 'S': 83, '=': 35 })).toBe('𝑥\uFFFD=')
  })

  it('keep the text of a standard encoding, and of other fonts', () => {
    expect(mark('CambriaMath', { 'x': 120, '–': 150 })).toBe('x–')
    expect(mark('CMMI10', { 'x': 120, '.': 58 })).toBe('x.')
  })
})

describe('errors', () => {
  function createLockedPdf(): Promise<Uint8Array> {
    return createPdf([{ content: [] }], ({ context }) => {
      const key = PDFHexString.of('ab'.repeat(32))
      context.trailerInfo.ID = context.obj([key, key])
      context.trailerInfo.Encrypt = context.obj({ Filter: 'Standard', V: 1, R: 2, O: key, U: key, P: -1 })
    })
  }

  function createLongPdf(): Promise<Uint8Array> {
    // `addPage` would take seconds.
    return createPdf([{ content: [] }], ({ context, catalog }) => {
      const Kids = Array.from({ length: 2001 }, () => context.register(context.obj({ Type: 'Page' })))
      catalog.set(PDFName.of('Pages'), context.register(context.obj({ Type: 'Pages', Kids, Count: Kids.length })))
    })
  }

  it.each<[string, () => Promise<Uint8Array>]>([
    ['has a password', createLockedPdf],
    ["isn't a PDF", async () => Buffer.from('Frogs')],
    ["isn't a PDF", async () => new Uint8Array()],
    ['is damaged', async () => (await createSamplePdf()).subarray(0, 300)],
    ['2,001 pages', createLongPdf],
    ['page 1 measures 1000000 × 500 pt', () => createPdf([{ content: [], size: [1e6, 500] }])],
  ])('say %j', async (message, create) => {
    const reading = read(await create())

    await expect(reading).rejects.toThrow(UserError)
    await expect(reading).rejects.toThrow(message)
  })
})
