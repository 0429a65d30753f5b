import { expect, it } from 'vitest'
import { readPdf } from '../../src/import/pdf/read-pdf.ts'
import { createPdf, PROSE, writeImage, writeText } from './create-sample-pdf.ts'
import { createRecordingTarget } from './record-import.ts'

const SCAN = { content: [writeImage(0, 0, 400, 500)] }

it('says that a scan has no text', async () => {
  await expect(readPdf(await createPdf([SCAN]), createRecordingTarget())).rejects.toThrow(/no text.*scan.*OCR/)
})

it('keeps and lists a scanned page among others', async () => {
  const target = createRecordingTarget()

  const markdown = await readPdf(await createPdf([{ content: [writeText(PROSE, 40, 400)] }, SCAN]), target)

  expect(markdown).toContain('![](1.')
  expect(target.omissions).toContain('2: pages that are only images')
})

it("doesn't let a result without headings be read as pasted PDF text", async () => {
  const bytes = await createPdf([{ content: [writeText(PROSE, 40, 400)] }])

  expect(await readPdf(bytes, createRecordingTarget())).toContain('dialect: "gfm"')
})
