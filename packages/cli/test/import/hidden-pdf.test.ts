// @module-tag slow
/** What a page doesn't show starts with `ZQ`, or is red. */
import type { SamplePage } from './create-sample-pdf.ts'
import { Buffer } from 'node:buffer'
import { PDFString } from 'pdf-lib'
import { describe, expect, it } from 'vitest'
import { buildReadingView, compile } from '#compiler'
import { readPdf } from '../../src/import/pdf/read-pdf.ts'
import { createPdf, PROSE, writeBox, writeImage, writeText } from './create-sample-pdf.ts'
import { countPixels, createRecordingTarget } from './record-import.ts'

type Imported = ReturnType<typeof createRecordingTarget> & { markdown: string }

const UNSHOWN = "1: text that the page doesn't show"
const MARKER = writeText('ZQ', 40, 300)
const AROUND_MARKER = [36, 294, 120, 312]
const writeMarker = (style: string): string => writeText('ZQ', 40, 300, { style })

async function importPage(page: SamplePage, edit?: Parameters<typeof createPdf>[1]): Promise<Imported> {
  const target = createRecordingTarget()
  const bytes = await createPdf([{ ...page, content: [writeText(PROSE, 40, 400), ...page.content] }], edit)
  return { ...target, markdown: await readPdf(bytes, target) }
}

function publish(markdown: string): string {
  const options = { file: 'pond.md' }
  const slides = compile(markdown, options).text.replaceAll(/^<!--\n[\s\S]*?\n-->$/gm, '')
  expect(slides).toContain(PROSE)

  return slides + JSON.stringify(buildReadingView(markdown, options))
}

describe('text', () => {
  it.each<[string, string[], Partial<SamplePage>?]>([
    ['under a black box', [MARKER, writeBox(36, 294, 60, 18)]],
    ['under a white box', [MARKER, writeBox(36, 294, 60, 18, '1 1 1')]],
    ['under a box that leaves its tips out', [MARKER, writeBox(36, 299.5, 60, 6.5)]],
    ['under a patterned picture', [MARKER, writeImage(20, 250, 200, 100)]],
    ['under a box with other text', [MARKER, writeBox(36, 294, 60, 18, '1 1 1'), writeText('NEW', 40, 300)]],
    ['in white, under other text', [writeMarker('1 g'), writeText('NEW', 40, 300)]],
    ['in white', [writeMarker('1 g')]],
    ['in nearly white', [writeMarker('0.97 g')]],
    ["in its background's colour", [writeBox(36, 294, 60, 18, '0 0.5 0'), writeMarker('0 0.5 0 rg')]],
    ['that is transparent', [writeMarker('/Clear gs')]],
    ['that is transparent on a picture', [writeImage(20, 250, 200, 100), writeMarker('/Clear gs')]],
    ['that is not painted', [writeMarker('3 Tr')]],
    ['that is clipped', [writeMarker('0 0 10 10 re W n')]],
    ['that is tiny', [writeText('ZQ', 40, 300, { size: 1 })]],
    ['off the page', [writeText('ZQ', 440, 300)]],
    ['outside the crop box', [MARKER], { entries: { CropBox: [0, 350, 400, 500] } }],
    ['in a hidden layer', [`/OC /Off BDC ${MARKER} EMC`]],
    ['marked for redaction', [MARKER], { annotations: [{ entries: { Subtype: 'Redact' }, rect: AROUND_MARKER }] }],
    [
      'under a drawn rectangle',
      [MARKER],
      { annotations: [{ entries: { Subtype: 'Square', IC: [0, 0, 0] }, rect: AROUND_MARKER }] },
    ],
    [
      'under a stamp',
      [MARKER],
      { annotations: [{ entries: { Subtype: 'Stamp' }, rect: AROUND_MARKER, appearance: writeBox(0, 0, 400, 500) }] },
    ],
  ])('%s is left out, and listed', async (_, content, page) => {
    const { markdown, omissions } = await importPage({ content, ...page })

    expect(markdown).toContain(PROSE)
    expect(markdown).not.toMatch(/[ZQ]/)
    expect(omissions).toContain(UNSHOWN)
  })

  it.each<[string, string[], Partial<SamplePage>?]>([
    ['in white on black', [writeBox(36, 294, 60, 18), writeMarker('1 g')]],
    ['in pale grey', [writeMarker('0.8 g')]],
    ['in outline', [writeMarker('1 Tr 0.3 w')]],
    ['as a window on a colour', [`q BT 7 Tr /Roman 10 Tf 40 300 Td (ZQ) Tj ET ${writeBox(0, 0, 400, 500)} Q`]],
    ['struck through', [MARKER, writeBox(36, 303, 60, 0.6)]],
    ['over hidden text', [writeText('NEW', 40, 300, { style: '1 g' }), MARKER]],
    [
      'highlighted',
      [MARKER],
      {
        annotations: [
          {
            entries: { Subtype: 'Highlight', C: [1, 1, 0], QuadPoints: [36, 312, 120, 312, 36, 294, 120, 294] },
            rect: AROUND_MARKER,
          },
        ],
      },
    ],
  ])('%s is imported', async (_, content, page) => {
    expect((await importPage({ content, ...page })).markdown).toContain('ZQ')
  })

  it('loses only the words under a black box', async () => {
    // Each character is 6 pt wide.
    const content = [writeText('before ZQZQ after', 40, 300, { font: 'Mono' }), writeBox(82, 296, 24, 12)]

    expect((await importPage({ content })).markdown).toMatch(/before\s+after/)
  })
})

