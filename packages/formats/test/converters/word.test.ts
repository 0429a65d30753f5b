import type { ImportOptions } from '../../src/converters/types.ts'
import { readFileSync } from 'node:fs'
import { strFromU8, strToU8 } from 'fflate'
import { describe, expect, it, vi } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { htmlToMarkdown } from '../../src/converters/html-to-markdown.ts'
import { unpack } from '../../src/converters/unpack.ts'
import { readJpegOrientation } from '../../src/images/strip-jpeg.ts'
import { createWordDocument } from './word-document.ts'

async function convert(bytes: Uint8Array, cropImage: ImportOptions['cropImage'] = async () => strToU8('cropped')) {
  const {
    files: [article, ...images],
    warnings,
  } = await unpack({ path: 'a.docx', bytes }, { cropImage })
  return { text: strFromU8(article!.bytes).trim(), images, warnings: warnings.map(({ type }) => type) }
}

const VANISH = '<w:vanish/>'
const run = (text: string, properties = '') => `<w:r><w:rPr>${properties}</w:rPr><w:t>${text}</w:t></w:r>`
const paragraph = (runs: string, style = '') => `<w:p><w:pPr><w:pStyle w:val="${style}"/></w:pPr>${runs}</w:p>`
const math = (text: string) => `<m:r><m:t>${text}</m:t></m:r>`
const formula = (content: string) => paragraph(`<m:oMath>${content}</m:oMath>`)
const deletedMath = '<m:r><w:del><w:rPr/><m:t>ZQ</m:t></w:del></m:r>'
const styles = [
  `<w:style w:type="paragraph" w:styleId="Solution"><w:rPr>${VANISH}</w:rPr></w:style>`,
  '<w:style w:type="paragraph" w:styleId="Derived"><w:basedOn w:val="Solution"/></w:style>',
  '<w:style w:type="paragraph" w:styleId="Loop"><w:basedOn w:val="Loop"/></w:style>',
  `<w:style w:type="character" w:styleId="Answer"><w:rPr>${VANISH}</w:rPr></w:style>`,
  `<w:style w:type="table" w:styleId="Key"><w:rPr>${VANISH}</w:rPr></w:style>`,
].join('')

it('leaves no private content of a worksheet, and keeps moved text', async () => {
  const { text, images, warnings } = await convert(readFileSync(resolveProjectPath('tests/fixtures/word/private.docx')))
  expect(text).not.toContain('ZQ')
  expect(text).toContain('KEEPmovedhere')
  expect(text).toContain('The area is $a$.')
  expect(strFromU8(images[1]!.bytes)).toBe('cropped')
  expect(warnings).toEqual(['hidden-text'])
})

it.each([
  ['a character style', paragraph(run('a') + run('ZQ', '<w:rStyle w:val="Answer"/>')), 'a'],
  ['an inherited style', paragraph(run('ZQ'), 'Derived') + paragraph(run('a'), 'Loop'), 'a'],
  ['a style that a run overrides', paragraph(run('ZQ') + run('a', '<w:vanish w:val="0"/>'), 'Solution'), 'a'],
  [
    'a table style',
    `<w:tbl><w:tblPr><w:tblStyle w:val="Key"/></w:tblPr>
    <w:tr><w:tc>${paragraph(run('ZQ'))}</w:tc></w:tr></w:tbl>`,
    '',
  ],
  ['a hidden heading', paragraph(`<w:bookmarkStart w:name="ZQ"/>${run('ZQ', VANISH)}`, 'Heading1'), ''],
  ['a formula in a hidden paragraph', paragraph(`<m:oMath>${math('ZQ')}</m:oMath>`, 'Solution'), ''],
  ['a deletion inside a formula run', formula(math('a') + deletedMath), '$a$'],
  ['a wholly deleted formula', formula(deletedMath), ''],
  ['a move out of a formula', formula(`${math('a')}<w:moveFrom>${math('ZQ')}</w:moveFrom>`), '$a$'],
  [
    'a deleted fraction',
    formula(`<m:f><m:fPr><m:ctrlPr><w:del/></m:ctrlPr></m:fPr>
    <m:num>${math('a')}</m:num><m:den>${deletedMath}</m:den></m:f>`),
    '$a$',
  ],
])('removes %s', async (_, body, expected) => {
  expect((await convert(createWordDocument({ body, styles }))).text).toBe(expected)
})

it('removes hidden text from footnotes, and footnotes of hidden text', async () => {
  const reference = (id: number, properties = '') =>
    `<w:r><w:rPr>${properties}</w:rPr><w:footnoteReference w:id="${id}"/></w:r>`
  const footnotes =
    `<w:footnote w:id="1">${paragraph(run('note') + run('ZQ', VANISH))}</w:footnote>` +
    `<w:footnote w:id="2">${paragraph(run('ZQ'))}</w:footnote>`
  const body = paragraph(run('a') + reference(1) + reference(2, VANISH))
  expect((await convert(createWordDocument({ body, footnotes }))).text).toBe('a[^1]\n\n[^1]: note')
})

it('removes hidden text and tracked deletions from HTML pasted from Word', () => {
  const html = '<p>a<span style="display:none;mso-hide:all">ZQ</span><span class=msoDel><del>ZQ</del></span></p>'
  expect(htmlToMarkdown(html)).toBe('a\n')
})

describe('a cropped image', () => {
  const drawing = `<w:drawing><wp:inline><a:graphic><a:graphicData><pic:pic><pic:blipFill><a:blip r:embed="r1"/>
    <a:srcRect l="25000" t="-100" b="50%"/>
    </pic:blipFill></pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing>`
  const vml = '<w:pict><v:shape><v:imagedata r:id="r1" cropleft="16384f" cropbottom=".5"/></v:shape></w:pict>'

  it.each([
    ['DrawingML', drawing],
    ['VML', vml],
  ])('is cropped as stored and then rotated (%s)', async (_, markup) => {
    const image = readFileSync(resolveProjectPath('tests/fixtures/image-metadata/photo.jpg'))
    const cropImage = vi.fn<ImportOptions['cropImage']>(async bytes => bytes)
    const { images } = await convert(createWordDocument({ body: paragraph(`<w:r>${markup}</w:r>`), image }), cropImage)
    const [input, crop] = cropImage.mock.calls[0]!
    expect(crop).toEqual({ left: 0.25, top: 0, right: 0, bottom: 0.5 })
    expect([readJpegOrientation(input), readJpegOrientation(images[0]!.bytes)]).toEqual([1, 6])
  })

  it('is left out with a warning if it can’t be decoded', async () => {
    const document = createWordDocument({ body: paragraph(`<w:r>${drawing}</w:r>`) })
    expect(await convert(document, () => Promise.reject(new Error('unknown format')))).toMatchObject({
      images: [],
      warnings: ['uncroppable-image'],
    })
  })
})
