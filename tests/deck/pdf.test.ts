import type { PdfContent } from '../../src/cli/pdf/read-pdf.ts'
import type { SourceSlide } from './source.ts'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PDFDict, PDFDocument, PDFName } from 'pdf-lib'
import { beforeAll, describe, expect, it } from 'vitest'
import { lettersOf, readPdf } from '../../src/cli/pdf/read-pdf.ts'
import { builtSite } from './built-site.ts'
import { command } from './command.ts'
import { decksToTry, sourceSlides } from './source.ts'

/** A CSS pixel in points. */
const PT_PER_PX = 0.75

/** How each font of a PDF is kept: `TrueType`, or `Type3` for drawings of letters. */
async function fontKinds(bytes: Uint8Array): Promise<string[]> {
  const objects = (await PDFDocument.load(bytes)).context.enumerateIndirectObjects().map(([, object]) => object)
  const fonts = objects.filter(
    object => object instanceof PDFDict && object.get(PDFName.of('Type')) === PDFName.of('Font'),
  ) as PDFDict[]
  return fonts.map(font => font.lookup(PDFName.of('Subtype'), PDFName).decodeText())
}

it('of an article stands beside it', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pdf-'))
  try {
    await writeFile(
      join(folder, 'pods.md'),
      '---\nlang: en\nlogo: school.svg\n---\n\n# What a pod is\n\n## One address\n\n'
      + '1. Containers of a pod share *one* network address, `10.0.0.7`.\n\n<!-- slide: file turn.slide.md -->\n',
    )
    await writeFile(join(folder, 'school.svg'), '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="20"><text y="16">Ashdown</text></svg>')
    await writeFile(join(folder, 'turn.slide.md'), '# Your turn\n\n{{ 20 + 3 }} minutes, by hand.\n')
    await command('node', ['src/cli/podium.ts', 'export', join(folder, 'pods.md')])
    const bytes = await readFile(join(folder, 'pods.pdf'))
    expect(await fontKinds(bytes)).not.toContain('Type3')
    const { title, pages } = await readPdf(bytes)
    expect(title).toBe('What a pod is')
    expect(pages.join(' ')).toContain('share one network address')
    expect(pages[2]).toMatch(/Your turn\s+23 minutes, by hand\./)
  }
  finally {
    await rm(folder, { recursive: true })
  }
})

describe.each(decksToTry)('the PDF in $language', ({ language, entry }) => {
  let pdf: PdfContent
  beforeAll(async () => {
    pdf = await readPdf(await readFile(join(await builtSite(), language, 'slides.pdf')))
  })

  /** The slide's own page; a scene's is followed by pages that tell the scene. */
  const pageOf = ({ number }: SourceSlide) =>
    pdf.labels.findIndex(label => label === `${number}` || label === `${number}.1`)

  it('has a page a slide, with the slide’s title on it, and pages more for what a scene tells', async () => {
    const slides = await sourceSlides(entry)
    const slideOf = new Map(slides.map(slide => [slide.number, slide]))
    const more = pdf.labels.filter(label => /\.(?:[2-9]|\d\d)$/.test(label)).map(Number.parseFloat).map(Math.floor)
    expect([...new Set(more)]).toEqual(slides.filter(({ hasPages }) => hasPages).map(({ number }) => number))
    expect(pdf.pages).toHaveLength(slides.length + more.length)
    const untitled = pdf.pages.flatMap((text, page) =>
      lettersOf(text).includes(lettersOf(slideOf.get(Number.parseInt(pdf.labels[page]!))!.title))
        ? []
        : [pdf.labels[page]])
    expect(untitled).toEqual([])
  })

  it('holds all words of every slide as text, without characters that hide them from a search', async () => {
    const absent = (await sourceSlides(entry)).flatMap((slide) => {
      const there = lettersOf(pdf.pages[pageOf(slide)]!)
      return slide.words.filter(word => !there.includes(lettersOf(word))).map(word => `slide ${slide.number}: ${word}`)
    })
    expect(absent).toEqual([])
    expect(pdf.pages.flatMap(text => text.match(/\S*[\u200B\u2060\u00AD\u02BC]\S*/g) ?? [])).toEqual([])
  })

  it('has no type under 14 px', () => {
    expect(pdf.smallestType / PT_PER_PX).toBeGreaterThan(13.9)
  })

  it('says on every page but the cover which slide it is', async () => {
    const slides = await sourceSlides(entry)
    const silent = pdf.labels
      .slice(1)
      .filter((label, index) => !pdf.pages[index + 1]!.endsWith(`${Number.parseInt(label)} / ${slides.length}`))
    expect(silent).toEqual([])
  })

  it('tells at the foot of each page the time that its picture shows', async () => {
    const clocks = new Map((await sourceSlides(entry)).map(({ number, clock }) => [number, clock]))
    const told = pdf.pages.flatMap((text, at) => {
      const time = clocks.get(Number.parseInt(pdf.labels[at]!))![Number(/(?:Step|Étape) (\d+) /.exec(text)?.[1]) - 1]
      return time ? [[pdf.labels[at], text.replaceAll(/\s+h\s+/g, ':').includes(time)]] : []
    })
    expect(told.length).toBeGreaterThan(0)
    expect(told.filter(([, isTold]) => !isTold)).toEqual([])
  })

  it('is tagged, in its language, with a title and an author', async () => {
    const [cover] = await sourceSlides(entry)
    expect(pdf).toMatchObject({ isTagged: true, language, title: cover!.title })
    expect(pdf.author).not.toBe('')
  })

  it('has an outline of every slide, by chapters', async () => {
    const slides = await sourceSlides(entry)
    const firstChapter = slides.findIndex(({ layout }) => layout === 'section')
    expect(pdf.outline.map(({ title, level, page }) => ({ title: lettersOf(title), level, page }))).toEqual(
      slides.map((slide, index) => ({
        title: lettersOf(slide.title),
        level: index < firstChapter || slide.layout === 'section' ? 0 : 1,
        page: pageOf(slide),
      })),
    )
  })

  it('has links between pages that arrive, and says of every link and figure what it is', () => {
    expect(pdf.links.filter(({ page }) => page !== undefined).length).toBeGreaterThan(0)
    expect(pdf.links.filter(({ address, page, description }) => (page === undefined && !address?.startsWith('https://')) || description === '')).toEqual([])
    expect(pdf.figures.length).toBeGreaterThan(0)
    expect(pdf.figures.filter(description => description === '')).toEqual([])
  })
})
