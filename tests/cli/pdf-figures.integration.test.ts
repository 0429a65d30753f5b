import { Buffer } from 'node:buffer'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { createCanvas, loadImage } from '@napi-rs/canvas'
import { PDFDocument, rgb } from 'pdf-lib'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { buildReadingView, compile } from '#compiler'
import { createImageLookup } from '../../packages/cli/src/deck/image-lookup.ts'
import { readSource } from '../../packages/cli/src/deck/read-source.ts'
import { InputFiles } from '../../packages/editor/src/worker/input-files.ts'
import { hasPandoc } from '../../packages/formats/test/converters/helpers.ts'

const folder = mkdtempSync(join(tmpdir(), 'podium-pdf-'))
afterEach(() => vi.unstubAllEnvs())
afterAll(() => rmSync(folder, { recursive: true }))

function addFile(name: string, content: string | Uint8Array): string {
  const path = join(folder, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
  return path
}

/** A blue page below a red annotation, and then a green page. */
async function createPdf(title = 'ZQ'): Promise<Uint8Array> {
  const pdf = await PDFDocument.create({ updateMetadata: false })
  pdf.setTitle(title)
  for (const color of [rgb(0, 0, 1), rgb(0, 1, 0)])
    pdf.addPage([400, 200]).drawRectangle({ width: 400, height: 200, color })

  const annotation = pdf.context.obj({ Type: 'Annot', Subtype: 'Square', Rect: [0, 0, 400, 200], IC: [1, 0, 0] })
  pdf.getPage(0).node.addAnnot(pdf.context.register(annotation))
  return pdf.save()
}

function publish(source: string, file = 'a.md') {
  const { find, files } = createImageLookup(join(folder, file), join(folder, 'out/slides.md'))
  const deck = compile(source, { file, language: 'en', findImage: find })
  const reading = JSON.stringify(buildReadingView(source, { file, findImage: find }).passages)
  return { ...deck, files, reading }
}

function publishSection(body: string, file?: string) {
  return publish(`# Yields\n\n## Months\n\n${body}\n`, file)
}

beforeAll(async () => {
  const pdf = await createPdf()
  for (const name of ['plot.pdf', 'figures/inner.pdf']) addFile(name, pdf)
  for (const name of ['bars.png', 'v1.2.png', 'broken.png']) addFile(name, createCanvas(800, 500).toBuffer('image/png'))
  addFile('broken.pdf', '%PDF-1.7')
  addFile('empty.tex', '')
})

describe('a PDF figure', () => {
  it('is published as an image of its first page, without annotations', async () => {
    const { text, reading, files, warnings } = publishSection('![Yield](plot.pdf)')

    expect(warnings).toEqual([])
    for (const output of [text, reading]) expect(output).toMatch(/images\/plot-\w+\.png/)
    expect([...files.keys()]).toEqual([expect.stringMatching(/\.png$/)])

    const image = await loadImage(Buffer.from([...files.values()][0]!))
    const context = createCanvas(1, 1).getContext('2d')
    context.drawImage(image, -image.width / 2, -image.height / 2)
    expect(image.width / image.height).toBe(2)
    expect([...context.getImageData(0, 0, 1, 1).data]).toEqual([0, 0, 255, 255])
  })

  it.each([
    ['broken.pdf', 'is a damaged PDF'],
    ['plot.pdf#page=2', 'first page'],
    ['plot', 'unsupported format'],
  ])('gets a warning as %s', (url, problem) => {
    const { files, warnings } = publishSection(`![Yield](${url})`)

    expect(files.size).toBe(0)
    expect(warnings).toMatchObject([{ line: 5, message: expect.stringContaining(problem) }])
  })

  it('names the optional dependency if that can’t be loaded', async () => {
    const preload = addFile('no-canvas.mjs', "process.dlopen = () => { throw new Error('not installed') }")
    vi.stubEnv('NODE_OPTIONS', `--import=${pathToFileURL(preload).href}`)
    // No cache has this file.
    addFile('new.pdf', await createPdf(folder))

    const { warnings } = publishSection('![Yield](new.pdf)')
    expect(warnings).toMatchObject([{ message: expect.stringContaining('@napi-rs/canvas') }])
  })

  it.each([
    ['a remote URL', '# Yields\n\n![Yield](https://example.org/figures/inner.pdf)'],
    ['the cover', '---\ntitle: Yields\nimage: plot.pdf\n---\n\nText.'],
    ['a link', '# Yields\n\nSee [the plot](plot.pdf).'],
  ])('isn’t published for %s', (_, source) => {
    expect(publish(source).text).not.toContain('images/')
  })

  it('gets a reason in the web editor', () => {
    const find = new InputFiles([]).createImageLookup({}, 'is missing')
    expect(find('plot.pdf')).toEqual({ problem: expect.stringContaining('only the podium command') })
  })
})

it.each([
  ['plot.pdf', 'a.md'],
  ['plot.pdf#xywh=percent:0,0,50,50', 'a.md'],
  ['bars', 'empty.tex'],
])('shows %s only outside a hidden range', (url, file) => {
  const hidden = `<!-- slide: hide start -->\n\nZQ one.\n\n![A](${url})\n\n<!-- slide: hide end -->`
  const { text, reading } = publishSection(`${hidden}\n\n## Shown\n\n![C](${url})`, file)

  expect(text + reading).not.toContain('ZQ')
  expect(text.match(/<img [^>]*>/g)).toEqual([expect.stringContaining('alt="C"')])
})

describe.skipIf(!hasPandoc)('\\includegraphics (needs pandoc)', () => {
  async function publishLatex(body: string) {
    const preamble = '\\graphicspath{{other/}{./figures/}}\n% \\graphicspath{{old/}}'
    const path = addFile('a.tex', `${preamble}\n\\begin{document}\n\\section{Months}\n${body}\n\\end{document}\n`)
    return publish((await readSource(path, 'a.tex')).source, 'a.tex')
  }

  it.each([
    ['{bars}', 'bars'],
    ['{v1.2}', 'v1-2'],
    ['{broken}', 'broken'],
    ['{plot}', 'plot'],
    ['[width=3cm]{plot.pdf}', 'plot'],
    ['[page=1]{plot.pdf}', 'plot'],
    ['{inner}', 'inner'],
    ['{inner.pdf}', 'inner'],
  ])('finds %s', async (argument, name) => {
    const { text, warnings } = await publishLatex(
      `\\begin{figure}\\includegraphics${argument}\\caption{Yield}\\end{figure}`,
    )

    expect(text).toContain(`./images/${name}-`)
    expect(warnings).toEqual([])
  })

  it.each([
    ['[width=3cm, page=2]{plot}', 'first page'],
    ['[page=2]{plot.pdf}', 'first page'],
    ['{missing}', 'not found as PDF, PNG or JPEG'],
  ])('warns about %s', async (argument, problem) => {
    const { files, warnings } = await publishLatex(`\\includegraphics${argument}`)

    expect(files.size).toBe(0)
    expect(warnings).toMatchObject([{ message: expect.stringContaining(problem) }])
  })
})
