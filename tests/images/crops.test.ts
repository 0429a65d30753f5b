// @module-tag slow
/** Each image is blue where it is public, and red where a crop or a shape hides it. */
import type { FoundImage } from '#compiler'
import { Buffer } from 'node:buffer'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createCanvas, loadImage, PDFDocument } from '@napi-rs/canvas'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, it, vi } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compile } from '#compiler'
import { isLeak } from '#compiler/utils'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createImageLookup } from '../../packages/cli/src/deck/image-lookup.ts'
import { importDocument } from '../../packages/cli/src/import/import-document.ts'
import { prepareDeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { prepareOpenDocument } from '../../packages/formats/src/converters/prepare-open-document.ts'
import { stripJpeg } from '../../packages/formats/src/images/strip-jpeg.ts'
import { createPngChunk } from '../../packages/formats/src/images/strip-png.ts'
import { hasPandoc } from '../../packages/formats/test/converters/helpers.ts'
import { createWordDocument } from '../../packages/formats/test/converters/word-document.ts'

vi.mock('../../packages/editor/src/worker/crop-image.ts', async () => {
  return import('../../packages/cli/src/import/crop-image.ts')
})

// An earlier test file in this worker may have loaded the module without the mock.
const path = '../../packages/editor/src/worker/input-files.ts?mocked'
const { InputFiles }: typeof import('../../packages/editor/src/worker/input-files.ts') = await import(path)

/** 400 × 200, with a blue upper left quarter. */
function drawShot() {
  const canvas = createCanvas(400, 200)
  const context = canvas.getContext('2d')
  context.fillStyle = 'red'
  context.fillRect(0, 0, 400, 200)
  context.fillStyle = 'blue'
  context.fillRect(0, 0, 208, 112)
  return canvas
}

const PNG = drawShot().encodeSync('png')
const QUARTER = '#xywh=percent:0,0,50,50'
const SVG_START = '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="200">'
const FILES: Record<string, string | Uint8Array> = {
  'shot.png': PNG,
  'shot.jpg': drawShot().encodeSync('jpeg'),
  'shot.webp': drawShot().encodeSync('webp'),
  'shot.svg': `${SVG_START}<rect width="400" height="200" fill="red"/><rect width="208" height="112" fill="blue"/></svg>`,
  'shot.tall.svg':
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="10 0 200 400"><rect width="210" height="400" fill="red"/><rect width="111" height="201" fill="blue"/></svg>',
  'html.svg': `${SVG_START}<foreignObject/></svg>`,
  'plain.drawing.svg': '<svg viewBox="0 0 868 330"><text x="99" y="99">Cache</text></svg>',
  'film.gif': readFileSync(resolveProjectPath('tests/fixtures/animations/blocks.gif')),
}

async function readPixels(bytes: Uint8Array) {
  const image = await loadImage(Buffer.from(bytes))
  const context = createCanvas(image.width, image.height).getContext('2d')
  context.drawImage(image, 0, 0)
  const { data, width, height } = context.getImageData(0, 0, image.width, image.height)
  const hasColour = (channel: number) => data.some((value, index) => index % 4 === channel && value > 128)
  return { width, height, hasRed: hasColour(0), hasBlue: hasColour(2), cornerAlpha: data[3] }
}

function createFolder(files: typeof FILES): string {
  const folder = createProject({})
  for (const [name, content] of Object.entries({ ...FILES, ...files })) writeFileSync(join(folder, name), content)
  return folder
}

async function publish(entry: string, files: typeof FILES) {
  const folder = createFolder(files)
  // Even then, no hidden pixel may be written.
  const deck = await compileArticle(join(folder, entry), { outDir: join(folder, 'out'), allowLeaks: true })
  const paths = readdirSync(join(folder, 'out'), { recursive: true, encoding: 'utf8' })
  const read = (path: string) => readFileSync(join(folder, 'out', path))
  const bitmaps = paths.filter(path => /^images.(?!drawing-)/.test(path))

  return {
    deck,
    leaks: deck.problems.filter(isLeak).map(({ code }) => code),
    images: await Promise.all(bitmaps.map(path => readPixels(read(path)))),
  }
}

const createArticle = (body: string) => `---\nlang: en\n---\n\n# Frogs\n\n## Result\n\nFrogs swim.\n\n${body}\n`
const BLUE = { hasRed: false, hasBlue: true }

describe('#xywh=', () => {
  it.each(['png', 'jpg', 'webp', 'svg', 'tall.svg'])('publishes only the visible pixels of a %s', async extension => {
    const { deck, leaks, images } = await publish('a.md', {
      'a.md': createArticle(`![A](shot.${extension}${QUARTER})`),
    })
    expect({ leaks, images }).toMatchObject({ leaks: [], images: [BLUE] })

    const { files } = await prepareDeckReading(deck)
    expect([...files.keys()]).toEqual([expect.stringContaining('detail-')])
  })

  it.each([
    [2, '50,0'],
    [3, '50,50'],
    [4, '0,50'],
    [5, '0,0'],
    [6, '50,0'],
    [7, '50,50'],
    [8, '0,50'],
  ])('crops what orientation %i displays', async (orientation, corner) => {
    const folder = createFolder({ 'a.jpg': stripJpeg(FILES['shot.jpg'] as Uint8Array, orientation) })
    const { find, files } = createImageLookup(join(folder, 'a.md'), join(folder, 'slides.md'))
    const { width, height } = find(`a.jpg#xywh=percent:${corner},50,50`) as FoundImage

    expect(await Promise.all([...files.values()].map(readPixels))).toMatchObject([{ ...BLUE, width, height }])
  })

  it.each([
    'shot.png#xywh=left',
    'shot.png#xywh=500,0,9,9',
    'shot.png#XYWH=0,0,9,9',
    'shot.png?xywh=0,0,9,9',
    'shot.png#t=1&xywh=0,0,9,9',
    `film.gif${QUARTER}`,
    `html.svg${QUARTER}`,
    `plain.drawing.svg${QUARTER}`,
  ])('is an error, and publishes nothing: %s', async url => {
    const { leaks, images } = await publish('a.md', { 'a.md': createArticle(`![A](${url})`) })
    expect({ leaks, images }).toEqual({ leaks: ['image-not-cropped'], images: [] })
  })

  it('crops an Obsidian embed', async () => {
    const { leaks, images } = await publish('a.md', { 'a.md': createArticle(`![[shot.png${QUARTER}]]`) })
    expect({ leaks, images }).toMatchObject({ leaks: [], images: [BLUE] })
  })

  it('is an error as an attribute', async () => {
    const { leaks } = await publish('a.md', { 'a.md': createArticle('![A](shot.png){xywh=0,0,9,9}') })
    expect(leaks).toEqual(['image-not-cropped'])
  })

  it.each([
    ['', []],
    ['#xywh=0,0,150,100', []],
    ['#xywh=0,0,400,100', ['image-not-cropped']],
  ])("keeps a drawing's photo inside the article's crop: %j", async (fragment, expected) => {
    const { leaks, images } = await publish('a.md', {
      'a.md': createArticle(`![A](shot.png${QUARTER})\n\n## Detail\n\n![B](a.drawing.svg)`),
      'a.drawing.svg': `<svg viewBox="0 0 868 330"><image href="shot.png${fragment}" width="200"/></svg>`,
    })
    expect(leaks).toEqual(expected)
    expect(images.map(({ hasRed }) => hasRed)).not.toContain(true)
  })

  it('leaves the whole image out of the web editor’s deck', async () => {
    const files = new InputFiles([{ path: 'shot.png', bytes: PNG }])
    const assets = {}
    const find = files.createImageLookup(assets, 'is missing')
    const { url } = (await files.compileWithCrops(async () => find(`shot.png${QUARTER}`))) as FoundImage

    expect(await readPixels(Buffer.from(url.split(',')[1]!, 'base64'))).toMatchObject(BLUE)
    expect(assets).toEqual({})
  })
})

describe.skipIf(!hasPandoc)('laTeX (needs pandoc)', () => {
  const createPaper = (body: string) =>
    `\\title{Frogs}\n\\begin{document}\n\\section{Result}\nFrogs swim.\n\n${body}\n\\end{document}\n`
  // 5,669 pixels per metre are 144 per inch.
  const resolution = createPngChunk('pHYs', Buffer.from('000016250000162501', 'hex'))
  const dense = Buffer.concat([PNG.subarray(0, 33), resolution, PNG.subarray(33)])

  it.each([
    '[trim=0 100 200 0,clip]{shot.png}',
    '[clip=true, width=3cm, trim={0cm 3.528cm 2.778in 0pt}]{shot}',
    '*[viewport=0 100 200 200]{shot.png}',
    '[trim=0 50 100 0,clip]{dense.png}',
  ])('crops \\includegraphics%s', async argument => {
    const { images } = await publish('a.tex', {
      'a.tex': createPaper(`\\includegraphics${argument}`),
      'dense.png': dense,
    })
    expect(images).toMatchObject([{ ...BLUE, width: 200, height: 100 }])
  })

  it('crops a PDF in the units of its page', async () => {
    const pdf = new PDFDocument()
    const page = pdf.beginPage(400, 200)
    page.fillStyle = 'red'
    page.fillRect(0, 0, 400, 200)
    page.fillStyle = 'blue'
    page.fillRect(0, 0, 208, 112)
    pdf.endPage()

    const source = createPaper('\\includegraphics[width=3cm,trim=0 100 200 0,clip]{plot.pdf}')
    const { images } = await publish('a.tex', { 'a.tex': source, 'plot.pdf': pdf.close() })
    expect(images).toMatchObject([{ ...BLUE, width: 980, height: 490 }])
  })

  it.each([
    '\\includegraphics[trim=0 0 0.5\\linewidth{} 0,clip]{shot.png}',
    '\\newcommand{\\fig}[2]{\\includegraphics[#1]{#2}}\\fig{trim=0 0 200 0,clip}{shot.png}',
    '\\begin{adjustbox}{trim=0 0 200 0,clip}\\includegraphics{shot.png}\\end{adjustbox}',
  ])('stops at a crop that it can’t compute: %s', async body => {
    const { leaks, images } = await publish('a.tex', { 'a.tex': createPaper(body) })
    expect({ leaks, images }).toEqual({ leaks: ['image-not-cropped'], images: [] })
  })

  it('stops at a marker in a comment', async () => {
    const { leaks } = await publish('a.tex', { 'a.tex': createPaper('% slide: hide\nThe answer is here.') })
    expect(leaks).toEqual(['not-hidden'])
  })

  it('includes files, without their private text', async () => {
    const body =
      '\\includeonly{b}\\input{method}\n\\include{b}\\include{c}\n% \\input{c}\n\\input{.env}\\input{prod.env}'
    const folder = createFolder({
      'method.tex': 'We used nets. % ZQ\n\\begin{solution}ZQ\\end{solution}\n\\endinput\nZQ',
      'b.tex': 'We counted. % ZQ',
      'c.tex': 'ZQ',
      '.env': 'KEY=ZQ',
      'prod.env': 'KEY=ZQ',
    })
    const { source, sourceWarnings } = await importDocument('a.tex', strToU8(createPaper(body)), join(folder, 'a.tex'))

    expect(source).toMatch(/We used nets\.\s+We counted\./)
    expect(source).not.toContain('ZQ')
    expect(sourceWarnings).toContainEqual(expect.stringContaining('prod.env is left out. It may hold secrets'))
  })
})

describe('word', () => {
  const TEXT = '<w:r><w:t>The patient is Ann.</w:t></w:r>'
  const createShape = (colour: string, attributes = '', content = '') =>
    `<w:r><w:drawing><wp:anchor ${attributes}><wp:wrapNone/><wsp><spPr><a:solidFill>${colour}</a:solidFill></spPr>${content}</wsp></wp:anchor></w:drawing></w:r>`
  const BLACK = '<a:srgbClr val="000000"/>'
  const createPicture = (shape: string) =>
    `<w:p><w:r><w:drawing><pic:pic><pic:blipFill><a:blip r:embed="r1"/></pic:blipFill><pic:spPr><a:prstGeom prst="${shape}"/></pic:spPr></pic:pic></w:drawing></w:r></w:p>`

  async function listLeaks(body: string) {
    const { source } = await importDocument('a.docx', createWordDocument({ body }))
    return compile(source, { file: 'a.docx' })
      .warnings.filter(isLeak)
      .map(({ code }) => code)
  }

  it.each([
    `<w:p>${createShape(BLACK)}${TEXT}</w:p>`,
    `<w:p>${createShape('<a:schemeClr val="bg1"/>', '', '<w:txbxContent><w:p/></w:txbxContent>')}${TEXT}</w:p>`,
    `<w:p><w:r><w:pict><v:rect style="position:absolute" fillcolor="black [3213]"/></w:pict></w:r>${TEXT}</w:p>`,
    `<w:tbl><w:tr><w:tc><w:p>${createShape(BLACK)}${TEXT}</w:p></w:tc><w:tc><w:p>${TEXT}</w:p></w:tc></w:tr></w:tbl>`,
  ])('refuses a shape that covers text: %#', async body => {
    expect(new Set(await listLeaks(body))).toEqual(new Set(['covered-content']))
  })

  it.each([
    createShape('<a:srgbClr val="FFCC00"/>'),
    createShape('<a:srgbClr val="000000"><a:alpha val="30000"/></a:srgbClr>'),
    createShape(BLACK, 'behindDoc="1"'),
    createShape(BLACK, '', `<w:txbxContent><w:p>${TEXT}</w:p></w:txbxContent>`),
  ])('accepts any other shape: %#', async shape => {
    expect(await listLeaks(`<w:p>${shape}${TEXT}</w:p>`)).toEqual([])
  })

  it('removes the corners of an oval image, and stops at other shapes', async () => {
    const publishShape = (shape: string) =>
      publish('a.docx', {
        'a.docx': createWordDocument({ body: `<w:p>${TEXT}</w:p>${createPicture(shape)}`, image: PNG }),
      })

    expect(await publishShape('ellipse')).toMatchObject({ leaks: [], images: [{ cornerAlpha: 0, hasBlue: true }] })
    expect(await publishShape('star5')).toMatchObject({ leaks: ['image-not-cropped'], images: [] })
  })
})

it.each([
  ['#000000', 1],
  ['#729fcf', 0],
])('finds a covering shape in OpenDocument: %s', (colour, count) => {
  const style = `<style name="a"><graphic-properties fill="solid" fill-color="${colour}"/></style>`
  const content = strToU8(`<content>${style}<p>Ann<custom-shape style-name="a"/></p></content>`)
  const onCovered = vi.fn()

  prepareOpenDocument(zipSync({ 'content.xml': content }), new Set(), onCovered)
  expect(onCovered).toHaveBeenCalledTimes(count)
})
