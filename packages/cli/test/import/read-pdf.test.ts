import { registerHooks } from 'node:module'
import { expect, it, onTestFinished, vi } from 'vitest'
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

it('reports progress while it saves figures too', async () => {
  const target = { ...createRecordingTarget(), reportProgress: vi.fn() }

  await readPdf(await createPdf([{ content: [writeText(PROSE, 40, 400)] }, SCAN]), target)

  expect(target.reportProgress.mock.calls).toEqual([
    [1, 2],
    [2, 2],
    [1, 2, 'pages searched for figures'],
    [2, 2, 'pages searched for figures'],
  ])
})

it("doesn't let a result without headings be read as pasted PDF text", async () => {
  const bytes = await createPdf([{ content: [writeText(PROSE, 40, 400)] }])

  expect(await readPdf(bytes, createRecordingTarget())).toContain('dialect: "gfm"')
})

it('names the optional dependency that is missing', async () => {
  const bytes = await createPdf([SCAN])
  const hooks = registerHooks({
    resolve: (specifier, context, next) => next(specifier.replace('@napi-rs/canvas', 'not-installed'), context),
  })
  onTestFinished(() => hooks.deregister())

  await expect(readPdf(bytes, createRecordingTarget())).rejects.toThrow(/@napi-rs\/canvas\. Install it/)
})

it('finds a heading that only its colour marks', async () => {
  const content = [
    writeText(PROSE, 40, 440),
    writeText(PROSE, 40, 410),
    writeText('Tadpoles', 40, 380, { style: '0.2 0.3 0.6 rg' }),
    writeText(PROSE, 40, 366),
  ]

  expect(await readPdf(await createPdf([{ content }]), createRecordingTarget())).toMatch(/^#+ Tadpoles$/m)
})

it('takes no coloured answer for a heading', async () => {
  const content = [
    writeText('1. Where do frogs lay their eggs?', 40, 440),
    writeText('In ponds', 40, 410, { style: '1 0 0 rg' }),
    writeText('2. When do they lay them?', 40, 380),
  ]

  expect(await readPdf(await createPdf([{ content }]), createRecordingTarget())).toMatch(/^In ponds$/m)
})

it('reads a single column from the top, in whatever order it was drawn', async () => {
  const content = [writeText('Then they hatch.', 40, 300), writeText(PROSE, 40, 400)]

  expect(await readPdf(await createPdf([{ content }]), createRecordingTarget())).toContain(`${PROSE}\n\nThen they`)
})

it('keeps a slide with several equations in one image, under its title', async () => {
  const target = createRecordingTarget()
  const content = [
    writeText('Growth', 20, 190, { size: 18 }),
    writeText(PROSE, 20, 150),
    writeText('a = b + g', 150, 125, { font: 'Greek' }),
    writeText(PROSE, 20, 100),
    writeText('g = a - b', 150, 75, { font: 'Greek' }),
  ]

  const markdown = await readPdf(await createPdf([{ content, size: [400, 225] }]), target)

  expect(markdown).toContain(`# Growth\n\n![${PROSE}; ${PROSE}](1.png)`)
  expect(target.images).toHaveLength(1)
  expect(target.omissions).toContainEqual(expect.stringMatching(/^1: .*formulas/))
})
