import { Buffer } from 'node:buffer'
import { PDFDocument, PDFName } from 'pdf-lib'
import { expect, it } from 'vitest'
import { setPdfCreator } from '../../src/export/pdf/creator-metadata.ts'
import { finishPdf } from '../../src/export/pdf/finish-pdf.ts'
import { readPdfText } from '../../src/export/pdf/read-pdf.ts'

function finishSlides(bytes: Uint8Array): Promise<Uint8Array> {
  return finishPdf(bytes, [{ slide: 1, title: '', isChapter: false }], {})
}

/** Writes 车 as Chromium does, with a glyph that the font maps to another character, and reads it back. */
async function readGlyph(code: string, mapped: string, finish = finishSlides): Promise<string | undefined> {
  const pdf = await PDFDocument.create()
  const addStream = (text: string) => pdf.context.register(pdf.context.flateStream(text))
  const map = `begincmap 1 begincodespacerange <00> <FF> endcodespacerange 1 beginbfchar <${code}> <${mapped}> endbfchar endcmap`
  const font = pdf.context.obj({ Type: 'Font', Subtype: 'Type1', BaseFont: 'Helvetica', ToUnicode: addStream(map) })

  const { node } = pdf.addPage()
  node.setFontDictionary(PDFName.of('F1'), pdf.context.register(font))
  node.set(
    PDFName.of('Contents'),
    addStream(`BT\n/Span<</ActualText <FEFF8F66> >> BDC\n/F1 20 Tf\n9 9 Td <${code}> Tj\nEMC\nET`),
  )

  const finished = await finish(await pdf.save())
  return (await readPdfText(finished))[0]
}

it.each([
  ['a radical', '2ECB'],
  ['nothing', '0000'],
])('restores a character whose glyph is mapped to %s', async (_, mapped) => {
  expect(await readGlyph('41', mapped)).toBe('车')
})

it('restores it in a handout and in speaker notes too', async () => {
  expect(await readGlyph('41', '2ECB', setPdfCreator)).toBe('车')
})

it('does not pass a placeholder box off as its character', async () => {
  expect(await readGlyph('00', '0000')).not.toContain('车')
})

it('leaves glyph 700 and the letter ʼ alone', async () => {
  const map = '2 beginbfchar\n<02BC> <04B6>\n<0041> <02BC>\nendbfchar\nendcmap'
  const pdf = await PDFDocument.create()
  const addStream = (text: string) => pdf.context.register(pdf.context.stream(text))
  const { node } = pdf.addPage()
  node.setFontDictionary(PDFName.of('F1'), pdf.context.register(pdf.context.obj({ ToUnicode: addStream(map) })))
  node.set(PDFName.of('Contents'), addStream('BT\n/F1 20 Tf\n<02BC0041> Tj\nET'))

  expect(Buffer.from(await finishSlides(await pdf.save())).toString('latin1')).toContain(map)
})