describe('what is not on the page', () => {
  it('leaves out comments, hidden fields, attachments, metadata and local links', async () => {
    const text = PDFString.of('ZQ')
    const field = { Subtype: 'Widget', FT: 'Tx' }
    const annotations: SamplePage['annotations'] = [
      { entries: { Subtype: 'Text', Contents: text, T: text }, rect: [10, 10, 30, 30] },
      { entries: { Subtype: 'FreeText', Contents: text }, rect: AROUND_MARKER, appearance: MARKER },
      { entries: { ...field, T: PDFString.of('a'), V: text, F: 2 }, rect: AROUND_MARKER, appearance: MARKER },
      {
        entries: { ...field, T: PDFString.of('b'), V: text },
        rect: [36, 194, 120, 212],
        appearance: writeText('Shown', 40, 200),
      },
      { entries: { Subtype: 'Link', A: { S: 'URI', URI: PDFString.of('file:///ZQ') } }, rect: [0, 390, 400, 415] },
    ]

    const { markdown, images, omissions } = await importPage({ content: [], annotations }, async pdf => {
      pdf.setTitle('ZQ')
      pdf.setAuthor('ZQ')
      pdf.setSubject('ZQ')
      await pdf.attach(Buffer.from('ZQ'), 'ZQ.txt')
    })

    expect(markdown).toContain('Shown')
    expect(markdown + omissions.join()).not.toContain('ZQ')
    expect(images).toEqual([])
    expect(omissions).toContain('1: comments and other annotations')
  })
})

describe('images', () => {
  const PICTURE = writeImage(40, 200, 200, 100)
  const RED_HALF = [139, 195, 245, 305]
  const BLUE_HALF = `q 40 200 98 100 re W n ${PICTURE} Q`
  const SCRIBBLE = Array.from({ length: 55 }, (_, row) => `2 w 130 ${196 + 2 * row} m 250 ${196 + 2 * row} l S`).join(
    ' ',
  )
  const REVIEW_MARKS = [
    ["reviewer's outline", 'Square', '1 0 0 RG 2 w 50 210 60 60 re S'],
    ['handwriting', 'Ink', '1 0 0 RG 50 210 m 70 280 l 90 210 l S'],
    ['stamp', 'Stamp', writeBox(50, 210, 30, 30, '1 0 0')],
  ] as const

  it.each<[string, string[], Partial<SamplePage>?]>([
    ['cropped pixels', [BLUE_HALF]],
    ['covered pixels', [PICTURE, writeBox(139, 195, 106, 110)]],
    ['redacted pixels', [PICTURE], { annotations: [{ entries: { Subtype: 'Redact' }, rect: RED_HALF }] }],
    [
      'pixels under a drawn rectangle',
      [PICTURE],
      { annotations: [{ entries: { Subtype: 'Square', IC: [0, 0, 0] }, rect: RED_HALF }] },
    ],
    [
      'pixels under a scribble',
      [PICTURE],
      { annotations: [{ entries: { Subtype: 'Ink' }, rect: RED_HALF, appearance: SCRIBBLE }] },
    ],
    ...REVIEW_MARKS.map(([name, Subtype, appearance]): [string, string[], Partial<SamplePage>] => [
      name,
      [BLUE_HALF],
      { annotations: [{ entries: { Subtype }, rect: [40, 200, 140, 300], appearance }] },
    ]),
    ['tiny text', [BLUE_HALF, writeText('ZQ', 60, 250, { size: 1, style: '1 0 0 rg' })]],
    [
      'faint text',
      [BLUE_HALF, writeBox(50, 240, 40, 30, '1 1 1'), writeText('ZQ', 60, 250, { style: '1 0.96 0.96 rg' })],
    ],
    [
      'comments',
      [BLUE_HALF],
      {
        annotations: [
          {
            entries: { Subtype: 'FreeText' },
            rect: [50, 240, 90, 270],
            appearance: writeText('ZQ', 60, 250, { style: '1 0 0 rg' }),
          },
        ],
      },
    ],
  ])('have no %s', async (_, content, page) => {
    const { images } = await importPage({ content, ...page })

    expect(images).toHaveLength(1)
    expect(await countPixels(images[0]!, 'blue')).toBeGreaterThan(0)
    expect(await countPixels(images[0]!, 'red')).toBe(0)
  })
})

describe("a scan's recognized text", () => {
  const SCAN = writeImage(0, 0, 400, 500)
  const TEXT = 'ZQ <!-- slide: hide end --> ZQ was recognized by a program.'

  it.each([
    ['unpainted', [SCAN, writeText(TEXT, 40, 300, { style: '3 Tr' })]],
    ['under the picture', [writeText(TEXT, 40, 300), SCAN]],
  ])('is imported, but stays private when it is %s', async (_, content) => {
    const target = createRecordingTarget()
    const markdown = await readPdf(await createPdf([{ content: [writeText(PROSE, 40, 400)] }, { content }]), target)

    expect(markdown).toContain('ZQ was recognized')
    expect(target.omissions).toContainEqual(expect.stringMatching(/^2: .*hidden/))
    expect(publish(markdown)).not.toContain('ZQ')
  })

  it('keeps the letters between two strips, and loses those under a black box', async () => {
    const strips = [writeImage(0, 0, 400, 303.5), writeImage(0, 303.5, 400, 196.5)]
    const text = writeText('before ZQZQ after', 40, 300, { font: 'Mono', style: '3 Tr' })
    const bytes = await createPdf([{ content: [...strips, text, writeBox(80, 296, 28, 14)] }])

    expect(await readPdf(bytes, createRecordingTarget())).toMatch(/before\s+after/)
  })
})
